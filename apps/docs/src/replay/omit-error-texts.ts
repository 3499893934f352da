// Keeps the titles and hints of errors, and the help of options, out of the worker of the replay.
// The replay shows only codes and messages, and a bundler does not drop the unused fields of an
// object.

/** The arguments of each description in the catalogue: strings, joined by commas and plus signs. */
const DESCRIPTION =
  /(?<=(?:: |\.{3})(?:permanent|retryable|rejection\w*)\()(?:"[^"]*"|'[^']*'|[\s,+])+(?=\))/g;
/** A title in the catalogue of conditions. */
const TITLE = /(?<=\btitle: )"[^"]*"/g;
/** A hint that consists of strings and templates. */
const HINT = /(?<=\bhint(?::| =))(?:"[^"]*"|'[^']*'|`[^`]*`|[\s+])+(?=[,;}])/g;
/** A hint for a wrong value of an option. */
const RETURNED_HINT = /(?<=\breturn )(?:"[^"]*"|'[^']*')(?=;)/g;
/** The help of an option: a field of its row, or the last argument of `rowOf` or `limitOf`. */
const HELP = /(?<=\bdescription:)(?:"[^"]*"|[\s+])+(?=[,}])/g;
const CORE_HELP = /(?<=\b(?:rowOf|limitOf)\((?:[^()"]|"\w+")*,)(?:"[^"]*"|[\s+])+(?=,?\s*\))/g;

/** A plugin for Vite. */
export const omitErrorTexts = {
  name: "omit-error-texts",
  transform(code: string, path: string): string | undefined {
    if (path.endsWith("/error-catalogue.ts")) return code.replaceAll(DESCRIPTION, '"", ""');
    if (path.endsWith("/condition-catalogue.ts")) {
      return code.replaceAll(TITLE, '""').replaceAll(HINT, '""');
    }
    if (path.endsWith("/option-table.ts")) {
      return code.replaceAll(RETURNED_HINT, '""').replaceAll(HINT, '""');
    }
    if (/\/(?:[\w-]*options|limits)\.ts$/.test(path)) {
      return code.replaceAll(HELP, '""').replaceAll(CORE_HELP, '""').replaceAll(HINT, '""');
    }
    // The hint of a condition about members can be part of a node's explanation.
    const hasOnlyErrors = /(?:errors|placement|addresses)\.ts$/.test(path);
    const mayHaveConditions = path.includes("/src/members/") && !hasOnlyErrors;
    return mayHaveConditions ? undefined : code.replaceAll(HINT, '""');
  },
};
