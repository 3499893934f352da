// The options `secret` and `secretFile`. No message repeats their values: a secret may be in the
// place of the path.

import { readFileSync } from "node:fs";
import { codeOf } from "@quorate/contracts";
import type { Kind } from "./option.ts";
import type { Problems } from "./problems.ts";

/** 32 bytes as hex or base64. */
const secretPattern = /^(?:[\da-fA-F]{64}|[\w+/-]{43}=?)$/;
const createHint = "Create one with openssl rand -base64 32. A password is not sufficient.";

export const secretKind: Kind = {
  expected: "a string or an array of strings",
  schema: { anyOf: [{ type: "string" }, { type: "array", items: { type: "string" } }] },
  // The general error for a wrong type would quote the value.
  accepts: (value): value is unknown => value !== undefined,
  fault: (value) => (textsOf(value) === undefined ? `must be ${secretKind.expected}` : undefined),
  hint: createHint,
  argument: "secret,secret",
};

/** Returns the secrets in their order; undefined if neither option is set. */
export function checkSecret(
  { secret, secretFile }: { readonly secret?: unknown; readonly secretFile?: string },
  problems: Problems,
): readonly string[] | undefined {
  if (secretFile === undefined) {
    return secret === undefined ? undefined : split("secret", secret, problems);
  }
  if (secret !== undefined) {
    problems.add("secretFile", "cannot be combined with secret", "Remove one of them.");
  }
  try {
    return split("secretFile", readFileSync(secretFile, "utf8"), problems);
  } catch (error) {
    const hint = "Set it to the path of a file that contains the secret.";
    problems.add("secretFile", `cannot be read (${codeOf(error)})`, hint);
    return [];
  }
}

function split(path: string, value: unknown, problems: Problems): readonly string[] {
  const texts = textsOf(value);
  // The kind reports a wrong type.
  if (texts === undefined) return [];
  const secrets = texts.join(",").match(/[^\s,]+/g) ?? [];
  if (secrets.length === 0) problems.add(path, "is empty", createHint);
  for (const [position, secret] of secrets.entries()) {
    if (secretPattern.test(secret)) continue;
    const found = `secret ${position + 1} has ${secret.length} characters`;
    problems.add(path, `${found}, and is not 32 bytes as base64 or hex`, createHint);
  }
  return secrets;
}

function textsOf(value: unknown): readonly string[] | undefined {
  const texts: readonly unknown[] = [value].flat();
  return texts.every((text) => typeof text === "string") ? texts : undefined;
}
