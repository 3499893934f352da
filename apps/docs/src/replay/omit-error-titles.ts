// Keeps the titles of all error codes out of the worker of the replay. Only HTTP responses and the
// reference show them, and a bundler does not drop the unused fields of an object.

/** The first argument of each description in the catalogue. */
const TITLE = /(?<=: (?:permanent|retryable|refusal|refusalForNow)\(\s*)"[^"]*"/g;

/** A plugin for Vite. */
export const omitErrorTitles = {
  name: "omit-error-titles",
  transform(code: string, path: string): string | undefined {
    return path.endsWith("/error-catalogue.ts") ? code.replaceAll(TITLE, '""') : undefined;
  },
};
