// Parses and validates the arguments shared by the counter and register commands.

import { type CommandContext, parseJsonOrString, wholeNumber } from "@quorate/cli";
import type { JsonValue } from "@quorate/server/http";
import { InvalidArgumentError } from "commander";
import { maxTtlMs, ttlRule } from "../state/inputs.ts";
import type { ServiceState } from "../state/service-state.ts";

export type Context = CommandContext<ServiceState>;

/**
 * Parses a register value as JSON, unless it's plain text. With `--string`, the value is
 * always treated as a string.
 */
export function parseValue(text: string, flags: { readonly string?: true }): JsonValue {
  if (flags.string) return text;
  return parseJsonOrString(text, "Use `--string` to treat the whole value as a string.");
}

export const parseTtl = wholeNumber(1, { to: maxTtlMs, expected: ttlRule });

export function parseInteger(text: string): number {
  const value = Number(text);
  // `Number` can round a fraction, such as 1.00000000000000001 or 1e-400, to an integer.
  const mayBeRounded = /\.\d*[1-9]\d*\s*$|\.\d{16}|e-/i.test(text);
  if (text.trim() !== "" && Number.isSafeInteger(value) && !mayBeRounded) return value;
  throw new InvalidArgumentError("Expected an integer within ±(2^53−1).");
}
