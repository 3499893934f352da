// The address of the project's site, to which errors point.

/**
 * The public address, such as `https://example.org/quorate/`. Undefined until the site is
 * published, so that no error shows an address without a page: see RELEASING.md.
 */
export const siteAddress: string | undefined = undefined;

/** Returns the address of the page of a code. The codes of applications have no page. */
export function errorPage(code: string, site: string | undefined): string | undefined {
  if (site === undefined || !code.startsWith("QUORATE_")) return undefined;
  return `${site.replace(/\/$/, "")}/errors/${code}/`;
}
