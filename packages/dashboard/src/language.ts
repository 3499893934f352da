// Tracks the dashboard's language. Each view defines its own English and Chinese strings, and picks
// one set when it renders:
//
//   const texts = translated({ title: "Tables" }, { title: "表" });
//   const Heading = () => <h2>{texts().title}</h2>;
//
// The language stays English until `page/language-switch.tsx` sets it, so terminal output is always
// in English.

export type Language = "en" | "zh-CN";

let current: Language = "en";
const listeners = new Set<() => void>();

/** The current language, as a signal. The root view subscribes to it and re-renders on change. */
export const language = {
  get: (): Language => current,
  set: (next: Language): void => {
    current = next;
    for (const listener of listeners) listener();
  },
  /** Calls `listener` after every change. Returns a function that unsubscribes. */
  subscribe: (listener: () => void): (() => void) => {
    listeners.add(listener);
    return () => void listeners.delete(listener);
  },
};

/**
 * Returns a function that selects the strings for the current language. The type is inferred from
 * the English strings, so a missing translation is a compile error.
 */
export function translated<Texts>(english: Texts, chinese: NoInfer<Texts>): () => Texts {
  return () => (current === "en" ? english : chinese);
}

/**
 * Returns the first of the browser's languages that the dashboard supports, or English if none is.
 */
export function preferredLanguage(tags: readonly string[]): Language {
  const known = tags.find((tag) => /^(en|zh)\b/i.test(tag));
  return known?.toLowerCase().startsWith("zh") ? "zh-CN" : "en";
}
