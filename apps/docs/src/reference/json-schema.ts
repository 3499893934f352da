// Converts a JSON Schema to reference entries. Used for config keys and for HTTP bodies.
import { codeList, factsOf, type Term, unitOf } from "./terms.ts";

/** The subset of JSON Schema that the reference displays. */
export interface Schema {
  readonly type?: string;
  readonly description?: string | undefined;
  readonly const?: unknown;
  readonly enum?: readonly unknown[];
  readonly default?: unknown;
  readonly minimum?: number;
  readonly maximum?: number;
  readonly oneOf?: readonly Schema[];
  readonly anyOf?: readonly Schema[];
  /** An array of schemas describes a tuple. */
  readonly items?: Schema | Schema[];
  readonly properties?: Readonly<Record<string, Schema>>;
  readonly additionalProperties?: Schema | boolean;
  readonly required?: readonly string[];
}

export function schemaTerm(name: string, schema: Schema): Term {
  const facts = factsOf({
    Default: schema.default === undefined ? undefined : codeList([JSON.stringify(schema.default)]),
    Unit: unitOf(name),
    Minimum: boundOf(schema.minimum),
    Maximum: boundOf(schema.maximum),
  });
  const { description } = schema;
  return { name, type: typeOf(schema), description, facts, children: fieldsOf(schema) };
}

/** Returns an object schema's fields, looking inside arrays, records and unions to find them. */
export function fieldsOf(schema: Schema): Term[] {
  const { properties, required = [], items, additionalProperties: values } = schema;
  if (properties !== undefined) {
    return Object.entries(properties).map(([name, field]) => ({
      ...schemaTerm(name, field),
      name: required.includes(name) ? name : `${name}?`,
    }));
  }
  if (items !== undefined) return [items].flat().flatMap(fieldsOf);
  if (typeof values === "object") return fieldsOf(values);
  const forms = (schema.oneOf ?? schema.anyOf ?? []).map(fieldsOf).filter(({ length }) => length);
  if (forms.length === 1) return forms.flat();
  return forms.map((children, index) => ({ name: index === 0 ? "either" : "or", children }));
}

function typeOf(schema: Schema): string {
  const { items, additionalProperties: values } = schema;
  if (schema.const !== undefined) return JSON.stringify(schema.const);
  if (schema.enum !== undefined) return schema.enum.map((each) => JSON.stringify(each)).join(" | ");
  const alternatives = schema.oneOf ?? schema.anyOf;
  if (alternatives !== undefined) return [...new Set(alternatives.map(typeOf))].join(" | ");
  if (Array.isArray(items)) return `[${items.map(typeOf).join(", ")}]`;
  if (items !== undefined) return `Array<${typeOf(items)}>`;
  if (typeof values === "object") return `Record<string, ${typeOf(values)}>`;
  return schema.type ?? "any JSON";
}

/** Formats a minimum or maximum, omitting it if it's just the safe integer limit. */
function boundOf(bound: number | undefined): string | undefined {
  const isShown = bound !== undefined && Math.abs(bound) < Number.MAX_SAFE_INTEGER;
  return isShown ? String(bound) : undefined;
}
