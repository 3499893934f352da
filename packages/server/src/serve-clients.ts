// The client port of a node: its sockets, TCP or TLS.

import { once } from "node:events";
import { type AddressInfo, createServer as createTcpServer, type Server, type Socket } from "node:net";
import { createServer as createTlsServer } from "node:tls";
import { channelOf } from "@quorate/client/protocol";
import { listenError } from "@quorate/connection";
import type { CertificateSet } from "@quorate/connection/certificates";
import { type Clock, systemClock } from "@quorate/contracts";
import { check, shape } from "@quorate/contracts/adapter-kit";
import { AccessControl, type AccessOptions } from "./access/access-control.ts";
import { addressOf as remoteAddressOf, PortTls, tlsShape } from "./access/port-tls.ts";
import type { Access } from "./access/rules.ts";
import type { HostPort } from "./addresses.ts";
import { ClientPort, type DisconnectedClient } from "./client-port.ts";
import { type ClientLimits, clientLimits, defaultClientLimits } from "./limits.ts";
import type { AddressOf, ServedNode } from "./node-answers.ts";

/** Options of `serveClients`. */
export type ServeClientsOptions = AccessOptions & {
  /** Port 0 lets the system choose. */
  readonly listen: HostPort;
  /** PEM texts. `ca`: the authorities of client certificates; with open access, clients then need one. Default: plain TCP. */
  readonly tls?: CertificateSet;
  readonly limits?: Partial<ClientLimits>;
  /**
   * Returns the client port of a member as HOST:PORT. Clients are sent there to find the leader. Without it, they try their
   * endpoints one after the other.
   */
  readonly addressOf?: AddressOf;
  /** Called after a client was disconnected because its token or certificate is no longer accepted. Must not throw. */
  readonly onDisconnected?: (client: DisconnectedClient) => void;
  /** Default: the system's monotonic clock. */
  readonly clock?: Clock;
  /** Milliseconds since 1970, for the validity of certificates. Default `Date.now`. */
  readonly wallClock?: () => number;
};

/** A client port that listens. */
export type ClientListener = {
  /** Where it listens. */
  readonly address: HostPort;
  /**
   * Replaces certificate and authorities. Open connections stay, unless the authority of the client's certificate was removed. Whether
   * clients need certificates does not change. Throws `QUORATE_TLS_UNUSABLE`, and changes nothing, if the texts cannot be used.
   */
  setTls(tls: CertificateSet): void;
  /** Replaces the rules, like `RunningService.setAccess`. */
  setAccess(access: Access | undefined): void;
  /** Takes no more requests, answers those under way for at most `graceMs` (default 3000), then closes everything. Idempotent. */
  close(graceMs?: number): Promise<void>;
};

const { callback, object, optional, port, text, wholeNumber } = shape;

const serveOptions = object<Omit<ServeClientsOptions, "access">>({
  onAudit: optional(callback),
  listen: object<HostPort>({ host: text, port: wholeNumber({ from: 0, to: 65_535 }) }),
  tls: tlsShape,
  limits: optional(clientLimits),
  addressOf: optional(callback),
  onDisconnected: optional(callback),
  clock: optional(port("a clock", "now", "schedule", "defer")),
  wallClock: optional(callback),
});

type PortParts = {
  readonly listen: HostPort;
  readonly addressOf: AddressOf | undefined;
  readonly access: AccessControl;
};

const DEFAULT_GRACE_MS = 3000;

/**
 * Serves the clients of a node (`connect` of `@quorate/client`). Close it before the node.
 *
 * Rejects with `QUORATE_OPTIONS_INVALID`, `QUORATE_ADDRESS_IN_USE`, `QUORATE_ADDRESS_UNUSABLE` or `QUORATE_TLS_UNUSABLE`.
 *
 * @example
 * const clients = await serveClients(node, { listen: { host: "127.0.0.1", port: 8201 } });
 */
export async function serveClients(node: ServedNode, options: ServeClientsOptions): Promise<ClientListener> {
  check(serveOptions, { name: "", value: options, hint: "correct this option of serveClients" });
  const { listen, tls, addressOf, onAudit, clock = systemClock } = options;
  const ports = [{ host: listen.host, tls }];
  const access = new AccessControl({ access: options.access, onAudit, clock, state: node.state, ports });
  return await listenClients(node, options, { listen, addressOf, access });
}

/** Opens the client port with checked options. */
export async function listenClients(
  node: ServedNode,
  options: Omit<ServeClientsOptions, "listen" | "addressOf">,
  { listen, access, addressOf = () => undefined }: PortParts,
): Promise<ClientListener> {
  const { limits, clock = systemClock, wallClock, onDisconnected } = options;
  const { maxConnections, handshakeMs } = { ...defaultClientLimits, ...limits };
  const tlsParts = { createServer: createTlsServer, maxHandshakes: maxConnections, handshakeMs, wallClock };
  const tls = options.tls && new PortTls(options.tls, tlsParts);
  const clients = new ClientPort({ node, addressOf, limits, clock, access, onDisconnected });
  const server: Server = tls?.server ?? createTcpServer();
  server.on(tls === undefined ? "connection" : "secureConnection", (socket: Socket) => {
    socket.setNoDelay(true);
    const events = clients.accept(channelOf(socket), tls?.remoteOf(socket) ?? { address: remoteAddressOf(socket) });
    socket.on("data", (bytes: Buffer) => events.onData(bytes));
    socket.on("drain", () => events.onDrain());
    // An error is always followed by "close", which is handled.
    socket.on("error", () => {});
    socket.once("close", () => events.onClose("closed"));
  });
  // Besides those that are served: connections in the TLS handshake, and those that are being closed in favour of others.
  server.maxConnections = 3 * maxConnections;
  const place = { host: listen.host, port: listen.port };
  await new Promise<void>((resolve, reject) => {
    server.once("error", (cause) => reject(listenError(cause, place, "listen")));
    server.listen({ ...place, exclusive: true }, resolve);
  });
  const bound = server.address() as AddressInfo; // it listens, and not at a pipe
  let closing: Promise<unknown> | undefined;
  return {
    address: { host: listen.host, port: bound.port },
    setTls(next) {
      tls?.replace(next);
      clients.checkClients();
    },
    setAccess(next) {
      access.replace(next);
      clients.checkClients();
    },
    async close(graceMs = DEFAULT_GRACE_MS) {
      tls?.closeHandshakes();
      await (closing ??= Promise.all([once(server.close(), "close"), clients.close(graceMs)]));
    },
  };
}
