// Parses a configuration against its schema, and turns each Valibot issue into a problem that gives
// the key, what's wrong with its value and a hint.

import { checkPath, describeValue, quoteValue } from "@quorate/contracts/internal";
import { clientLimitOptions, httpLimitOptions } from "@quorate/server/internal";
import { startOptions } from "quorate/internal";
import * as v from "valibot";
import { valueAt } from "./json.ts";
import { configKeys, knownKeysAt, pathKeys } from "./keys.ts";
import { checkValues } from "./library-options.ts";
import { didYouMean, type Problem, type Problems, seeExample } from "./problems.ts";
import { configSchema, type Settings } from "./schema.ts";

type Issue = v.BaseIssue<unknown>;
type Path = readonly v.IssuePathItem[];

const typeNames: Readonly<Record<string, string>> = {
  string: "a string",
  number: "a number",
  boolean: "true or false",
  array: "an array",
};

/**
 * Parses the settings and reports unknown keys, missing keys, wrong types and out-of-range values.
 *
 * Returns undefined if a key is unknown or missing, or if a CLI-specific key has the wrong type.
 * Otherwise it returns the settings even if some values are invalid, so that the caller can report
 * further problems in the same run.
 *
 * Set `isArchiveChecked` if the adapter table has already accepted or rejected the `archive` URL,
 * because the library's check only knows the built-in schemes.
 */
export function parseSettings(
  unchecked: unknown,
  problems: Problems,
  { isArchiveChecked = false } = {},
): Settings | undefined {
  const { output, issues = [] } = v.safeParse(configSchema, unchecked, {
    abortPipeEarly: true,
    // Override Valibot's default message, because it quotes the value, which may be a secret.
    message: ({ type, expected }) => `must be ${typeNames[type] ?? expected}`,
  });
  const { archive: _archive, ...otherOptions } = startOptions;
  const table = isArchiveChecked ? otherOptions : startOptions;
  checkValues(table, { values: unchecked, prefix: "" }, problems);
  for (const [port, limits] of Object.entries({
    client: clientLimitOptions,
    http: httpLimitOptions,
  })) {
    checkValues(limits, { values: valueAt(unchecked, [port]), prefix: `${port}.` }, problems);
  }
  for (const { name, path } of pathKeys) {
    const value = valueAt(unchecked, path);
    if (typeof value !== "string" || problems.has(name)) continue;
    problems.collect(() => checkPath(name, value));
  }
  for (const problem of issues.flatMap((issue) => problemsOf(issue, []))) {
    problems.add(problem);
  }
  const hasWrongSchema = issues.some(({ kind, type }) => kind === "schema" && type !== "picklist");
  return hasWrongSchema ? undefined : (output as Settings); // the shape is valid
}

function problemsOf(issue: Issue, parentPath: Path): readonly Problem[] {
  const path = [...parentPath, ...(issue.path ?? [])];
  // If the value matches the type of one variant of a union, report the specific problem inside it
  // rather than a generic union error.
  const innerIssues = issue.issues?.filter((inner) => inner.path !== undefined) ?? [];
  if (innerIssues.length > 0) {
    return innerIssues.flatMap((inner) => problemsOf(inner, path));
  }
  if (issue.type === "strict_object" && issue.expected === "never") {
    return unknownKeys(path);
  }
  return [wrongValue(issue, path)];
}

/** Reports all of an object's unknown keys, since Valibot only reports the first. */
function unknownKeys(pathOfFirst: Path): readonly Problem[] {
  const objectPath = pathOfFirst.slice(0, -1);
  const path = formatPath(objectPath);
  const known = knownKeysAt(objectPath.map(({ key }) => key));
  const owner = path === "" ? "a configuration" : `"${path}"`;
  const hint = `Valid keys in ${owner}: ${known.join(", ")}.`;
  return Object.keys(pathOfFirst.at(-1)?.input ?? {})
    .filter((key) => !known.includes(key))
    .map((key) => ({
      path,
      message: `unknown key ${quoteValue(key)}${didYouMean(key, known)}`,
      hint,
    }));
}

function wrongValue(issue: Issue, items: Path): Problem {
  const path = formatPath(items);
  const key = configKeys.find((each) => each.path.every((step, at) => step === items[at]?.key));
  const { hint, enum: choices, default: defaultValue } = key?.schema ?? {};
  if (issue.kind === "validation") {
    const shownDefault = defaultValue === undefined ? "" : `, ${JSON.stringify(defaultValue)}`;
    const removalHint = `Remove it to use the default${shownDefault}.`;
    return { path, message: issue.message, hint: hint ?? removalHint };
  }
  if (choices !== undefined) {
    const available = `Valid values: ${choices.map(quoteValue).join(", ")}.`;
    return { path, message: `${quoteValue(issue.input)} is not a valid value`, hint: available };
  }
  if (issue.type === "strict_object" || issue.type === "loose_object") {
    // Every required key in the schema is a string, so the expected type can be hard-coded.
    return {
      path,
      message: "required key is missing (expected a string)",
      hint: hint ?? seeExample,
    };
  }
  const message = `${issue.message}, but got ${describeValue(issue.input)}`;
  return { path, message, hint: hint ?? seeExample };
}

/** Formats a Valibot issue path as a string such as `access.tokens[0].role`. */
function formatPath(path: Path): string {
  const steps = path.map(({ key }) => (typeof key === "number" ? `[${key}]` : `.${String(key)}`));
  return steps.join("").slice(1);
}
