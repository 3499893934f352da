// Finds error codes in any text, such as a log line, a JSON response or a stack trace.
import { heading } from "../reference/headings.ts";

/** Maps each error code to the reasons that have their own section on its page. */
export type KnownErrors = Readonly<Record<string, readonly string[]>>;

export interface PastedError {
  /** The code, followed by the reason if the text has one. */
  readonly name: string;
  /** The page and section that explain it, in the form that `pageAddress` takes. */
  readonly page: string;
}

export function errorsIn(text: string, known: KnownErrors): PastedError[] {
  const codes = new Set(text.match(/QUORATE_[A-Z\d_]+/g));
  return [...codes].flatMap((code) => {
    const reasons = known[code];
    if (reasons === undefined) return [];
    // Logs put the reason after a slash, while JSON and stack traces give it its own field.
    const named = text.match(new RegExp(`(?<=${code}/|reason\\W+)\\w+`, "g")) ?? [];
    const reason = named.find((each) => reasons.includes(each));
    if (reason === undefined) return { name: code, page: `errors/${code}` };
    return {
      name: `${code}/${reason}`,
      page: `errors/${code}#${heading(`Reason: ${reason}`).slug}`,
    };
  });
}
