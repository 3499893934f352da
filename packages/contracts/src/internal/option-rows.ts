// Common row types for option tables. To define an option, spread one of these and add a
// description:
//
// `{ ...row.wholeNumber({ from: 1 }), description: "number of voting members" }`

import * as schema from "../adapter-kit/schema.ts";
import type { OptionRow, OptionTable } from "./option-table.ts";

export const flag: OptionRow = { check: schema.flag, json: { type: "boolean" } };

/** An option that takes a non-negative number of milliseconds. */
export const duration: OptionRow = {
  check: schema.duration,
  json: { type: "number", minimum: 0 },
  argument: "ms",
};

/** An option that takes a string. `argument` is the placeholder shown in the help text. */
export function text(argument: string, check: schema.Schema = schema.text): OptionRow {
  return { check, json: { type: "string" }, argument };
}

/** An option that takes an integer within the given inclusive bounds. */
export function wholeNumber(bounds: Parameters<typeof schema.wholeNumber>[0]): OptionRow {
  const { from: minimum, to: maximum = Number.MAX_SAFE_INTEGER } = bounds;
  const json = { type: "integer", minimum, maximum };
  return { check: schema.wholeNumber(bounds), json, argument: "number" };
}

/** An option that takes an object of nested options. */
export function group(options: OptionTable): OptionRow {
  return { check: schema.object({}), group: options };
}
