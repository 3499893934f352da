// Implements `checked`, which attaches an input schema to a command. The schema can come from any
// library that implements Standard Schema. The leader validates inputs against it in
// `engine/input.ts`.

import { checkArgument, schema } from "@quorate/contracts/adapter-kit";
import type { Returnable, Context } from "./definition.ts";

/** A schema that conforms to Standard Schema version 1: https://standardschema.dev */
export type StandardSchema<Input = unknown, Output = Input> = {
  readonly "~standard": {
    readonly version: 1;
    readonly vendor: string;
    readonly validate: (value: unknown) => SchemaResult<Output> | Promise<SchemaResult<Output>>;
    readonly types?: { readonly input: Input; readonly output: Output } | undefined;
  };
};

export type SchemaResult<Output> =
  | { readonly value: Output; readonly issues?: undefined }
  | { readonly issues: readonly SchemaIssue[] };

export type SchemaIssue = {
  readonly message: string;
  readonly path?: readonly (PropertyKey | { readonly key: PropertyKey })[] | undefined;
};

/** The type of a value after schema validation. */
type SchemaOutput<S extends StandardSchema> = NonNullable<S["~standard"]["types"]>["output"];

const schemasByCommand = new WeakMap<object, StandardSchema>();

/**
 * Adds input validation to a command. The leader validates the input against the schema and passes
 * the schema's output, including any defaults, to the command. The schema must be synchronous. You
 * can also use this on a query, in which case the node that runs the query does the validation.
 *
 * If the input is invalid, the caller gets `QUORATE_INPUT_INVALID` with `details.issues`.
 *
 * The returned function's `schema` parameter is never passed. It only exists to carry the caller's
 * input type, which differs from the command's input type when the schema has defaults.
 *
 * @example
 * const order = v.object({ item: v.string(), count: v.optional(v.number(), 1) });
 * const commands = { reserve: checked(order, ({ stock }, { item, count }) => …) };
 */
export function checked<T, Result extends Returnable, S extends StandardSchema>(
  inputSchema: S,
  command: (tables: T, input: SchemaOutput<S>, context: Context) => Result,
): (tables: T, input: SchemaOutput<S>, context: Context, schema?: S) => Result {
  // Don't require the schema itself to be an object, because some libraries use functions as
  // schemas.
  const standard = inputSchema?.["~standard"];
  checkArgument(schema.port("a Standard Schema", "validate"), 'inputSchema["~standard"]', standard);
  checkArgument(schema.callback, "command", command);
  // Wrap the command in a new function, so that the same command can be used with several schemas.
  const run = (tables: T, input: SchemaOutput<S>, context: Context) =>
    command(tables, input, context);
  schemasByCommand.set(run, inputSchema);
  return run;
}

/** Returns the schema that `checked` attached to a command, or undefined if there isn't one. */
export function schemaOf(command: object): StandardSchema | undefined {
  return schemasByCommand.get(command);
}
