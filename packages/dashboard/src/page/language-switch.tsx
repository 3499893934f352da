// Selects the dashboard's language, using the user's saved choice or else the browser's language.

import type { JSX } from "preact";
import { language, preferredLanguage } from "../language.ts";

const STORAGE_KEY = "quorate-language";

/**
 * Sets the initial language, and keeps the `lang` attribute in sync for screen readers and font
 * selection.
 */
export function startLanguage(): void {
  language.subscribe(() => {
    document.documentElement.lang = language.get();
  });
  const chosen = localStorage.getItem(STORAGE_KEY);
  language.set(preferredLanguage(chosen === null ? navigator.languages : [chosen]));
}

/** A button that switches languages. It's labelled in the language that it switches to. */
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
