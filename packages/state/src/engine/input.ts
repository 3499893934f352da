// Checks the input of a call, with the schema that `checked` gave to its command or query.

import { type SchemaIssue, schemaOf, type SchemaResult } from "../definition/checked.ts";
import { checkSynchronous, RejectionError, shortened } from "./failures.ts";

/** A long list can have an issue in every element, and the rejection is written to the log. */
const MAX_ISSUES = 20;

/**
 * Returns the output of the command's schema, or the unchanged input if the command has no schema.
 *
 * Throws `QUORATE_INPUT_INVALID` with the paths and messages of the schema's issues.
 */
export function checkInput(path: string, command: object, input: unknown): unknown {
  const schema = schemaOf(command);
  if (schema === undefined) return input;
  const returned = schema["~standard"].validate(input);
  checkSynchronous(returned, `the schema of ${path}`);
  const result = returned as SchemaResult<unknown>; // not a promise
  if (result.issues === undefined) return result.value;
  const issues = Array.from(result.issues.slice(0, MAX_ISSUES), plainIssue);
  const problems = issues.map((issue) =>
    issue.path === "" ? issue.message : `${issue.path}: ${issue.message}`,
  );
  throw new RejectionError("QUORATE_INPUT_INVALID", `${path}: ${problems.join("; ")}`, { issues });
}

function plainIssue({ message, path = [] }: SchemaIssue): { path: string; message: string } {
  const steps = path.map((step) => String(typeof step === "object" ? step.key : step));
  return { path: shortened(steps.join(".")), message: shortened(message) };
}
