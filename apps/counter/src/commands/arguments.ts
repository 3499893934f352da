// Checks and parses the arguments that the commands for counters and registers share.

import { type CommandContext, UsageError } from "@quorate/cli";
import type { JsonValue } from "@quorate/server/http";
import { describeInexact, findInexactInteger } from "@quorate/server/internal";
import { InvalidArgumentError } from "commander";
import type { ServiceState } from "../state/service-state.ts";

// The commands accept the same names as HTTP, so that every key can also be read with a URL.
export { checkName } from "@quorate/server/internal";

export type Context = CommandContext<ServiceState>;

/**
 * Returns the value of a JSON text. Any other text, and any text with `--string`, is a string.
 * Throws `UsageError` for an integer that a double cannot represent exactly.
 */
export function parseValue(text: string, flags: { readonly string?: true }): JsonValue {
  if (flags.string) return text;
  let value: JsonValue;
  try {
    value = JSON.parse(text);
  } catch {
    return text;
  }
  const inexact = findInexactInteger(text);
  if (inexact === undefined) return value;
  throw new UsageError(describeInexact(inexact), "--string takes the whole value as a string.");
}

export function parseInteger(text: string): number {
  const value = Number(text);
  if (text.trim() !== "" && Number.isSafeInteger(value)) return value;
  throw new InvalidArgumentError("It must be an integer within ±(2^53−1).");
}
