// Parses lists of secrets. The CLI and the TCP transport share this parser because operators pass
// the same file to both.

import { invalidOption } from "@quorate/contracts/adapter-kit";

const hexOrBase64 = /^(?:[\da-f]{64}|[\w+/-]{43}=?)$/i;

/**
 * Parses the secrets in an option's value, each of which must be 32 bytes in hex or base64. Throws
 * `QUORATE_OPTIONS_INVALID` if any are invalid. The error refers to the option by `name` and never
 * includes its value.
 *
 * Passwords aren't allowed, because anyone who connects receives a certificate derived from the
 * secret and could use it for an offline brute-force attack.
 */
export function readSecrets(option: unknown, name = "secret"): readonly [string, ...string[]] {
  const hint =
    "Use the same randomly generated secret on every node. A password isn't strong enough.";
  const invalid = (problem: string) =>
    invalidOption(`${problem} Generate a secret with: openssl rand -base64 32`, hint, name);
  const values = [option].flat().flatMap(partsOf);
  const [first, ...others] = values.map((value, position) => {
    if (typeof value === "string" && hexOrBase64.test(value)) return value;
    throw invalid(`${values.length === 1 ? name : `${name}[${position}]`} ${describe(value)}`);
  });
  if (first === undefined) throw invalid(`${name} is an empty list.`);
  return [first, ...others];
}

/**
 * Splits a string on commas and whitespace, so that an environment variable or file can hold
 * several secrets. Any other value, including a blank string, is passed through so that validation
 * can report it.
 */
function partsOf(value: unknown): readonly unknown[] {
  return (typeof value === "string" && value.match(/[^\s,]+/g)) || [value];
}

function describe(value: unknown): string {
  const unset = "Is the environment variable set?";
  if (value === undefined) return `is undefined. ${unset}`;
  if (typeof value !== "string") return "must be a string.";
  const { length } = value.trim();
  if (length === 0) return `is empty. ${unset}`;
  return (
    "must be 32 random bytes encoded as base64 (44 characters) or hex (64 characters), but the " +
    `${length}-character value provided is neither. Separate multiple secrets with commas or ` +
    "newlines."
  );
}
