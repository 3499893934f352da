// Each option is declared once, as a row in a table. The row says how to validate the option and,
// if the CLI exposes it, has everything needed to generate its config key, flag, environment
// variable, help text and JSON Schema.

import { check, object, type Schema } from "../adapter-kit/schema.ts";
import { describeKey } from "../adapter-kit/describe-value.ts";
import { invalidOption } from "../adapter-kit/invalid-option.ts";

export type OptionTable<Name extends string = string> = Readonly<Record<Name, OptionRow>>;

export type OptionRow = {
  /** Validates the option's value. It can throw its own error instead of returning a mismatch. */
  readonly check: Schema;
  /** True if the option must be set. Defaults to false. */
  readonly isRequired?: boolean;
  /**
   * True if the option is only for Quorate's own packages, which keeps it from being suggested in
   * hints.
   */
  readonly isInternal?: boolean;
  /** The hint to show when the value is invalid. */
  readonly hint?: string;
  /** Any options nested inside this one. */
  readonly group?: OptionTable;
  /** The option's help text. The CLI creates a config key for every row that has a description. */
  readonly description?: string;
  /**
   * The default value to show in the help text. The code that reads the option is responsible for
   * applying it.
   */
  readonly default?: unknown;
  /**
   * The JSON Schema for the value. Its `type` determines how flags and environment variables are
   * parsed.
   */
  readonly json?: { readonly type?: unknown; readonly [keyword: string]: unknown };
  /**
   * The placeholder for the flag's argument. Boolean options without one become simple switches.
   */
  readonly argument?: string;
  /** Set if `start` and `openDatabase` fall back to an environment variable for this option. */
  readonly variable?: {
    /** The option's name with a `QUORATE_` prefix, following the same convention as the CLI. */
    readonly name: string;
    /**
     * Options that conflict with the environment variable. If any of them is set, the variable is
     * ignored.
     */
    readonly unless?: readonly string[];
    /**
     * Makes an empty environment variable an error. Empty values usually mean that a deployment
     * failed to fill them in, and are normally treated as unset. Use this where falling back to the
     * default would be harmful.
     */
    readonly rejectsEmpty?: boolean;
  };
};

/**
 * Copies an options object, including inherited properties such as class getters, which would be
 * lost if it were spread later.
 *
 * Throws `QUORATE_OPTIONS_INVALID` for unknown options so that typos aren't silently ignored. For
 * example, writing `peer` instead of `peers` would make every node start its own cluster.
 */
export function copyOptions<T extends object>(caller: string, options: T, table: OptionTable): T {
  check(object({}), { name: "", value: options, hint: `pass an options object to \`${caller}\`` });
  const checkGroup = (values: object, rows: OptionTable, prefix: string): void => {
    const unknown = Object.keys(values).find((name) => !Object.hasOwn(rows, name));
    if (unknown !== undefined) {
      const offered = Object.keys(rows).filter((name) => rows[name]?.isInternal !== true);
      const option = prefix + describeKey(unknown);
      const message = `unknown option \`${option}\` passed to \`${caller}\``;
      const hint = `the valid options are ${offered.toSorted().join(", ")}`;
      throw invalidOption(message, hint, option);
    }
    for (const [name, { group }] of Object.entries(rows)) {
      const value: unknown = Reflect.get(values, name);
      if (group === undefined || typeof value !== "object" || value === null) continue;
      checkGroup(value, group, `${prefix}${name}.`);
    }
  };
  checkGroup(options, table, "");
  const names = Object.keys(table).filter((name) => name in options);
  // The cast is safe because we've just checked that every own property of `options` is in the
  // table.
  return Object.fromEntries(names.map((name) => [name, Reflect.get(options, name)])) as T;
}

/**
 * Validates each option, and throws `QUORATE_OPTIONS_INVALID` for the first invalid one. `prefix`
 * is prepended to option names in the error, and `hint` is used for rows that don't have their own.
 */
export function checkOptionValues(
  table: OptionTable,
  options: object,
  { prefix = "", hint = "fix this option's value" } = {},
): void {
  for (const [key, row] of Object.entries(table)) {
    const value: unknown = Reflect.get(options, key);
    if (value === undefined && row.isRequired !== true) continue;
    const name = prefix + key;
    check(row.check, { name, value, hint: hintForString(row, value) ?? row.hint ?? hint });
    if (row.group === undefined) continue;
    checkOptionValues(row.group, Object(value), { prefix: `${name}.`, hint });
  }
}

/**
 * Returns a more specific hint for an invalid string. These usually come from `process.env`, where
 * every value is a string and may be empty.
 */
function hintForString({ json }: OptionRow, value: unknown): string | undefined {
  if (typeof value !== "string") return undefined;
  if (value === "") {
    return (
      "provide a value; if it comes from an environment variable, " +
      "fill in the variable or unset it"
    );
  }
  if (json?.type === "boolean" && ["true", "false"].includes(value)) {
    return 'remove the quotes, or convert the string with `value === "true"`';
  }
  const isNumber = json?.type === "integer" || json?.type === "number";
  if (isNumber && !Number.isNaN(Number(value))) {
    return "remove the quotes, or convert the string with `Number(value)`";
  }
  return undefined;
}
