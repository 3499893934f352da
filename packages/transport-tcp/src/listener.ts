// Listens for inbound connections, enforces the connection limit, validates hellos and reports
// rejections.

import { once } from "node:events";
import { createServer, type Server, type Socket } from "node:net";
import { listenError, protocolVersion, rejectionFrame } from "@quorate/connection";
import { codeOf } from "@quorate/contracts";
import { printable } from "@quorate/contracts/adapter-kit";
import { AcceptedConnection, remoteOf } from "./accepted-connection.ts";
import type { TcpAddress } from "./address.ts";
import type { Context } from "./context.ts";
import { chooseEviction } from "./eviction.ts";
import { codes, type Failure, type Hello } from "./handshake.ts";

/**
 * An inbound socket. When TLS is in use, `connection` isn't set until the TLS handshake completes.
 */
type Incoming = { readonly socket: Socket; connection?: AcceptedConnection };

/**
 * Limits the size of the rejection log. It's keyed by IDs that unauthenticated nodes supply, so it
 * could otherwise grow without bound.
 */
const maxLoggedRejections = 128;

export class Listener {
  readonly #context: Context;
  readonly #server: Server;
  /**
   * Inbound sockets, keyed by remote address and port so that a TLS socket maps to the same entry
   * as its underlying TCP socket.
   */
  readonly #incoming = new Map<string, Incoming>();
  readonly #rejections = new RejectionLog();

