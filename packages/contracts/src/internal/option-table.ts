// Each option is declared in one row of a table. The row has its check, and for an option that the
// command line offers, all that its key, flag, variable, help and JSON schema need.

import { check, object, type Schema } from "../adapter-kit/schema.ts";
import { QuorateError } from "../errors.ts";

export type OptionTable<Name extends string = string> = Readonly<Record<Name, OptionRow>>;

export type OptionRow = {
  /** Checks a value. It may throw an error of its own, for example to avoid quoting a secret. */
  readonly check: Schema;
  /** Default false: the value may be undefined. */
  readonly isRequired?: boolean;
  /** True if only Quorate's own packages set it, so that no hint offers it. */
  readonly isInternal?: boolean;
  /** The remedy for a wrong value. */
  readonly hint?: string;
  /** The options within this option. */
  readonly group?: OptionTable;
  /** The line in the help. The command line derives a key from each row with a description. */
  readonly description?: string;
  /** The default that the help shows. The code that uses the option applies it. */
  readonly default?: unknown;
  /** The JSON Schema of the value. Its `type` decides how a flag or a variable is parsed. */
  readonly json?: { readonly type?: unknown; readonly [keyword: string]: unknown };
  /** The name of the flag's argument. A boolean without it is a plain switch. */
  readonly argument?: string;
  /** Set if `start` and `openDatabase` take the default of this option from the environment. */
  readonly variable?: {
    /** `QUORATE_` and the name of the option, as the command line derives it for every key. */
    readonly name: string;
    /** The variable is ignored if one of these options is set, because it would contradict it. */
    readonly unless?: readonly string[];
    /**
     * An empty variable usually means that a deploy has failed to fill it. It counts as absent,
     * unless this is set because the default would do harm.
     */
    readonly rejectsEmpty?: boolean;
  };
};

/**
 * Returns a copy with the inherited options too, such as a class's getters, which a later spread
 * would drop. Throws `QUORATE_OPTIONS_INVALID` for an unknown name. A misspelled option would be
 * ignored: `peer` for `peers` would start one cluster for each node.
 */
export function copyOptions<T extends object>(caller: string, options: T, table: OptionTable): T {
  check(object({}), { name: "", value: options, hint: `pass an object to ${caller}` });
  const checkGroup = (values: object, rows: OptionTable, prefix: string): void => {
    const unknown = Object.keys(values).find((name) => !Object.hasOwn(rows, name));
    if (unknown !== undefined) {
      const offered = Object.keys(rows).filter((name) => rows[name]?.isInternal !== true);
      throw new QuorateError({
        code: "QUORATE_OPTIONS_INVALID",
        message: `${caller} has no option ${prefix}${unknown}`,
        hint: `use one of ${offered.toSorted().join(", ")}`,
        details: { option: prefix + unknown },
      });
    }
    for (const [name, { group }] of Object.entries(rows)) {
      const value: unknown = Reflect.get(values, name);
      if (group === undefined || typeof value !== "object" || value === null) continue;
      checkGroup(value, group, `${prefix}${name}.`);
    }
  };
  checkGroup(options, table, "");
  const names = Object.keys(table).filter((name) => name in options);
  // Every own name of `options` is in the table.
  return Object.fromEntries(names.map((name) => [name, Reflect.get(options, name)])) as T;
}

/**
 * Throws `QUORATE_OPTIONS_INVALID` for the first wrong value. `prefix` precedes the names in the
 * error, and `hint` is the remedy for rows without their own.
 */
export function checkOptionValues(
  table: OptionTable,
  options: object,
  { prefix = "", hint = "correct this option" } = {},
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

/** A wrong string usually comes from `process.env`, whose values are strings and may be empty. */
function hintForString({ json }: OptionRow, value: unknown): string | undefined {
  if (typeof value !== "string") return undefined;
  if (value === "") {
    return "give it a value; if an environment variable sets it, fill or unset that";
  }
  if (json?.type === "boolean" && ["true", "false"].includes(value)) {
    return 'remove the quotes, or compare the string: value === "true"';
  }
  const isNumber = json?.type === "integer" || json?.type === "number";
  if (isNumber && !Number.isNaN(Number(value))) {
    return "remove the quotes, or convert the string: Number(value)";
  }
  return undefined;
}
