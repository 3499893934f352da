// Refuses an option that's repeated but only takes one value. Commander would keep the last one, so
// `--role read --prefix a/ --role write --prefix b/` would allow writes under both prefixes.

import { isDeepStrictEqual } from "node:util";
import type { Command, Option } from "commander";
import { UsageError } from "./cli.ts";

/**
 * Applies to `command` and all its subcommands. An option can only be repeated if each use adds to
 * a collection. We check the parsed values, because an option doesn't declare whether its parser
 * keeps the earlier ones.
 */
export function refuseRepeatedOptions(command: Command): void {
  for (const option of command.options) {
    if (option.required || option.optional) watchOption(command, option);
  }
  for (const subcommand of command.commands) refuseRepeatedOptions(subcommand);
}

function watchOption(command: Command, option: Option): void {
  let earlier: readonly unknown[] | undefined;
  // Commander added its own listener first, so it has already stored the new value.
  command.on(`option:${option.name()}`, () => {
    const items = itemsOf(command.getOptionValue(option.attributeName()));
    if (earlier !== undefined && !hasGrown(earlier, items)) {
      throw new UsageError(
        `\`${option.long ?? option.short}\` can only be given once`,
        "Remove all but one of them. If the option takes a list, separate its values with commas.",
      );
    }
    earlier = items;
  });
}

/** Copies a collection's items, since a parser may modify it. Any other value doesn't have items. */
function itemsOf(value: unknown): readonly unknown[] {
  if (typeof value !== "object" || value === null) return [];
  const isIterable = Array.isArray(value) || value instanceof Set || value instanceof Map;
  return isIterable ? [...value] : Object.entries(value);
}

function hasGrown(earlier: readonly unknown[], items: readonly unknown[]): boolean {
  const isKept = (old: unknown) =>
    items.includes(old) || items.some((item) => isDeepStrictEqual(item, old));
  return earlier.length > 0 && items.length > earlier.length && earlier.every(isKept);
}
