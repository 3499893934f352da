// Building blocks for the valibot schemas of query parameters, headers and body fields.

import { check, checkArgument, schema } from "@quorate/contracts/adapter-kit";
import { QuorateError } from "@quorate/contracts";
import * as v from "valibot";

/** Returns the schema of an optional field with a description for the OpenAPI document. */
export function optional<Input, Output>(
  field: v.GenericSchema<Input, Output>,
  description: string,
): v.GenericSchema<Input | undefined, Output | undefined> {
  checkArgument(schema.object({ "~standard": schema.anyObject }), "field", field);
  checkArgument(schema.string, "description", description);
  return v.optional(v.pipe(field, v.description(description)));
}

/** Returns the schema of a whole number in a query parameter or header. Bounds are inclusive. */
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

/** The schema of `true` or `false` in a query parameter or header. */
export const flag: v.GenericSchema<string, boolean> = v.pipe(
  v.picklist(["true", "false"], "must be true or false"),
  v.transform((text) => text === "true"),
  v.boolean(),
);

/** Throws `QUORATE_ARGUMENT_INVALID` unless `fields` is an object of schemas by name. */
export function checkSchemas(fields: unknown): void {
  const code = "QUORATE_ARGUMENT_INVALID";
  const hint = "pass { item: v.string() }, not v.object({ item: v.string() })";
  if (isSchema(fields)) {
    const message = "fields is one schema, but must be an object of schemas by name.";
    throw new QuorateError({ code, message, hint, details: { option: "fields" } });
  }
  const schemas = schema.recordOf(schema.is("a Standard Schema", isSchema));
  check(schemas, { name: "fields", value: fields, hint, code });
}

/** The schemas of some libraries, such as ArkType, are functions. */
function isSchema(value: unknown): boolean {
  return "~standard" in Object(value);
}
