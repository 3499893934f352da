// Converts the valibot schema to JSON Schema, which is plain data, and lists the keys in it.
// Flags, variables, error messages and the table of keys are built from that list.

import { type JsonSchema, toJsonSchema } from "@valibot/to-json-schema";
import { configSchema } from "./schema.ts";
import type { Metadata } from "./values.ts";

/** A key that holds a value, as opposed to a section that holds other keys. */
export type ConfigKey = {
  /** For example `["raft", "heartbeatMs"]`. */
  readonly path: readonly string[];
  /** For example `raft.heartbeatMs`. */
  readonly name: string;
  readonly schema: JsonSchema & Metadata;
};

const rootSchema = toJsonSchema(configSchema, { typeMode: "output" });

/** All keys in the order of the schema, but those without a section first. */
export const configKeys: readonly ConfigKey[] = listKeys(rootSchema, []).toSorted(
  (a, b) => Number(a.path.length > 1) - Number(b.path.length > 1),
);

/** Returns the keys that the object at a path may have. The path may lead through lists. */
export function knownKeysAt(path: readonly unknown[]): readonly string[] {
  let schema = rootSchema;
  for (const step of path) {
    const child = schema.properties?.[String(step)] ?? schema.items ?? schema.additionalProperties;
    schema = objectOrSelf(child as JsonSchema); // a path to an object passes no tuple or boolean
  }
  return Object.keys(schema.properties ?? {});
}

/** Returns the alternative of a union that is an object, or else the schema itself. */
function objectOrSelf(schema: JsonSchema): JsonSchema {
  const alternatives = schema.anyOf?.filter((each) => typeof each === "object") ?? [];
  return alternatives.find(({ type }) => type === "object") ?? schema;
}

function listKeys(schema: JsonSchema, path: readonly string[]): readonly ConfigKey[] {
  if (schema.properties === undefined) {
    return [{ path, name: path.join("."), schema }];
  }
  return Object.entries(schema.properties).flatMap(([key, child]) =>
    typeof child === "object" ? listKeys(child, [...path, key]) : [],
  );
}
