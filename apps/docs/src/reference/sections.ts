// Defines the reference pages that are generated entirely from the source code.
import type { Locale } from "../site/addresses.ts";

export type Translated = Readonly<Record<Locale, string>>;

export interface Section {
  readonly path: string;
  readonly title: Translated;
  readonly summary: Translated;
}

export const referenceTitle: Translated = { en: "Reference", "zh-cn": "参考" };

export const sections = {
  http: {
    path: "reference/http",
    title: { en: "HTTP routes", "zh-cn": "HTTP 接口" },
    summary: {
      en: "Every HTTP route, with its required role, parameters and responses.",
      "zh-cn": "全部 HTTP 路由，以及所需角色、参数和响应。",
    },
  },
  errors: {
    path: "errors",
    title: { en: "Errors", "zh-cn": "错误码" },
    summary: {
      en: "What each error code means, whether the call took effect, and how to fix it.",
      "zh-cn": "每个错误码的含义、调用是否已生效，以及处理方法。",
    },
  },
  api: {
    path: "reference/api",
    title: { en: "API", "zh-cn": "API" },
    summary: {
      en: "Each package's public exports, with their type signatures and options.",
      "zh-cn": "每个软件包的全部公开导出，以及它们的签名和选项。",
    },
  },
} satisfies Record<string, Section>;
