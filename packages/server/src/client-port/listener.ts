// Listens on the client port over TCP or TLS, and wraps each socket in a `ClientConnection`.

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

/**
 * Options for the port that `@quorate/client` connects to. Use port 0 to let the OS pick a free
 * port.
 */
export type ClientPortOptions = HostPort & {
  /**
   * PEM-encoded TLS settings. `ca` holds the CAs used to verify client certificates. If `ca` is set
   * and access is open, every client must present a certificate. Defaults to plain TCP.
   */
  readonly tls?: CertificateSet;
  readonly limits?: Partial<ClientLimits>;
  /**
   * The option name to mention in errors if the port can't be opened. Defaults to `client`.
   *
   * @internal
   */
  readonly option?: string;
  /**
   * Called after a client has been disconnected because its token or certificate is no longer
   * accepted. Must not throw.
   */
  readonly onDisconnected?: (client: DisconnectedClient) => void;
};

/** A handle to an open client port. */
export type ClientListener = {
  readonly address: HostPort;
  /** See `RunningService.setClientTls`. */
  setTls(tls: CertificateSet): void;
  /** Disconnects any clients that the current access rules don't allow. */
  checkClients(): void;
  /**
   * Stops accepting requests, waits up to `graceMs` for in-flight requests to finish, and then
   * closes all connections. Safe to call more than once.
   */
  close(graceMs: number): Promise<void>;
};

/**
 * Opens the client port. `wallClock` returns the Unix time in milliseconds and is used to check
 * whether certificates are still valid.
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
    // Socket errors can be ignored because they're always followed by a "close" event.
    socket.on("error", () => {});
    socket.once("close", () => events.onClose("closed"));
  });
  // Leave headroom for connections that are still in the TLS handshake or are being evicted to make
  // room for new ones.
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
