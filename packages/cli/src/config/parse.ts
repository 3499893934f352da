// Parses a configuration with its schema, and turns each issue of valibot into a problem that names
// the key, the value and the remedy.

import { clientLimitOptions, httpLimitOptions } from "@quorate/server/internal";
import { startOptions } from "quorate/internal";
import * as v from "valibot";
import { valueAt } from "./json.ts";
import { configKeys, knownKeysAt } from "./keys.ts";
import { checkValues } from "./library-options.ts";
import { didYouMean, type Problem, type Problems, seeExample } from "./problems.ts";
import { configSchema, type Settings } from "./schema.ts";

type Issue = v.BaseIssue<unknown>;
type Path = readonly v.IssuePathItem[];

const MAX_QUOTED_LENGTH = 60;

const typeNames: Readonly<Record<string, string>> = {
  string: "a string",
  number: "a number",
  boolean: "true or false",
  array: "an array",
};

/**
 * Reports unknown keys, missing keys, wrong types and values out of bounds.
 *
 * Returns undefined if a key, or the type of one of the command line's own keys, is wrong.
 * Otherwise it returns the settings even with wrong values, so that the caller can report further
 * problems in the same run.
 */
export function parseSettings(unchecked: unknown, problems: Problems): Settings | undefined {
  const { output, issues = [] } = v.safeParse(configSchema, unchecked, {
    abortPipeEarly: true,
    // The default message of valibot quotes the value, which may be a secret.
    message: ({ type, expected }) => `must be ${typeNames[type] ?? expected}`,
  });
  checkValues(startOptions, { values: unchecked, prefix: "" }, problems);
  for (const [port, limits] of Object.entries({
    client: clientLimitOptions,
    http: httpLimitOptions,
  })) {
    checkValues(limits, { values: valueAt(unchecked, [port]), prefix: `${port}.` }, problems);
  }
  for (const problem of issues.flatMap((issue) => problemsOf(issue, []))) {
    problems.add(problem);
  }
  const hasWrongSchema = issues.some(({ kind, type }) => kind === "schema" && type !== "picklist");
  return hasWrongSchema ? undefined : (output as Settings); // at most values are wrong
}

function problemsOf(issue: Issue, parentPath: Path): readonly Problem[] {
  const path = [...parentPath, ...(issue.path ?? [])];
  // If a value has the type of one alternative of a union, report what is wrong inside the value.
  const innerIssues = issue.issues?.filter((inner) => inner.path !== undefined) ?? [];
  if (innerIssues.length > 0) {
    return innerIssues.flatMap((inner) => problemsOf(inner, path));
  }
  if (issue.type === "strict_object" && issue.expected === "never") {
    return unknownKeys(path);
  }
  return [wrongValue(issue, path)];
}

/** Valibot reports only the first unknown key of an object. This function reports all of them. */
function unknownKeys(pathOfFirst: Path): readonly Problem[] {
  const objectPath = pathOfFirst.slice(0, -1);
  const path = formatPath(objectPath);
  const known = knownKeysAt(objectPath.map(({ key }) => key));
  const owner = path === "" ? "a configuration" : `"${path}"`;
  const hint = `Keys of ${owner}: ${known.join(", ")}.`;
  return Object.keys(pathOfFirst.at(-1)?.input ?? {})
    .filter((key) => !known.includes(key))
    .map((key) => ({ path, message: `unknown key "${key}"${didYouMean(key, known)}`, hint }));
}

function wrongValue(issue: Issue, items: Path): Problem {
  const path = formatPath(items);
  const key = configKeys.find((each) => each.path.every((step, at) => step === items[at]?.key));
  const { hint, isSecret, enum: choices, default: defaultValue } = key?.schema ?? {};
  if (issue.kind === "validation") {
    const shownDefault = defaultValue === undefined ? "" : `, ${JSON.stringify(defaultValue)}`;
    const removalHint = `Remove it to use the default${shownDefault}.`;
    return { path, message: issue.message, hint: hint ?? removalHint };
  }
  if (choices !== undefined) {
    const available = `Available: ${choices.map(quote).join(", ")}.`;
    return { path, message: `${quote(issue.input)} is unknown`, hint: available };
  }
  if (issue.type === "strict_object") {
    // All keys that the schema requires are strings.
    return { path, message: "is missing, must be a string", hint: hint ?? seeExample };
  }
  const found = isSecret === true ? "" : `, found ${quote(issue.input)}`;
  return { path, message: issue.message + found, hint: hint ?? seeExample };
}

/** Returns a path such as `access.tokens[0].role`. */
function formatPath(path: Path): string {
  const steps = path.map(({ key }) => (typeof key === "number" ? `[${key}]` : `.${String(key)}`));
  return steps.join("").slice(1);
}

/** Returns a value as short JSON, without the part of a URL that may contain a password. */
export function quote(value: unknown): string {
  const json = (JSON.stringify(value) ?? "nothing").replaceAll(/[^"]*@/g, "...@");
  return json.length > MAX_QUOTED_LENGTH ? `${json.slice(0, MAX_QUOTED_LENGTH - 3)}...` : json;
}
