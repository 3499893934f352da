// Merges the error, condition, HTTP and CLI catalogues into a single list of error codes.
import { catalogueCodes, describeCode } from "@quorate/cli/reference";
import {
  conditionCatalogue,
  errorCatalogue,
  incidentCatalogue,
  type Outcome,
} from "@quorate/contracts";
import { descriptionOf } from "@quorate/contracts/internal";
import { describeProblem, problemCodes } from "@quorate/server/reference";
import * as v from "valibot";
import { parse } from "yaml";
import { allDocuments } from "../documents/pages.ts";
import { readText } from "../site/repository.ts";
import { type Occurrence, occurrencesIn } from "./error-messages.ts";
import { sourcesWith } from "./syntax.ts";

/** Describes an error code or one of its reasons. */
export interface Explanation {
  readonly title: string;
  readonly hint: string;
  /** Hints that the CLI or the HTTP API shows instead of `hint`. */
  readonly otherHints: readonly (readonly [place: string, hint: string])[];
  readonly retryable: boolean;
  readonly outcome: Outcome;
  /** Undefined if the code doesn't map to a specific HTTP status. */
  readonly status: number | undefined;
  readonly exitCode: number;
}

export interface ErrorEntry extends Explanation {
  readonly code: string;
  readonly topic: string;
  readonly isError: boolean;
  readonly reasons: readonly (Explanation & { readonly reason: string })[];
  readonly occurrences: readonly Occurrence[];
  /** The paths of the documents that mention this code. */
  readonly documents: readonly string[];
}

const library = { ...errorCatalogue, ...conditionCatalogue, ...incidentCatalogue };
const libraryCodes = Object.entries(library).flatMap(([code, { reasons = {} }]) => [
  code,
  ...Object.keys(reasons).map((reason) => `${code}/${reason}`),
]);
/** Every code, plus every `code/reason` pair that has its own catalogue entry. */
const listed = [...new Set([...libraryCodes, ...problemCodes, ...catalogueCodes])];

/** A complete example message for each error code. */
export const errorExamples = v.parse(
  v.record(v.string(), v.string()),
  parse(readText("apps/docs/src/reference/error-examples.yaml")),
);

let entries: readonly ErrorEntry[] | undefined;

export function errorEntries(): readonly ErrorEntry[] {
  entries ??= readEntries();
  return entries;
}

function readEntries(): ErrorEntry[] {
  const documents = allDocuments().map((path) => ({ path, text: readText(path) }));
  const occurrences = sourcesWith(/QUORATE_|\bthrow\b/).flatMap(occurrencesIn);
  const topics = libraryTopics();
  // Include the codes found in the source, because the counter service's rejections aren't listed
  // in any catalogue.
  const codes = new Set([
    ...listed.filter((code) => !code.includes("/")),
    ...occurrences.map(({ code }) => code),
  ]);
  return Array.from(codes, (code) => {
    const explanation = explain(code);
    const isError = !(code in conditionCatalogue || code in incidentCatalogue);
    const topic = topics.get(code) ?? (explanation.status === undefined ? "Command line" : "HTTP");
    const reasons = listed
      .filter((fullCode) => fullCode.startsWith(`${code}/`))
      .map((fullCode) => ({ ...explain(fullCode), reason: fullCode.slice(code.length + 1) }));
    const own = occurrences.filter((each) => each.code === code);
    const isUnknown = own.length > 0 && own.every(({ outcome }) => outcome === "unknown");
    const mention = new RegExp(`\\b${code}\\b`);
    return {
      ...explanation,
      code,
      topic: isError ? topic : "Conditions and incidents",
      isError,
      reasons,
      outcome: isUnknown ? "unknown" : explanation.outcome,
      occurrences: [...new Map(own.map((each) => [each.message, each])).values()],
      documents: documents.filter(({ text }) => mention.test(text)).map(({ path }) => path),
    };
  });
}

function explain(fullCode: string): Explanation {
  const [code = ""] = fullCode.split("/");
  const inLibrary = descriptionOf(fullCode, library);
  const hasStatus =
    problemCodes.includes(fullCode) || problemCodes.includes(code) || !listed.includes(code);
  const inHttp = hasStatus ? describeProblem(fullCode) : undefined;
  const inCommand = describeCode(fullCode);
  const { hint } = inLibrary ?? inHttp ?? inCommand;
  const hints = new Map([
    [inCommand.hint, "On the command line"],
    [inHttp?.hint ?? hint, "Over HTTP"],
  ]);
  hints.delete(hint);
  return {
    title: inCommand.title,
    hint,
    otherHints: Array.from(hints, ([text, place]) => [place, text] as const),
    retryable: inLibrary?.retryable ?? false,
    outcome: inLibrary?.outcome ?? "none",
    status: inHttp?.status,
    exitCode: inCommand.exitCode,
  };
}

/**
 * Maps each code to its topic by parsing the catalogue's source, where each topic starts with a
 * blank line followed by a comment.
 */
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
