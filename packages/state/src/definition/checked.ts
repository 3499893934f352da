// `checked`, which attaches a schema to a command. Any library that implements Standard Schema can
// provide the schema. The leader applies it in `engine/input.ts`.

import { checkArgument, schema } from "@quorate/contracts/adapter-kit";
import type { Returnable, Context } from "./definition.ts";

/** A schema as Standard Schema version 1 describes it: https://standardschema.dev */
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

/** The type of a value that has passed the schema. */
type SchemaOutput<S extends StandardSchema> = NonNullable<S["~standard"]["types"]>["output"];

const schemasByCommand = new WeakMap<object, StandardSchema>();

/**
 * Returns the command with a schema for its input. The leader checks the input, and the command
 * gets the output of the schema, including its defaults. The schema must be synchronous.
 * A query can be checked too: the node that runs it applies the schema.
 *
 * If the input is invalid, the caller gets `QUORATE_INPUT_INVALID` with `details.issues`.
 *
 * The parameter `schema` of the returned function is never passed. It only carries the type of the
 * caller's input, which differs from the type of the command's input if the schema has defaults.
 *
 * @example
 * const order = v.object({ item: v.string(), count: v.optional(v.number(), 1) });
 * const commands = { reserve: checked(order, ({ stock }, { item, count }) => …) };
 */
export function checked<T, Result extends Returnable, S extends StandardSchema>(
  inputSchema: S,
  command: (tables: T, input: SchemaOutput<S>, context: Context) => Result,
): (tables: T, input: SchemaOutput<S>, context: Context, schema?: S) => Result {
  // The schema itself is not checked to be an object, because in some libraries it is a function.
  const standard = inputSchema?.["~standard"];
  checkArgument(schema.port("a Standard Schema", "validate"), 'inputSchema["~standard"]', standard);
  checkArgument(schema.callback, "command", command);
  // A new function, because the same command may be used with several schemas.
  const run = (tables: T, input: SchemaOutput<S>, context: Context) =>
    command(tables, input, context);
  schemasByCommand.set(run, inputSchema);
  return run;
}

/** Returns the schema of a command that `checked` has returned, and otherwise undefined. */
export function schemaOf(command: object): StandardSchema | undefined {
  return schemasByCommand.get(command);
}
