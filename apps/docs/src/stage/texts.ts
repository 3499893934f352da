// Picks the words of the stage. The English texts define the type, so a translation is complete.
import type { Locale } from "../site/addresses.ts";
import { english } from "./texts.en.ts";
import { chinese } from "./texts.zh.ts";

export type Texts = typeof english;

export function textsIn(locale: Locale): Texts {
  return locale === "en" ? english : chinese;
}
