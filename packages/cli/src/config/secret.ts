// Reads the cluster secrets from `secret` or `secretFile`. Error messages never include either
// value, because an operator might have put the secret itself where the path should be.

import { readFileSync } from "node:fs";
import { readSecrets } from "@quorate/connection";
import { codeOf } from "@quorate/contracts";
import { decodeFile } from "@quorate/contracts/internal";
import { type Adapters, usesSecret } from "../adapters.ts";
import type { Problems } from "./problems.ts";
import type { Settings } from "./schema.ts";
import { directTransportsOf, isPlainTcp, type Listed } from "./transports.ts";

/** Returns the secrets in the configured order, or undefined if neither key has a valid value. */
export function checkSecret(
  settings: Settings,
  adapters: Adapters,
  problems: Problems,
): readonly string[] | undefined {
  const { secret, secretFile } = settings;
  if ((secret ?? secretFile) !== undefined && ownersOfSecret(settings, adapters).length === 0) {
    const type = directTransportsOf(settings, adapters)[0]?.section.type;
    problems.add({
      path: secret === undefined ? "secretFile" : "secret",
      message: `would have no effect because the "${type}" transport doesn't use a secret`,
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

/** Returns the transport sections that use the secrets, with the secrets added. */
export function withSecret(
  settings: Settings,
  secret: readonly string[] | undefined,
  adapters: Adapters,
): Partial<Record<Listed["key"], Listed["section"]>> {
  if (secret === undefined) return {};
  const owners = ownersOfSecret(settings, adapters);
  return Object.fromEntries(owners.map(({ key, section }) => [key, { ...section, secret }]));
}

/**
 * Returns the transports that get the secrets. TCP with `tls` or `insecure` leaves them to the other
 * transport. If there's no other that uses them, it gets them anyway, so that it can object.
 */
function ownersOfSecret(settings: Settings, adapters: Adapters): readonly Listed[] {
  const able = directTransportsOf(settings, adapters).filter(({ section }) =>
    usesSecret(section.type, adapters),
  );
  const willing = able.filter(({ section }) => section.type !== "tcp" || isPlainTcp(section));
  return willing.length > 0 ? willing : able;
}
