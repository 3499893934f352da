// Builds the site's URLs. All links go through this module so that they include the base path.

/** A page's language. English pages are served from the root, and Chinese ones from `/zh-cn/`. */
export type Locale = "en" | "zh-cn";

/** The `getStaticPaths` entries for a page under `[...locale]`, one per language. */
export const localePaths = [
  { params: { locale: undefined }, props: { locale: "en" } },
  { params: { locale: "zh-cn" }, props: { locale: "zh-cn" } },
] as const;

/** Converts a route parameter or `Astro.currentLocale` to a `Locale`. */
export function localeOf(name: string | undefined): Locale {
  return name?.toLowerCase() === "zh-cn" ? "zh-cn" : "en";
}

/** Returns the localized URL for a page path such as `learn/elections` or `/errors/#codes`. */
export function pageAddress(path: string, locale: Locale = "en"): string {
  const [, page = "", suffix = ""] = /^([^?#]*)(.*)$/.exec(path) ?? [];
  const names = page.split("/").filter(Boolean);
  const isAtRoot = locale === "en" || hasOneLanguage(names.join("/"));
  const segments = isAtRoot ? names : [locale, ...names];
  const folder = segments.map((segment) => `${segment}/`).join("");
  return fileAddress(folder) + suffix;
}

/** Returns the URL of the source listing for a file in the repository. */
export function sourceAddress(repositoryPath: string): string {
  return pageAddress(`source/${sourcePage(repositoryPath)}`);
}

/**
 * Returns the part of a listing's URL that follows `source/`. Leading dots are replaced, because
 * web servers often refuse to serve dotfiles.
 */
export function sourcePage(repositoryPath: string): string {
  return repositoryPath.replaceAll(/(?<=^|\/)\./g, "dot-");
}

/** Returns true for pages that don't have a Chinese version, such as `source/LICENSE`. */
export function hasOneLanguage(page: string): boolean {
  return page === "404" || page.startsWith("source/");
}

/** Returns the URL of a static file, such as `llms.txt`. */
export function fileAddress(path: string): string {
  // `import.meta.env` is only defined under Vite. Anywhere else, assume there's no base path.
  const base: string = import.meta.env?.BASE_URL ?? "/";
  return `${base.replace(/\/$/, "")}/${path}`;
}
