// The kinds of options: the values that each kind accepts in a file and as a flag, and the errors for all others.

import { InvalidArgumentError } from "commander";

/** The names of clusters and nodes. */
export const namePattern: RegExp = /^[A-Za-z0-9][A-Za-z0-9._-]{0,63}$/;
export const nameHint =
  "Use 1 to 64 letters, digits, '.', '_' or '-', beginning with a letter or digit.";

/** The values of an option. */
export type Kind<Value = unknown> = {
  /** Completes "must be" in the error for a value of another type. */
  readonly expected: string;
  /** The same type and bounds as JSON Schema. */
  readonly schema: Readonly<Record<string, unknown>>;
  accepts(value: unknown): value is Value;
  /** The argument of the flag, for its help. A flag without argument means `true`. */
  readonly argument?: string;
  /** Parses the argument. Default: the value is the argument itself. Throws `InvalidArgumentError`. */
  readonly parse?: (text: string, previous: unknown) => unknown;
  /** Returns why a value of the right type is refused, or undefined. */
  fault?(value: Value): string | undefined;
  /** The remedy for a fault. Default: to remove the option. */
  readonly hint?: string;
};

/** An option: its kind, its line in the help text, and its default. */
export type Option<Value = unknown> = Kind<Value> & {
  readonly help: string;
  readonly isRequired: boolean;
  readonly default?: Value;
};

/** Options by key, nested as in the configuration file. */
export type Options = { readonly [key: string]: Option | Options };

type ValueOf<Node> = Node extends Option<infer Value> ? Value : ValuesOf<Node>;

/** The type of an object in the configuration file that has these options. */
export type ValuesOf<Table> = {
  readonly [Key in keyof Table as Table[Key] extends { isRequired: true } ? Key : never]: ValueOf<
    Table[Key]
  >;
} & {
  readonly [Key in keyof Table as Table[Key] extends { isRequired: true } ? never : Key]?: ValueOf<
    Table[Key]
  >;
};

export function required<Value>(
  kind: Kind<Value>,
  help: string,
): Option<Value> & { readonly isRequired: true } {
  return { ...kind, help, isRequired: true };
}

export function optional<Value>(
  kind: Kind<Value>,
  help: string,
): Option<Value> & { readonly isRequired: false } {
  return { ...kind, help, isRequired: false };
}

type WithDefault<Value> = Option<Value> & { readonly isRequired: false; readonly default: Value };

export function withDefault<Value>(
  value: NoInfer<Value>,
  kind: Kind<Value>,
  help: string,
): WithDefault<Value> {
  return { ...kind, help, isRequired: false, default: value };
}

/** Whole numbers from 1 by key, each with its help text and the default of the component that it limits. */
export function limits<Key extends string>(
  helps: Readonly<Record<Key, string>>,
  defaults: Readonly<Record<Key, number>>,
): { readonly [Name in Key]: WithDefault<number> } {
  // Object.keys and Object.fromEntries forget the keys.
  const keys = Object.keys(helps) as Key[];
  const entries = keys.map((key) => [key, withDefault(defaults[key], whole(1), helps[key])]);
  return Object.fromEntries(entries) as Record<Key, WithDefault<number>>;
}

type Defaults<Table> = {
  readonly [Key in keyof Table as Table[Key] extends { readonly default: unknown }
    ? Key
    : never]: ValueOf<Table[Key]>;
};

/** The defaults of the options in one object of the table. */
export function defaultsOf<Table extends Options>(table: Table): Defaults<Table> {
  const entries = Object.entries(table).flatMap(([key, node]) =>
    "default" in node ? [[key, node.default]] : [],
  );
  return Object.fromEntries(entries) as Defaults<Table>; // Object.fromEntries forgets the keys
}

export function isOption(node: Option | Options): node is Option {
  return typeof node["help"] === "string";
}