  constructor(context: Context) {
    this.#context = context;
    const { secret, timeouts } = context.settings;
    this.#server =
      context.certificates?.createServer() ??
      secret?.createServer(timeouts.handshakeMs) ??
      createServer({ noDelay: true });
    // Ignore accept errors, which would otherwise crash the process as unhandled `error` events.
    this.#server.on("error", () => {});
    this.#server.on("connection", (socket) => this.#onConnection(socket));
    this.#server.on("secureConnection", (socket: Socket) => this.#onReadable(socket));
    this.#server.on("tlsClientError", (error: Error, socket: Socket) =>
      this.#onTlsError(socket, error),
    );
  }

  /**
   * Starts listening and resolves with the bound IP address and port. Rejects with
   * `QUORATE_ADDRESS_IN_USE` or `QUORATE_OPTIONS_INVALID/address`.
   */
  async listen(): Promise<TcpAddress> {
    const { host, port } = this.#context.settings.listen;
    this.#server.listen({ host: hostToBind(host), port, exclusive: true });
    await once(this.#server, "listening").catch((error: unknown) => {
      throw listenError(error, { host, port }, "listen");
    });
    const bound = this.#server.address();
    const isBound = typeof bound === "object" && bound !== null;
    return isBound ? { host: bound.address, port: bound.port } : { host, port };
  }

  /** Closes all connections, and resolves once the port and all sockets have been released. */
  close(): Promise<void> {
    // It's safe to ignore the error from `close`, which only fails if the server isn't listening.
    const closed = new Promise<void>((resolve) => this.#server.close(() => resolve()));
    for (const incoming of this.#incoming.values()) drop(incoming);
    return closed;
  }

  /**
   * Validates a hello. Returns the reason for rejecting it, or undefined if it's accepted.
   *
   * Existing connections from the same node ID are left open. They might belong to another live
   * process, and closing them would make the two processes disconnect each other forever. Dead
   * connections time out after `idleMs` anyway.
   */
  admit(hello: Hello): Failure | undefined {
    const failure = this.#rejectionOf(hello);
    if (failure === undefined) this.#rejections.forget(hello.nodeId);
    return failure;
  }

  reportRejection(hello: Hello, from: string, failure: Failure): void {
    const peer = printable(hello.nodeId);
    if (!this.#rejections.isNew(peer, failure)) return;
    this.#context.emit({ type: "peerRejected", peer, from, ...failure });
  }

  #rejectionOf(hello: Hello): Failure | undefined {
    const { identity, settings } = this.#context;
    const { clusterName, nodeId } = identity;
    const peer = hello.nodeId;
    if (!hello.versions.includes(protocolVersion)) {
      return {
        code: codes.versionMismatch,
        detail:
          `node "${peer}" uses protocol version ${hello.versions.join(", ")}, but version 1 is ` +
          "required",
      };
    }
    if (hello.clusterName !== clusterName) {
      return {
        code: codes.clusterMismatch,
        detail: `node "${peer}" belongs to cluster "${hello.clusterName}", not "${clusterName}"`,
      };
    }
    if (hello.expects !== undefined && hello.expects !== nodeId) {
      return {
        code: codes.nodeMismatch,
        reason: "peer",
        detail:
          `node "${peer}" expected to reach "${hello.expects}" at this address, but reached ` +
          `"${nodeId}"`,
      };
    }
    // Skip the duplicate ID check for discovery hellos (those without `expects`), because a node
    // can end up dialling itself during discovery.
    if (hello.expects !== undefined && peer === nodeId) {
      return {
        code: codes.duplicateId,
        detail: `another node is already using the ID "${nodeId}"`,
      };
    }
    const { name, version } = settings.codec;
    if (hello.codec.name !== name || hello.codec.version > version) {
      const theirs = `${hello.codec.name} ${hello.codec.version}`;
      const ours = `${name} up to version ${version}`;
      const detail = `node "${peer}" encodes messages as ${theirs}, but the receiver only supports ${ours}`;
      return { code: codes.versionMismatch, detail };
    }
    return undefined;
  }

  #onConnection(socket: Socket): void {
    if (!this.#makeRoom()) {
      drop({ socket });
      return;
    }
    const key = remoteOf(socket);
    this.#incoming.set(key, { socket });
    // Socket errors are always followed by a `close` event, so the cleanup happens there.
    socket.on("error", () => {});
    socket.once("close", () => {
      if (this.#incoming.get(key)?.socket === socket) this.#incoming.delete(key);
    });
    const { tls, secret } = this.#context.settings;
    if (tls === undefined && secret === undefined) this.#onReadable(socket);
  }

  /**
   * Starts reading from a new connection. If encryption is enabled, `socket` is the TLS socket
   * rather than the underlying TCP socket.
   */
  #onReadable(socket: Socket): void {
    const incoming = this.#incoming.get(remoteOf(socket));
    const otherSecret = this.#context.settings.secret?.rejectionOf(socket);
    if (incoming === undefined) socket.destroy();
    else if (otherSecret !== undefined) this.#rejectSecret(socket, otherSecret);
    else incoming.connection = new AcceptedConnection(this.#context, this, socket);
  }

  /**
   * Rejects a node that has the wrong secret. Since the node is untrusted, we don't parse anything
   * it sent or reveal our cluster name and node ID.
   */
  #rejectSecret(socket: Socket, failure: Failure): void {
    const from = remoteOf(socket);
    const host = socket.remoteAddress?.replace(/^::ffff:/, "") ?? from;
    socket.on("error", () => {});
    // Drain the socket first. Closing it with unread data would trigger a TCP reset, which could
    // stop the remote node from reading the rejection.
    socket.resume();
    socket.write(rejectionFrame({ ...failure, clusterName: "", nodeId: "" }));
    socket.destroySoon();
    // Deduplicate by host, because every attempt comes from a different port.
    if (!this.#rejections.isNew(`host ${host}`, failure)) return;
    this.#context.emit({ type: "peerRejected", from, ...failure });
  }

  /**
   * Closes a connection after a failed TLS handshake. Connections that never sent any data are
   * assumed to be port probes and aren't reported.
   */
  #onTlsError(socket: Socket, error: Error): void {
    const accepted = this.#incoming.get(remoteOf(socket))?.socket;
    const hasSentData = socket.bytesRead > 0 || (accepted?.bytesRead ?? 0) > 0;
    socket.destroy();
    accepted?.destroy();
    if (accepted === undefined || !hasSentData) return;
    const reason = printable(codeOf(error) ?? error.message);
    const isLate = reason === "ERR_TLS_HANDSHAKE_TIMEOUT";
    const detail = isLate ? "TLS handshake timed out" : `not a valid TLS 1.3 handshake (${reason})`;
    this.#context.emit({
      type: "garbageReceived",
      from: remoteOf(accepted),
      code: codes.garbage,
      detail,
    });
  }

  /**
   * Evicts a connection if the limit has been reached. Returns false if there's no room because
   * every connection is protected.
   */
  #makeRoom(): boolean {
    const { settings, directory } = this.#context;
    if (this.#incoming.size < settings.limits.maxConnections) return true;
    const candidates = [...this.#incoming].map(([key, incoming]) => ({
      key,
      incoming,
      hello: incoming.connection?.hello,
    }));
    const evicted = chooseEviction(candidates, directory);
    if (evicted === undefined) return false;
    this.#incoming.delete(evicted.key);
    drop(evicted.incoming);
    return true;
  }
}

function hostToBind(host: string): string | undefined {
  // If we omit the host, Node.js listens on both IPv4 and IPv6, and falls back to IPv4 when IPv6
  // isn't available.
  if (host === "::") return undefined;
  // Bind to 127.0.0.1 explicitly, because that's what `Names` resolves localhost to when dialling.
  // The system resolver might pick ::1 instead.
  return host === "localhost" ? "127.0.0.1" : host;
}

function drop({ socket, connection }: Incoming): void {
  connection?.close();
  socket.destroy();
}

/**
 * Deduplicates rejections, so that a misconfigured peer that reconnects every second only produces
 * one event.
 */
export class RejectionLog {
  readonly #reported: Map<string, string> = new Map();

  /** Records a rejection. Returns false if the peer was last rejected for the same reason. */
  isNew(peer: string, { code, detail }: Failure): boolean {
    const reason = `${code} ${detail}`;
    if (this.#reported.get(peer) === reason) return false;
    this.#reported.delete(peer);
    this.#reported.set(peer, reason);
    const [oldest] = this.#reported.keys();
    if (this.#reported.size > maxLoggedRejections && oldest !== undefined) {
      this.#reported.delete(oldest);
    }
    return true;
  }

  /** Clears a peer's entry once it has been accepted, so that any later rejection is reported. */
  forget(peer: string): void {
    this.#reported.delete(peer);
  }
}
