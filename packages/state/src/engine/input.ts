// Validates a call's input against the schema that `checked` attached to the command or query.

import { type SchemaIssue, schemaOf, type SchemaResult } from "../definition/checked.ts";
import { validateInput } from "../definition/validate.ts";
import { checkSynchronous, RejectionError, shortened } from "./failures.ts";

/**
 * Caps the number of reported issues, because a long array could have one in every element and the
 * rejection is written to the log.
 */
const MAX_ISSUES = 20;

/**
 * Validates the input and returns the schema's output. If the command doesn't have a schema, the
 * input is returned unchanged.
 *
 * Throws `QUORATE_INPUT_INVALID` with the path and message of each validation issue.
 */
export function checkInput(path: string, command: object, input: unknown): unknown {
  const schema = schemaOf(command);
  if (schema === undefined) return input;
  const returned = validateInput(schema, input);
  checkSynchronous(returned, `the schema for "${path}"`);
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
