// Checks and parses the arguments that the commands for counters and registers share.

import { type CommandContext, parseJsonOrString, wholeNumber } from "@quorate/cli";
import type { JsonValue } from "@quorate/server/http";
import { InvalidArgumentError } from "commander";
import { maxTtlMs, ttlRule } from "../state/inputs.ts";
import type { ServiceState } from "../state/service-state.ts";

export type Context = CommandContext<ServiceState>;

/** Returns the value of a register: JSON, or else a string. `--string` always gives a string. */
export function parseValue(text: string, flags: { readonly string?: true }): JsonValue {
  if (flags.string) return text;
  return parseJsonOrString(text, "--string takes the whole value as a string.");
}

export const parseTtl = wholeNumber(1, { to: maxTtlMs, expected: ttlRule });

export function parseInteger(text: string): number {
  const value = Number(text);
  if (text.trim() !== "" && Number.isSafeInteger(value)) return value;
  throw new InvalidArgumentError("It must be an integer within ±(2^53−1).");
}
