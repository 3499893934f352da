// Generates the reference for a node's config keys from the schema that validates them.
import { type ConfigKey, configKeys, flagOf, variablesOf } from "@quorate/cli/reference";
import { type Schema, schemaTerm } from "./json-schema.ts";
import { codeList, factsOf, type Term } from "./terms.ts";

/** The flags that correspond to config keys, formatted as they appear in `--help`. */
export const keyFlags: ReadonlySet<string> = new Set(configKeys.map((key) => flagOf(key).flags));

export function keysBySection(): [section: string, keys: Term[]][] {
  const sections = Map.groupBy(configKeys, ({ path: [section = "", ...rest] }) =>
    rest.length === 0 ? "Top-level keys" : `The ${section} section`,
  );
  return Array.from(sections, ([section, keys]) => [section, keys.map(keyTerm)]);
}

function keyTerm(key: ConfigKey): Term {
  // JSON Schema also allows a schema to be a boolean, but this cast is safe because Valibot doesn't
  // generate those.
  const term = schemaTerm(key.name, key.schema as Schema);
  const names = factsOf({
    Flag: codeList([flagOf(key).flags]),
    "Environment variable": codeList(variablesOf(key)),
  });
  return { ...term, id: key.name, facts: [...(term.facts ?? []), ...names] };
}
