// Joins the catalogues of codes: of errors, of conditions, of HTTP and of the command line.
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

/** The description of a code, or of one of its reasons. */
export interface Explanation {
  readonly title: string;
  readonly hint: string;
  /** The remedies that differ from `hint`, by the interface that gives them. */
  readonly otherHints: readonly (readonly [place: string, hint: string])[];
  readonly retryable: boolean;
  readonly outcome: Outcome;
  /** Undefined if HTTP has no status of its own for the code. */
  readonly status: number | undefined;
  readonly exitCode: number;
}

export interface ErrorEntry extends Explanation {
  readonly code: string;
  readonly topic: string;
  readonly isError: boolean;
  readonly reasons: readonly (Explanation & { readonly reason: string })[];
  readonly occurrences: readonly Occurrence[];
  /** The paths of the documents that mention the code. */
  readonly documents: readonly string[];
}

const library = { ...errorCatalogue, ...conditionCatalogue, ...incidentCatalogue };
const libraryCodes = Object.entries(library).flatMap(([code, { reasons = {} }]) => [
  code,
  ...Object.keys(reasons).map((reason) => `${code}/${reason}`),
]);
/** Every code, and every `code/reason` that has an entry of its own. */
const listed = [...new Set([...libraryCodes, ...problemCodes, ...catalogueCodes])];

/** One whole message for each code. */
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
  // The rejections of the service `quorate` are in no catalogue.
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