/** Returns the JSON Schema of an option, or of an object with options. */
export function schemaOf(node: Option | Options): Kind["schema"] {
  if (isOption(node)) return { description: node.help, ...node.schema, default: node.default };
  return {
    type: "object",
    properties: Object.fromEntries(
      Object.entries(node).map(([key, child]) => [key, schemaOf(child)]),
    ),
    required: Object.keys(node).filter((key) => node[key]?.isRequired === true),
    additionalProperties: false,
  };
}

export function text(argument: string): Kind<string> {
  return { expected: "a string", schema: { type: "string" }, accepts: isString, argument };
}

export function texts(argument: string): Kind<readonly string[]> {
  return {
    expected: "an array of strings",
    schema: { type: "array", items: { type: "string" } },
    accepts: (value) => Array.isArray(value) && value.every(isString),
    argument: `${argument},${argument}`,
    parse: (list) => list.split(","),
  };
}

export function choice<const Name extends string>(...names: readonly Name[]): Kind<Name> {
  return {
    expected: "a string",
    schema: { type: "string", enum: names },
    // Other names are a fault, so that they are reported together with other mistakes.
    accepts: (value): value is Name => isString(value),
    argument: names.join("|"),
    fault: (name) => (names.includes(name) ? undefined : `"${name}" is unknown`),
    hint: `Available: ${names.map((name) => `"${name}"`).join(", ")}.`,
  };
}

/** True if the flag is given. */
export const enabled: Kind<boolean> = {
  expected: "true or false",
  schema: { type: "boolean" },
  accepts: (value) => typeof value === "boolean",
};

export const boolean: Kind<boolean> = {
  ...enabled,
  argument: "true|false",
  parse: (value) => {
    if (value === "true" || value === "false") return value === "true";
    throw new InvalidArgumentError("It must be true or false.");
  },
};

const number: Omit<Kind<number>, "schema"> = {
  expected: "a number",
  accepts: isNumber,
  argument: "number",
  parse: parseNumber,
};

export function whole(from: number, to: number = Number.MAX_SAFE_INTEGER): Kind<number> {
  return {
    ...number,
    schema: { type: "integer", minimum: from, maximum: to },
    fault: (value) => {
      if (!Number.isInteger(value) || value < from)
        return `must be a whole number from ${from}, found ${value}`;
      return value > to ? `must be at most ${to}, found ${value}` : undefined;
    },
  };
}

const duration = whole(1, 3_600_000);

export const milliseconds: Kind<number> = { ...duration, argument: "ms" };

/** Two durations in milliseconds. */
export const range: Kind<readonly [number, number]> = {
  expected: "two numbers, [minimum, maximum]",
  schema: { type: "array", items: duration.schema, minItems: 2, maxItems: 2 },
  accepts: (value): value is readonly [number, number] =>
    Array.isArray(value) && value.length === 2 && value.every(isNumber),
  argument: "min,max",
  parse: (value) => value.split(",").map(parseNumber),
  fault: ([min, max]) =>
    [min, max].some((value) => duration.fault?.(value) !== undefined) || min >= max
      ? `must be [minimum, maximum] with minimum < maximum, found [${min}, ${max}]`
      : undefined,
  hint: "Use whole milliseconds, for example [150, 300].",
};

/** A part of a whole: 0 to below 1. */
export const share: Kind<number> = {
  ...number,
  argument: "share",
  schema: { type: "number", minimum: 0, exclusiveMaximum: 1 },
  fault: (value) =>
    value >= 0 && value < 1
      ? undefined
      : `must be a share of elapsed time from 0 to below 1, found ${value}`,
};

export function isObject(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}

function isString(value: unknown): value is string {
  return typeof value === "string";
}

function isNumber(value: unknown): value is number {
  return typeof value === "number";
}

function parseNumber(argument: string): number {
  const value = Number(argument);
  if (argument.trim() === "" || Number.isNaN(value))
    throw new InvalidArgumentError("It must be a number.");
  return value;
}
