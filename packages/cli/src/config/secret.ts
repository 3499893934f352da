// Reads the cluster secrets from `secret` or `secretFile`. Error messages never include either
// value, because an operator might have put the secret itself where the path should be.

import { readFileSync } from "node:fs";
import { readSecrets } from "@quorate/connection";
import { codeOf } from "@quorate/contracts";
import { decodeFile } from "@quorate/contracts/internal";
import { type Adapters, usesSecret } from "../adapters.ts";
import type { Problems } from "./problems.ts";
import type { Settings } from "./schema.ts";

/** Returns the secrets in the configured order, or undefined if neither key has a valid value. */
export function checkSecret(
  { secret, secretFile, transport }: Settings,
  adapters: Adapters,
  problems: Problems,
): readonly string[] | undefined {
  if ((secret ?? secretFile) !== undefined && !usesSecret(transport.type, adapters)) {
    problems.add({
      path: secret === undefined ? "secretFile" : "secret",
      message: `would have no effect because the "${transport.type}" transport doesn't use a secret`,
      hint:
        "Remove this key, and unset QUORATE_SECRET and QUORATE_SECRET_FILE. If the transport " +
        "does use the secret to protect its traffic, set `usesSecret` on its entry in `adapters`.",
    });
    return undefined;
  }
  if (secretFile === undefined) {
    if (secret === undefined || problems.has("secret")) return undefined;
    return problems.collect(() => readSecrets(secret));
  }
  if (problems.has("secretFile")) return undefined;
  if (secret !== undefined) {
    const message = "can't be combined with `secret`";
    problems.add({ path: "secretFile", message, hint: "Remove one of them." });
  }
  try {
    const bytes = readFileSync(secretFile);
    const file = { subject: "the file in `secretFile`", option: "secretFile" };
    return problems.collect(() => readSecrets(decodeFile(bytes, file), "secretFile"));
  } catch (error) {
    problems.add({
      path: "secretFile",
      message: `can't be read (${codeOf(error)})`,
      hint: "Set it to the path of a file that contains the secret.",
    });
    return undefined;
  }
}
