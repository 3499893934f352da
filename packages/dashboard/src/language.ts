// The language of the page. Each view keeps its own pair of texts, and picks one when it renders:
//
//   const texts = translated({ title: "Tables" }, { title: "表" });
//   const Heading = () => <h2>{texts().title}</h2>;
//
// The language is English until `page/language-switch.tsx` sets it, so a terminal gets English.

export type Language = "en" | "zh-CN";

let current: Language = "en";
const listeners = new Set<() => void>();

/** The current language, as a signal. The root of the page subscribes to it and renders again. */
export const language = {
  get: (): Language => current,
  set: (next: Language): void => {
    current = next;
    for (const listener of listeners) listener();
  },
  /** Calls `listener` after each change. Returns a function that ends the subscription. */
  subscribe: (listener: () => void): (() => void) => {
    listeners.add(listener);
    return () => void listeners.delete(listener);
  },
};

/**
 * Returns a function that picks the texts of the current language. The English texts define the
 * type, so a missing translation does not compile.
 */
export function translated<Texts>(english: Texts, chinese: NoInfer<Texts>): () => Texts {
  return () => (current === "en" ? english : chinese);
}

/** Returns the first of a browser's languages that the page has, or else English. */
export function preferredLanguage(tags: readonly string[]): Language {
  const known = tags.find((tag) => /^(en|zh)\b/i.test(tag));
  return known?.toLowerCase().startsWith("zh") ? "zh-CN" : "en";
}
