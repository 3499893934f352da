// Decides whether a node's transport uses the secret, and refuses a secret that it wouldn't use.
// Ignoring one would leave the operator believing that it protects the traffic.

import { invalidOption } from "@quorate/contracts/adapter-kit";
import { originOf } from "@quorate/contracts/internal";
import { usesBroker } from "@quorate/raft/internal";
import { transportsIn, usesDefaultTcp } from "./adapters.ts";
import type { OwnOptions } from "./options.ts";

const CONFLICT = "the `secret` and `transport` options can't be used together";

/**
 * Returns true if the application has given its transport a secret or certificates, which take
 * precedence over `QUORATE_SECRET`. Otherwise the variable becomes the `secret` option, and the
 * checks below apply to it.
 */
export function hasOwnCredentials(options: OwnOptions): boolean {
  if (usesDefaultTcp(options)) return false;
  return transportsIn(options).some((transport) => {
    // A module reference lists its options in the same way as a portable adapter's origin.
    const { secret, tls } = Object((originOf(transport) ?? Object(transport)).options);
    return !usesBroker({ transport }) && (secret !== undefined || tls !== undefined);
  });
}

/** Rejects a secret if the nodes only connect to a broker. This also applies to the CLI. */
export function rejectSecretWithBroker(options: OwnOptions): void {
  const onlyUsesBrokers = transportsIn(options).every((transport) => usesBroker({ transport }));
  if (options.secret === undefined || !onlyUsesBrokers) return;
  throw invalidOption(
    `${CONFLICT}: nodes only connect to the broker, so their traffic is only protected by the ` +
      "broker's authentication and TLS",
    "unset QUORATE_SECRET and remove `secret`, then connect to the broker using tls:// and " +
      "credentials",
    "secret",
  );
}

/** Rejects a secret if the application supplies the transport, since we can't pass it on. */
export function rejectSecretWithTransport(options: OwnOptions): void {
  if (options.secret === undefined || usesDefaultTcp(options)) return;
  throw invalidOption(
    `${CONFLICT}: \`secret\` only applies to the default transport`,
    "remove `secret` and pass it to `tcp({ codec, secret })` instead. With any other transport, " +
      "unset QUORATE_SECRET, or rename it if your own code reads it",
    "secret",
  );
}
