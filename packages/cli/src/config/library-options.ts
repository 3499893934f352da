// Turns the libraries' option tables into config keys and validates their values. Reusing the
// libraries' own checks means that a mistake produces the same error in a config file as it does in
// code.

import { checkOptionValues, type OptionRow, type OptionTable } from "@quorate/contracts/internal";
import * as v from "valibot";
import { isObject } from "./json.ts";
import type { Problems } from "./problems.ts";
import { section } from "./values.ts";

/**
 * Returns the options that the CLI exposes, which are those with a description, along with the
 * groups that contain them.
 */
export function offeredRows(table: OptionTable): OptionTable {
  const rows = Object.entries(table).flatMap(([name, row]): [string, OptionRow][] => {
    if (row.group === undefined) return row.description === undefined ? [] : [[name, row]];
    const group = offeredRows(row.group);
    return Object.keys(group).length === 0 ? [] : [[name, { ...row, group }]];
  });
  return Object.fromEntries(rows);
}

/**
 * Returns schema entries for the exposed options. The entries accept any value and don't apply
 * defaults.
 */
export function entriesOf(table: OptionTable): v.ObjectEntries {
  const entries = Object.entries(offeredRows(table)).map(([name, row]) => {
    const { group, json, description, argument, default: byDefault } = row;
    if (group !== undefined) return [name, v.optional(section(entriesOf(group)))];
    const value = v.pipe(v.unknown(), v.metadata({ ...json }));
    const help = v.metadata({ description, argument, default: byDefault });
    return [name, v.optional(v.pipe(value, help))];
  });
  return Object.fromEntries(entries);
}

/**
 * Reports every invalid value among the exposed options. `prefix`, such as `http.`, is prepended to
 * option names in errors.
 */
export function checkValues(
  table: OptionTable,
  { values, prefix }: { readonly values: unknown; readonly prefix: string },
  problems: Problems,
): void {
  if (!isObject(values)) return;
  for (const [name, row] of Object.entries(offeredRows(table))) {
    if (row.group === undefined) {
      problems.collect(() => checkOptionValues({ [name]: row }, values, { prefix }));
    } else {
      checkValues(row.group, { values: values[name], prefix: `${prefix}${name}.` }, problems);
    }
  }
}
