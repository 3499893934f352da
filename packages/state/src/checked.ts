// Checks the input of a command with a schema of any library that follows Standard Schema (valibot, zod, arktype and others).

import { QuorateError } from "@quorate/contracts";
import { checkArgument, shape } from "@quorate/contracts/adapter-kit";
import { type Data, transientData } from "./data.ts";
import type { Answer, Context } from "./definition.ts";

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

const schemas = new WeakMap<object, StandardSchema>();

/**
 * Returns the command with a schema for its input. The leader checks each call before it enters the log; the log holds the
 * checked input, with the defaults that the schema filled in. The schema must answer synchronously.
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

/** Returns true if `checked` made the command. */
export function hasSchema(command: object): boolean {
  return schemas.has(command);
}

/**
 * Returns the input as the command's schema returns it, or as it is if the command has none.
 *
 * Throws `QUORATE_INPUT_INVALID` with the places and reasons that the schema names.
 */
export function checkInput(
  path: string,
  command: object,
  input: Data | undefined,
): Data | undefined {
  const schema = schemas.get(command);
  if (schema === undefined) return input;
  const result = schema["~standard"].validate(input);
  if (result instanceof Promise) {
    throw new QuorateError({
      code: "QUORATE_STATE_INVALID",
      message: `the schema of ${path} answers asynchronously`,
      hint: "use a schema without asynchronous checks",
    });
  }
  if (result.issues === undefined) return transientData(result.value);
  const issues = result.issues.map(({ message, path: place = [] }) => ({
    path: place.map((step) => String(typeof step === "object" ? step.key : step)).join("."),
    message,
  }));
  throw new QuorateError({
    code: "QUORATE_INPUT_INVALID",
    message: `${path}: ${issues.map((issue) => (issue.path === "" ? issue.message : `${issue.path}: ${issue.message}`)).join("; ")}`,
    hint: "correct the input; nothing was changed",
    details: { issues },
  });
}
