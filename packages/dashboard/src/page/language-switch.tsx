// Chooses the language of the page: the reader's earlier choice, or else the browser's language.

import type { JSX } from "preact";
import { language, preferredLanguage } from "../language.ts";

const STORAGE_KEY = "quorate-language";

/** Sets the first language, and keeps the attribute `lang` current for screen readers and fonts. */
export function startLanguage(): void {
  language.subscribe(() => {
    document.documentElement.lang = language.get();
  });
  const chosen = localStorage.getItem(STORAGE_KEY);
  language.set(preferredLanguage(chosen === null ? navigator.languages : [chosen]));
}

/** A button that switches to the other language. Its label is in that language. */
export function LanguageSwitch(): JSX.Element {
  const other = language.get() === "en" ? "zh-CN" : "en";
  const choose = (): void => {
    localStorage.setItem(STORAGE_KEY, other);
    language.set(other);
  };
  return (
    <button type="button" lang={other} onClick={choose}>
      {other === "en" ? "English" : "简体中文"}
    </button>
  );
}
