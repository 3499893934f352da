// Renders doc comments and help text as HTML.
import { micromark } from "micromark";
import { type Locale, pageAddress } from "../site/addresses.ts";
import { errorEntries } from "./errors.ts";

const errorCodes = new Set(errorEntries().map(({ code }) => code));

/** Renders Markdown and links any error codes to their pages. Raw HTML is escaped. */
export function renderProse(markdown: string, locale: Locale): string {
  return micromark(markdown).replaceAll(
    /<code>(QUORATE_\w+)(?:\/\w+)?<\/code>/g,
    (html, code: string) =>
      errorCodes.has(code)
        ? `<a href="${pageAddress(`errors/${code}`, locale)}">${html}</a>`
        : html,
  );
}
