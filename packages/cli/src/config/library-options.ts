// The keys that are options of the libraries. Their rows decide what is valid, so that a mistake
// gets the same error as in code. This file turns the rows into keys, and runs their checks.

import { checkOptionValues, type OptionRow, type OptionTable } from "@quorate/contracts/internal";
import * as v from "valibot";
import { isObject } from "./json.ts";
import type { Problems } from "./problems.ts";
import { section } from "./values.ts";

/** Returns the rows that the command line offers: those with a description, and their groups. */
export function offeredRows(table: OptionTable): OptionTable {
  const rows = Object.entries(table).flatMap(([name, row]): [string, OptionRow][] => {
    if (row.group === undefined) return row.description === undefined ? [] : [[name, row]];
    const group = offeredRows(row.group);
    return Object.keys(group).length === 0 ? [] : [[name, { ...row, group }]];
  });
  return Object.fromEntries(rows);
}

/** Returns the entries for the schema. They accept any value, and apply no default. */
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

/** Reports every wrong value of an offered row. `prefix` precedes its name, as `http.` does. */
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
