// The sockets of the client port, TCP or TLS. Each socket becomes a `ClientConnection`.

import { once } from "node:events";
import { createServer as createTcpServer, type Server, type Socket } from "node:net";
import { createServer as createTlsServer } from "node:tls";
import { channelOf } from "@quorate/client/protocol";
import type { CertificateSet } from "@quorate/connection/certificates";
import { systemClock } from "@quorate/contracts";
import type { HostPort } from "@quorate/contracts/adapter-kit";
import type { AccessControl } from "../access/access-control.ts";
import { addressOf as remoteAddressOf, PortTls } from "../sockets/port-tls.ts";
import type { DisconnectedClient } from "./connection.ts";
import { ClientPort } from "./client-port.ts";
import { listenAt } from "../sockets/listen.ts";
import { type ClientLimits, defaultClientLimits } from "./limits.ts";
import type { ServedNode } from "../node/request-handler.ts";

/** The port for `@quorate/client`. With port 0, the system chooses a free port. */
export type ClientPortOptions = HostPort & {
  /**
   * PEM strings. `ca` has the authorities of client certificates. With `ca` and open access, every
   * client needs a certificate. Default: plain TCP.
   */
  readonly tls?: CertificateSet;
  readonly limits?: Partial<ClientLimits>;
  /**
   * The option that errors name if the port cannot be opened. Default: `client`.
   *
   * @internal
   */
  readonly option?: string;
  /**
   * Called after a client was disconnected because its token or certificate is no longer accepted.
   * Must not throw.
   */
  readonly onDisconnected?: (client: DisconnectedClient) => void;
};

/** A client port that listens. */
export type ClientListener = {
  readonly address: HostPort;
  /** See `RunningService.setClientTls`. */
  setTls(tls: CertificateSet): void;
  /** Disconnects clients that the current rules of access do not accept. */
  checkClients(): void;
  /**
   * Stops accepting requests, waits at most `graceMs` for the requests in flight, and then closes
   * all connections. Idempotent.
   */
  close(graceMs: number): Promise<void>;
};

/**
 * Opens the client port. `wallClock` returns milliseconds since 1970, for the validity of
 * certificates.
 */
export async function listenClients(
  node: ServedNode,
  options: ClientPortOptions,
  { access, wallClock }: { readonly access: AccessControl; readonly wallClock?: () => number },
): Promise<ClientListener> {
  const limits = { ...defaultClientLimits, ...options.limits };
  const { maxConnections, handshakeMs } = limits;
  const tlsParts = {
    createServer: createTlsServer,
    maxHandshakes: maxConnections,
    handshakeMs,
    wallClock,
  };
  const tls = options.tls && new PortTls(options.tls, tlsParts);
  const addressOf = (member: string): string | undefined => node.addresses.of(member)?.client;
  const { onDisconnected } = options;
  const clients = new ClientPort({
    node,
    addressOf,
    limits,
    clock: systemClock,
    access,
    onDisconnected,
  });
  const server: Server = tls?.server ?? createTcpServer();
  server.on(tls === undefined ? "connection" : "secureConnection", (socket: Socket) => {
    socket.setNoDelay(true);
    const remote = tls?.remoteOf(socket) ?? { address: remoteAddressOf(socket) };
    const events = clients.accept(channelOf(socket), remote);
    socket.on("data", (bytes: Buffer) => events.onData(bytes));
    socket.on("drain", () => events.onDrain());
    // An error is always followed by "close", which is handled.
    socket.on("error", () => {});
    socket.once("close", () => events.onClose("closed"));
  });
  // Leaves room for connections in the TLS handshake, and for connections that are being closed in
  // favour of new ones.
  server.maxConnections = 3 * maxConnections;
  let closing: Promise<unknown> | undefined;
  return {
    address: await listenAt(server, options, options.option ?? "client"),
    setTls(next) {
      tls?.replace(next);
      clients.checkClients();
    },
    checkClients: () => clients.checkClients(),
    async close(graceMs) {
      tls?.closeHandshakes();
      closing ??= Promise.all([once(server.close(), "close"), clients.close(graceMs)]);
      await closing;
    },
  };
}
