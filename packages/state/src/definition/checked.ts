// Checks the input of a command with a schema of any library that follows Standard Schema.

import { checkArgument, shape } from "@quorate/contracts/internal";
import type { Answer, Context } from "./definition.ts";
import { checkSynchronous, Rejected, shortened } from "../engine/failures.ts";

/** A schema as Standard Schema version 1 describes it: https://standardschema.dev */
export type StandardSchema<Input = unknown, Output = Input> = {
  readonly "~standard": {
    readonly version: 1;
    readonly vendor: string;
    readonly validate: (value: unknown) => SchemaResult<Output> | Promise<SchemaResult<Output>>;
    readonly types?: { readonly input: Input; readonly output: Output } | undefined;
  };
};

type SchemaResult<Output> =
  | { readonly value: Output; readonly issues?: undefined }
  | { readonly issues: readonly SchemaIssue[] };
type SchemaIssue = {
  readonly message: string;
  readonly path?: readonly (PropertyKey | { readonly key: PropertyKey })[] | undefined;
};

/** The type that a schema's values have. */
export type SchemaOutput<S extends StandardSchema> = NonNullable<S["~standard"]["types"]>["output"];

/** The refusal is logged and kept, and a long list can have an issue in every element. */
const MAX_ISSUES = 20;

const schemas = new WeakMap<object, StandardSchema>();

/**
 * Returns the command with a schema for its input. The leader checks the input, and the command
 * gets the output of the schema, with its defaults. The schema must answer synchronously. The
 * caller of an invalid input gets `QUORATE_INPUT_INVALID` with `details.issues`.
 *
 * @example
 * reserve: checked(v.object({ item: v.string(), count: v.optional(v.number(), 1) }), ({ stock }, { item, count }) => …)
 */
export function checked<T, Result extends Answer, S extends StandardSchema>(
  schema: S,
  command: (tables: T, input: SchemaOutput<S>, context: Context) => Result,
  // The last parameter is never passed. It carries the type that callers give, where the schema has defaults.
): (tables: T, input: SchemaOutput<S>, context: Context, schema?: S) => Result {
  // Some libraries make schemas that are functions.
  checkArgument(
    shape.port("a Standard Schema", "validate"),
    'schema["~standard"]',
    schema?.["~standard"],
  );
  checkArgument(shape.callback, "command", command);
  const run = (tables: T, input: SchemaOutput<S>, context: Context) =>
    command(tables, input, context);
  schemas.set(run, schema);
  return run;
}

/**
 * Returns the input as the command's schema returns it, or as it is if the command has none.
 *
 * Throws `QUORATE_INPUT_INVALID` with the places and reasons that the schema names.
 */
export function checkInput(path: string, command: object, input: unknown): unknown {
  const schema = schemas.get(command);
  if (schema === undefined) return input;
  const returned = schema["~standard"].validate(input);
  checkSynchronous(returned, `the schema of ${path}`);
  const result = returned as SchemaResult<unknown>; // not a promise
  if (result.issues === undefined) return result.value;
  const issues = Array.from(result.issues.slice(0, MAX_ISSUES), plainIssue);
  const problems = issues.map((issue) =>
    issue.path === "" ? issue.message : `${issue.path}: ${issue.message}`,
  );
  throw new Rejected("QUORATE_INPUT_INVALID", `${path}: ${problems.join("; ")}`, { issues });
}

function plainIssue({ message, path = [] }: SchemaIssue): { path: string; message: string } {
  const steps = path.map((step) => String(typeof step === "object" ? step.key : step));
  return { path: shortened(steps.join(".")), message: shortened(message) };
}
