// Helpers for declaring the limits on both ports. Each limit is a row in an option table: an
// integer with a default value and a line of help text.

import type { schema } from "@quorate/contracts/adapter-kit";
import { type OptionRow, type OptionTable, row } from "@quorate/contracts/internal";

export function limit(
  byDefault: number,
  description: string,
  bounds: Parameters<typeof schema.wholeNumber>[0] = { from: 1 },
): OptionRow {
  return { ...row.wholeNumber(bounds), default: byDefault, description };
}

export function defaultsOf<Name extends string>(limits: OptionTable<Name>): Record<Name, number> {
  const defaults = Object.entries<OptionRow>(limits).map(([name, each]) => [name, each.default]);
  return Object.fromEntries(defaults);
}
