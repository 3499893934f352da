// Catches typos in the environment variables that a node can't safely do without. If we ignored
// them, the node would run alone, start with an empty data directory or make no backups.

import { invalidOption } from "@quorate/contracts/adapter-kit";
import { type OwnOptions, startOptions } from "./options.ts";

const GUARDED_OPTIONS = ["peers", "data", "archive"] as const;

/**
 * Throws `QUORATE_OPTIONS_INVALID` if one of these options is still unset after reading the
 * environment, and one of the `variables` looks like a typo for its variable.
 */
export function rejectMisspelledVariables(options: OwnOptions, variables: readonly string[]): void {
  const given: Readonly<Record<string, unknown>> = options;
  for (const option of GUARDED_OPTIONS) {
    const { variable } = startOptions[option];
    if (variable === undefined) continue;
    const { name, unless = [] } = variable;
    if ([option, ...unless].some((each) => given[each] !== undefined)) continue;
    const typo = variables.find((each) => each !== name && isNearMiss(each.toUpperCase(), name));
    if (typo === undefined) continue;
    throw invalidOption(
      `unknown environment variable ${typo} looks like ${name}, which isn't set`,
      `if that's a typo, rename it to ${name}. Otherwise, unset it`,
      option,
    );
  }
}

/**
 * Allows for one missing, extra or wrong letter, or two swapped ones. Allowing any more would match
 * an application's own variables, such as `QUORATE_PATH`.
 */
function isNearMiss(given: string, name: string): boolean {
  const at = name.split("").findIndex((letter, index) => letter !== given[index]);
  if (at === -1) return given.length <= name.length + 1;
  const [rest, wanted] = [given.slice(at), name.slice(at)];
  const swapped = wanted.charAt(1) + wanted.charAt(0) + wanted.slice(2);
  const isMissing = rest === wanted.slice(1);
  const isExtra = rest.slice(1) === wanted;
  const isWrong = rest.slice(1) === wanted.slice(1);
  return isMissing || isExtra || isWrong || rest === swapped;
}
