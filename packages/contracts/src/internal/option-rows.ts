// The common kinds of row in a table of options. A row spreads its kind, and adds its description:
// `{ ...row.wholeNumber({ from: 1 }), description: "number of members that vote" }`.

import * as schema from "../adapter-kit/schema.ts";
import type { OptionRow, OptionTable } from "./option-table.ts";

export const flag: OptionRow = { check: schema.flag, json: { type: "boolean" } };

/** A number of milliseconds, 0 or more. */
export const duration: OptionRow = {
  check: schema.duration,
  json: { type: "number", minimum: 0 },
  argument: "ms",
};

/** A string. `argument` names it in the help. */
export function text(argument: string, check: schema.Schema = schema.text): OptionRow {
  return { check, json: { type: "string" }, argument };
}

/** A whole number within bounds, both inclusive. */
export function wholeNumber(bounds: Parameters<typeof schema.wholeNumber>[0]): OptionRow {
  const { from: minimum, to: maximum = Number.MAX_SAFE_INTEGER } = bounds;
  const json = { type: "integer", minimum, maximum };
  return { check: schema.wholeNumber(bounds), json, argument: "number" };
}

/** An object of further options. */
export function group(options: OptionTable): OptionRow {
  return { check: schema.object({}), group: options };
}
