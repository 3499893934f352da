// The pages of the reference, for its index, its sidebar and the titles of the pages.
import type { Locale } from "../site/addresses.ts";

export type Translated = Readonly<Record<Locale, string>>;

export interface Section {
  readonly path: string;
  readonly title: Translated;
  readonly summary: Translated;
}

export const referenceTitle: Translated = { en: "Reference", "zh-cn": "参考" };

export const sections = {
  errors: {
    path: "errors",
    title: { en: "Errors", "zh-cn": "错误码" },
    summary: {
      en: "What each code means, whether the call took effect, and what to do.",
      "zh-cn": "每个错误码的含义、调用是否已生效，以及处理方法。",
    },
  },
} satisfies Record<string, Section>;
