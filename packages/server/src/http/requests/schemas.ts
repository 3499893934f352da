// Building blocks for Valibot schemas that validate query parameters, headers and body fields.

import { check, checkArgument, schema } from "@quorate/contracts/adapter-kit";
import { QuorateError } from "@quorate/contracts";
import * as v from "valibot";

/** Makes a field optional and attaches a description for the OpenAPI document. */
export function optional<Input, Output>(
  field: v.GenericSchema<Input, Output>,
  description: string,
): v.GenericSchema<Input | undefined, Output | undefined> {
  checkArgument(schema.object({ "~standard": schema.anyObject }), "field", field);
  checkArgument(schema.string, "description", description);
  return v.optional(v.pipe(field, v.description(description)));
}

/**
 * Returns a schema for a whole number in a query parameter or header. Both bounds are inclusive.
 */
export function decimal(
  from: number,
  to: number = Number.MAX_SAFE_INTEGER,
): v.GenericSchema<string, number> {
  checkArgument(schema.number, "from", from);
  checkArgument(schema.number, "to", to);
  const rule = `must be a whole number from ${from} to ${to}`;
  const bounded = v.pipe(v.number(), v.integer(rule), v.minValue(from, rule), v.maxValue(to, rule));
  return v.pipe(v.string(), v.digits(rule), v.transform(Number), bounded);
}

/** A schema for a query parameter or header that's either `true` or `false`. */
export const flag: v.GenericSchema<string, boolean> = v.pipe(
  v.picklist(["true", "false"], "must be true or false"),
  v.transform((text) => text === "true"),
  v.boolean(),
);

/** Throws `QUORATE_ARGUMENT_INVALID` unless `fields` is an object that maps names to schemas. */
export function checkSchemas(fields: unknown): void {
  const code = "QUORATE_ARGUMENT_INVALID";
  const hint = "pass `{ item: v.string() }` instead of `v.object({ item: v.string() })`";
  if (isSchema(fields)) {
    const message =
      "`fields` must be an object that maps names to schemas, but got a single schema.";
    throw new QuorateError({ code, message, hint, details: { option: "fields" } });
  }
  const schemas = schema.recordOf(schema.is("a Standard Schema", isSchema));
  check(schemas, { name: "fields", value: fields, hint, code });
}

/**
 * This has to accept functions as well as objects, because that's how libraries such as ArkType
 * represent schemas.
 */
function isSchema(value: unknown): boolean {
  return "~standard" in Object(value);
}
