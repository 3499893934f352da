// The location of the project's website, which errors link to for documentation.

/**
 * The site's public URL, such as `https://example.org/quorate/`. This stays undefined until the
 * site is published, so that errors don't contain broken links. See RELEASING.md.
 */
export const siteAddress: string | undefined = undefined;

/**
 * Returns the documentation URL for an error code, or undefined for application-defined codes,
 * which don't have a page.
 */
export function errorPage(code: string, site: string | undefined): string | undefined {
  if (site === undefined || !code.startsWith("QUORATE_")) return undefined;
  return `${site.replace(/\/$/, "")}/errors/${code}/`;
}
