// Lists the config keys by converting the Valibot schema to JSON Schema, which is plain data.
// Flags, environment variables, error messages and the reference table of keys are all generated
// from this list.

import { type JsonSchema, toJsonSchema } from "@valibot/to-json-schema";
import { configSchema } from "./schema.ts";
import type { Metadata } from "./values.ts";

/** A config key that holds a value, as opposed to a section that contains other keys. */
export type ConfigKey = {
  /** The key's path segments, for example `["raft", "heartbeatMs"]`. */
  readonly path: readonly string[];
  /** The dotted name, for example `raft.heartbeatMs`. */
  readonly name: string;
  readonly schema: JsonSchema & Metadata;
};

const rootSchema = toJsonSchema(configSchema, { typeMode: "output" });

/** Every config key in schema order, except that top-level keys come first. */
export const configKeys: readonly ConfigKey[] = listKeys(rootSchema, []).toSorted(
  (a, b) => Number(a.path.length > 1) - Number(b.path.length > 1),
);

/** The config keys whose value is a file or directory. */
export const pathKeys: readonly ConfigKey[] = configKeys.filter(
  ({ schema }) => schema.argument === "file" || schema.argument === "directory",
);

/** Returns the keys allowed in the object at `path`, which may include array indexes. */
export function knownKeysAt(path: readonly unknown[]): readonly string[] {
  let schema = rootSchema;
  for (const step of path) {
    const child = schema.properties?.[String(step)] ?? schema.items ?? schema.additionalProperties;
    schema = objectOrSelf(child as JsonSchema); // never a tuple or boolean schema here
  }
  return Object.keys(schema.properties ?? {});
}

/** Returns the object variant of a union schema, or the schema itself if there isn't one. */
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
