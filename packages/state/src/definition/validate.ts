// Runs a Standard Schema on untrusted input. Schema libraries normally describe every problem they
// find, which can block the thread for a second if a large array has one in each item. The standard
// has no way to stop early, so for large inputs we use Valibot's and Zod's own settings.

import type { SchemaIssue, SchemaResult, StandardSchema } from "./checked.ts";

type ValibotSchema = {
  "~run"(dataset: { value: unknown }, config: object): SchemaResult<unknown>;
};

type ZodSchema = {
  safeParse(
    value: unknown,
    context: object,
  ): { readonly data?: unknown; readonly error?: { readonly issues: readonly SchemaIssue[] } };
};

/** An input with up to this many nested values is cheap to validate in full. */
const MAX_SMALL_VALUES = 100;
/** Valibot reads `abortEarly` a few times for each problem, so this allows a few dozen of them. */
const ABORT_AFTER_READS = 100;

/** Like the schema's own `validate`, but may only report the first few problems. */
export function validateInput(
  schema: StandardSchema,
  value: unknown,
): SchemaResult<unknown> | Promise<SchemaResult<unknown>> {
  const standard = schema["~standard"];
  if (roomAfter(value, MAX_SMALL_VALUES) >= 0) return standard.validate(value);
  if (isValibot(schema)) return schema["~run"]({ value }, abortingSoon());
  if (!isZod(schema)) return standard.validate(value);
  const { data, error } = schema.safeParse(value, { abortEarly: true });
  return error === undefined ? { value: data } : { issues: error.issues };
}

/** Subtracts the number of nested values from `room`, and stops as soon as it's negative. */
function roomAfter(value: unknown, room: number): number {
  if (typeof value !== "object" || value === null) return room;
  if (value instanceof Uint8Array) return room - value.length;
  let left = room - (Array.isArray(value) ? value : Object.keys(value)).length;
  if (left < 0) return left;
  for (const part of Object.values(value)) {
    left = roomAfter(part, left);
    if (left < 0) break;
  }
  return left;
}

/** Returns a Valibot configuration that turns on `abortEarly` after the first few problems. */
function abortingSoon(): object {
  let reads = 0;
  return {
    get abortEarly(): boolean {
      reads += 1;
      return reads > ABORT_AFTER_READS;
    },
  };
}

function isValibot(schema: StandardSchema): schema is StandardSchema & ValibotSchema {
  return schema["~standard"].vendor === "valibot" && "~run" in schema;
}

function isZod(schema: StandardSchema): schema is StandardSchema & ZodSchema {
  return schema["~standard"].vendor === "zod" && "safeParse" in schema;
}
