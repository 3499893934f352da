// The addresses of the site's pages. Every link is made here, so that it honours the base path.

/** The language of a page. English is at the root, and Chinese is under `/zh-cn/`. */
export type Locale = "en" | "zh-cn";

/** For `getStaticPaths` of a page under `[...locale]`: one path for each language. */
export const localePaths = [
  { params: { locale: undefined }, props: { locale: "en" } },
  { params: { locale: "zh-cn" }, props: { locale: "zh-cn" } },
] as const;

/** Returns the language that a route's parameter or `Astro.currentLocale` names. */
export function localeOf(name: string | undefined): Locale {
  return name?.toLowerCase() === "zh-cn" ? "zh-cn" : "en";
}

/** Returns the address of a page, such as `learn/elections` or `/errors/#codes`, in a language. */
export function pageAddress(path: string, locale: Locale = "en"): string {
  const [, page = "", suffix = ""] = /^([^?#]*)(.*)$/.exec(path) ?? [];
  const names = page.split("/").filter(Boolean);
  const isAtRoot = locale === "en" || hasOneLanguage(names.join("/"));
  const segments = isAtRoot ? names : [locale, ...names];
  const folder = segments.map((segment) => `${segment}/`).join("");
  return fileAddress(folder) + suffix;
}

/** Returns the address of the page that shows a file of the repository. */
export function sourceAddress(repositoryPath: string): string {
  return pageAddress(`source/${sourcePage(repositoryPath)}`);
}

/** Returns the part of that address after `source/`. Web servers hide names with a leading dot. */
export function sourcePage(repositoryPath: string): string {
  return repositoryPath.replaceAll(/(?<=^|\/)\./g, "dot-");
}

/** Returns true for a page, such as `source/LICENSE`, that has no twin under `/zh-cn/`. */
export function hasOneLanguage(page: string): boolean {
  return page === "404" || page.startsWith("source/");
}

/** Returns the address of a file of the site, such as `llms.txt`. */
export function fileAddress(path: string): string {
  // Only Vite defines `env`. Without Vite, there is no base path.
  const base: string = import.meta.env?.BASE_URL ?? "/";
  return `${base.replace(/\/$/, "")}/${path}`;
}
