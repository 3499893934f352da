// The syntax of a list of secrets. The command line and the TCP transport must agree on it, because
// operators pass the same file to both.

import { QuorateError } from "@quorate/contracts";

const hexOrBase64 = /^(?:[\da-f]{64}|[\w+/-]{43}=?)$/i;

/**
 * Returns the secrets in the value of the option `name`, each as 64 hexadecimal digits or as
 * base64. Throws `QUORATE_OPTIONS_INVALID`, which never contains the value.
 *
 * Passwords are rejected, because anyone who connects receives the certificate that is derived from
 * the secret, and could test guesses against it offline.
 */
export function readSecrets(option: unknown, name = "secret"): readonly [string, ...string[]] {
  const invalid = (problem: string) =>
    new QuorateError({
      code: "QUORATE_OPTIONS_INVALID",
      message: `${problem} Create a secret with: openssl rand -base64 32`,
      hint: "Give all nodes the same secret. A password is not sufficient.",
      details: { option: name },
    });
  const values = [option].flat().flatMap(partsOf);
  const [first, ...others] = values.map((value, position) => {
    if (typeof value === "string" && hexOrBase64.test(value)) return value;
    throw invalid(`${values.length === 1 ? name : `${name}[${position}]`} ${describe(value)}`);
  });
  if (first === undefined) throw invalid(`${name} is an empty list.`);
  return [first, ...others];
}

/**
 * A variable or a file holds only a string, so commas and white space separate its secrets. A value
 * without any secret is kept, so that it is reported.
 */
function partsOf(value: unknown): readonly unknown[] {
  return (typeof value === "string" && value.match(/[^\s,]+/g)) || [value];
}

function describe(value: unknown): string {
  const unset = "Is its environment variable set?";
  if (value === undefined) return `is undefined. ${unset}`;
  if (typeof value !== "string") return "must be a string.";
  const { length } = value.trim();
  if (length === 0) return `is empty. ${unset}`;
  return (
    "must be 32 random bytes as base64 (44 characters) or hex (64 characters). " +
    `The value has ${length} characters and is neither. ` +
    "Separate several secrets with commas or lines."
  );
}
