// Reads the secrets in `secret` or `secretFile`. No message quotes either value, because an
// operator may have written the secret itself in the place of the path.

import { readFileSync } from "node:fs";
import { encodingOfSecret, splitSecrets } from "@quorate/connection/internal";
import { codeOf } from "@quorate/contracts";
import type { Problems } from "./problems.ts";
import { type Settings, secretHint } from "./schema.ts";

/** Returns the secrets in their order, or undefined if neither key is set. */
export function checkSecret(
  { secret, secretFile }: Settings,
  problems: Problems,
): readonly string[] | undefined {
  if (secretFile === undefined) {
    return secret === undefined ? undefined : split("secret", [secret].flat().join(","), problems);
  }
  if (secret !== undefined) {
    const message = "cannot be combined with secret";
    problems.add({ path: "secretFile", message, hint: "Remove one of them." });
  }
  try {
    return split("secretFile", readFileSync(secretFile, "utf8"), problems);
  } catch (error) {
    problems.add({
      path: "secretFile",
      message: `cannot be read (${codeOf(error)})`,
      hint: "Set it to the path of a file that contains the secret.",
    });
    return [];
  }
}

/** Splits a list, and reports each part that is not a valid secret. */
function split(path: "secret" | "secretFile", text: string, problems: Problems): readonly string[] {
  const secrets = splitSecrets(text);
  if (secrets.length === 0) {
    problems.add({ path, message: "is empty", hint: secretHint });
  }
  for (const [position, secret] of secrets.entries()) {
    if (encodingOfSecret(secret) !== undefined) continue;
    const message =
      `secret ${position + 1} has ${secret.length} characters, ` +
      "and is not 32 bytes as base64 or hex";
    const hint = `${secretHint} Separate several secrets with commas or lines.`;
    problems.add({ path, message, hint });
  }
  return secrets;
}
