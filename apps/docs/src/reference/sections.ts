// Defines the reference pages. The reference index, sidebar and page titles are built from this.
import type { Locale } from "../site/addresses.ts";

export type Translated = Readonly<Record<Locale, string>>;

export interface Section {
  readonly path: string;
  readonly title: Translated;
  readonly summary: Translated;
}

export const referenceTitle: Translated = { en: "Reference", "zh-cn": "参考" };

export const sections = {
  options: {
    path: "reference/options",
    title: { en: "Options", "zh-cn": "选项" },
    summary: {
      en: "Options for start(), connect() and other functions, with their types and defaults.",
      "zh-cn": "start()、connect() 等函数的选项及其类型和默认值。",
    },
  },
  configuration: {
    path: "reference/configuration",
    title: { en: "Configuration", "zh-cn": "配置项" },
    summary: {
      en: "Every node configuration key, with its flag and environment variable.",
      "zh-cn": "节点的全部配置项，以及对应的命令行参数和环境变量。",
    },
  },
  commands: {
    path: "reference/commands",
    title: { en: "Commands", "zh-cn": "命令" },
    summary: {
      en: "Every CLI command, with its arguments and flags.",
      "zh-cn": "全部 CLI 命令及其参数和选项。",
    },
  },
  http: {
    path: "reference/http",
    title: { en: "HTTP routes", "zh-cn": "HTTP 接口" },
    summary: {
      en: "Every HTTP route, with its required role, parameters and responses.",
      "zh-cn": "全部 HTTP 路由，以及所需角色、参数和响应。",
    },
  },
  metrics: {
    path: "reference/metrics",
    title: { en: "Metrics", "zh-cn": "监控指标" },
    summary: {
      en: "Every Prometheus metric, with its type and labels.",
      "zh-cn": "全部 Prometheus 指标，以及类型和标签。",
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
      en: "Each package's public exports, with their type signatures.",
      "zh-cn": "每个软件包的全部公开导出及其签名。",
    },
  },
} satisfies Record<string, Section>;
