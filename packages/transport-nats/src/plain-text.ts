// Decides which brokers may be used without encryption. As with TCP, that's only those on a
// loopback address, unless the `insecure` option is set.

import type { NatsConnection } from "@nats-io/transport-node";
import { QuorateError } from "@quorate/contracts";
import { isLoopback, printable } from "@quorate/contracts/adapter-kit";

type Brokers = { readonly servers: readonly string[]; readonly tls?: unknown };
type Protection = {
  readonly connectTo: Brokers | { readonly connection: NatsConnection };
  readonly insecure: boolean;
};

export const PLAIN_TEXT_RISK: string =
  "the NATS transport's `insecure` option is set, so unless the broker requires TLS, any device " +
  "on the network can read and modify your data";

/**
 * Returns `QUORATE_TLS_FAILED/required` if traffic could leave this host unencrypted. The
 * application's connection can move to another broker, so check it again whenever it reconnects.
 */
export function plainTextRefusal({ connectTo, insecure }: Protection): QuorateError | undefined {
  if (!("connection" in connectTo)) {
    if (insecure || connectTo.tls !== undefined) return undefined;
    const exposed = connectTo.servers.find((address) => !isLoopback(address));
    return exposed === undefined ? undefined : tlsRequired(exposed);
  }
  const { connection } = connectTo;
  if (insecure || connection.info === undefined || isEncrypted(connection)) return undefined;
  const address = connection.getServer();
  if (isLoopback(address)) return undefined;
  return tlsRequired(address, "Open the `connection` with the `tls` option or a wss:// URL");
}

function tlsRequired(address: string, fix = "Use tls:// in `servers`, or set `tls`"): QuorateError {
  return new QuorateError({
    code: "QUORATE_TLS_FAILED",
    reason: "required",
    message: `refusing to use unencrypted NATS with the non-loopback broker ${printable(address)}`,
    hint:
      `${fix}. Only set the transport's \`insecure\` option to true if you trust every device on ` +
      "the network to read and modify your data.",
  });
}

function isEncrypted(connection: NatsConnection): boolean {
  // The broker's greeting doesn't describe a WebSocket, whose TLS may end at a proxy.
  const urls = connection
    .getServers()
    .filter(({ listen }) => listen === connection.getServer())
    .map(({ src }) => src);
  if (urls.some((url) => /^wss?:/.test(url))) return urls.every((url) => url.startsWith("wss:"));
  // The NATS client uses TLS whenever the broker offers it, unless its `tls` option is null.
  const { info } = connection;
  const declinesTls = Object(Reflect.get(connection, "options")).tls === null;
  return info?.tls_required === true || (info?.tls_available === true && !declinesTls);
}
