// The Quorate logo, shared by the dashboard and the website. It shows a quorum of three nodes out
// of five.

/** The logo as a standalone SVG document with a 32 by 32 view box. */
export const markSvg: string =
  '<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 32 32" ' +
  'fill="#0f8b7e" stroke="#0f8b7e" stroke-width="2">' +
  '<circle cx="16" cy="6" r="4"/>' +
  '<circle cx="26.5" cy="13.6" r="4"/><circle cx="5.5" cy="13.6" r="4"/>' +
  '<circle cx="9.5" cy="26" r="3.6" fill="none"/><circle cx="22.5" cy="26" r="3.6" fill="none"/>' +
  "</svg>";

/**
 * Returns the logo as a data URL, which contains double quotes. Only `#` is escaped, so that gzip
 * can match the URL with the script's copy of the logo.
 */
export function markUrl(): string {
  return `data:image/svg+xml,${markSvg.replaceAll("#", "%23")}`;
}
