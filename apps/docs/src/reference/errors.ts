// Joins the three catalogues of error codes: of the library, of HTTP and of the command line.
import { catalogueCodes, describeCode } from "@quorate/cli/src/program/exit-codes.ts";
import { errorCatalogue, type Outcome } from "@quorate/contracts";
import {
  describeProblem,
  problemCodes,
} from "@quorate/server/src/http/responses/problem-catalogue.ts";
import { allDocuments } from "../documents/pages.ts";
import { readText } from "../site/repository.ts";
import { type Occurrence, occurrencesIn } from "./error-messages.ts";
import { sourcesWith } from "./syntax.ts";

export interface ErrorEntry {
  readonly code: string;
  readonly topic: string;
  readonly title: string;
  readonly hint: string;
  /** The remedies that differ from `hint`, by the interface that gives them. */
  readonly otherHints: readonly (readonly [place: string, hint: string])[];
  readonly retryable: boolean;
  readonly outcome: Outcome;
  /** Undefined if HTTP has no status of its own for the code. */
  readonly status: number | undefined;
  readonly exitCode: number;
  readonly occurrences: readonly Occurrence[];
  /** The paths of the documents that mention the code. */
  readonly documents: readonly string[];
}

let entries: readonly ErrorEntry[] | undefined;

export function errorEntries(): readonly ErrorEntry[] {
  entries ??= readEntries();
  return entries;
}

function readEntries(): ErrorEntry[] {
  const documents = allDocuments().map((path) => ({ path, text: readText(path) }));
  const occurrences = sourcesWith(/QUORATE_|\bthrow\b/).flatMap(occurrencesIn);
  const topics = libraryTopics();
  const listed = [...Object.keys(errorCatalogue), ...problemCodes, ...catalogueCodes];
  // The rejections of the service `quorate` are in no catalogue.
  const codes = new Set([...listed, ...occurrences.map(({ code }) => code)]);
  return Array.from(codes, (code) => {
    const inLibrary = errorCatalogue[code];
    const hasStatus = problemCodes.includes(code) || !listed.includes(code);
    const inHttp = hasStatus ? describeProblem(code) : undefined;
    const inCommand = describeCode(code);
    const { title, hint } = inLibrary ?? inHttp ?? inCommand;
    const hints = new Map([
      [inCommand.hint, "On the command line"],
      [inHttp?.hint ?? hint, "Over HTTP"],
    ]);
    hints.delete(hint);
    const own = occurrences.filter((each) => each.code === code);
    const isUnknown = own.length > 0 && own.every(({ outcome }) => outcome === "unknown");
    const mention = new RegExp(`\\b${code}\\b`);
    return {
      code,
      topic: topics.get(code) ?? (inHttp === undefined ? "Command line" : "HTTP"),
      title,
      hint,
      otherHints: Array.from(hints, ([text, place]) => [place, text] as const),
      retryable: inLibrary?.retryable ?? false,
      outcome: isUnknown ? "unknown" : (inLibrary?.outcome ?? "none"),
      status: inHttp?.status,
      exitCode: inCommand.exitCode,
      occurrences: [...new Map(own.map((each) => [each.message, each])).values()],
      documents: documents.filter(({ text }) => mention.test(text)).map(({ path }) => path),
    };
  });
}

/** In the library's catalogue, a comment after an empty line begins each topic. */
function libraryTopics(): Map<string, string> {
  const catalogue = readText("packages/contracts/src/error-catalogue.ts");
  const [, ...parts] = catalogue.split(/[\n{]\n {2}\/\/ /);
  const pairs = parts.flatMap((part) => {
    const topic = part.slice(0, part.indexOf("\n"));
    const codes = part.match(/(?<=^ {2})QUORATE_\w+/gm) ?? [];
    return codes.map((code) => [code, topic] as const);
  });
  return new Map(pairs);
}
