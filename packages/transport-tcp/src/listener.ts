// The listening port. Limits the number of accepted connections, decides which hellos are rejected,
// and reports rejections.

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

/** An incoming socket. With TLS, `connection` is set only after the TLS handshake. */
type Incoming = { readonly socket: Socket; connection?: AcceptedConnection };

/** Bounds the log of rejections, because unauthenticated nodes choose the names in it. */
const maxLoggedRejections = 128;

export class Listener {
  readonly #context: Context;
  readonly #server: Server;
  /** The sockets by remote address and port. A TLS socket has the same key as its TCP socket. */
  readonly #incoming = new Map<string, Incoming>();
  readonly #rejections = new RejectionLog();

  constructor(context: Context) {
    this.#context = context;
    const { secret, timeouts } = context.settings;
    this.#server =
      context.certificates?.createServer() ??
      secret?.createServer(timeouts.handshakeMs) ??
      createServer({ noDelay: true });
    // A connection that cannot be accepted must not end the process.
    this.#server.on("error", () => {});
    this.#server.on("connection", (socket) => this.#onConnection(socket));
    this.#server.on("secureConnection", (socket: Socket) => this.#onReadable(socket));
    this.#server.on("tlsClientError", (error: Error, socket: Socket) =>
      this.#onTlsError(socket, error),
    );
  }

  /**
   * Resolves with the IP address and the port in use. Rejects with `QUORATE_ADDRESS_IN_USE` or
   * `QUORATE_OPTIONS_INVALID/address`.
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

  /** Ends all connections. Resolves when the port and every socket are released. */
  close(): Promise<void> {
    // `close` fails only if the server does not listen, so its error is ignored.
    const closed = new Promise<void>((resolve) => this.#server.close(() => resolve()));
    for (const incoming of this.#incoming.values()) drop(incoming);
    return closed;
  }

  /**
   * Returns why a hello is rejected, or undefined if it is accepted.
   *
   * Earlier connections with the same node id stay open. They may belong to another live process,
   * and the two processes would close each other's connections without end. Dead connections close
   * after `idleMs`.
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
        detail: `${peer} uses protocol ${hello.versions.join(", ")}, not 1`,
      };
    }
    if (hello.clusterName !== clusterName) {
      return {
        code: codes.clusterMismatch,
        detail: `${peer} is in cluster ${hello.clusterName}, not ${clusterName}`,
      };
    }
    if (hello.expects !== undefined && hello.expects !== nodeId) {
      return {
        code: codes.nodeMismatch,
        reason: "peer",
        detail: `${peer} expects ${hello.expects} here, but this is ${nodeId}`,
      };
    }
    // During discovery, a hello has no `expects`, and a node may reach itself.
    if (hello.expects !== undefined && peer === nodeId) {
      return { code: codes.duplicateId, detail: `another node has the name ${nodeId} too` };
    }
    const { name, version } = settings.codec;
    if (hello.codec.name !== name || hello.codec.version > version) {
      const theirs = `${hello.codec.name} ${hello.codec.version}`;
      const ours = `${name} up to ${version}`;
      const detail = `${peer} writes messages as ${theirs}, but only ${ours} is understood`;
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
    // Every error is followed by `close`, which handles both.
    socket.on("error", () => {});
    socket.once("close", () => {
      if (this.#incoming.get(key)?.socket === socket) this.#incoming.delete(key);
    });
    const { tls, secret } = this.#context.settings;
    if (tls === undefined && secret === undefined) this.#onReadable(socket);
  }

  /** Starts to read from the TCP socket, or from the TLS socket on top of it. */
  #onReadable(socket: Socket): void {
    const incoming = this.#incoming.get(remoteOf(socket));
    const otherSecret = this.#context.settings.secret?.rejectionOf(socket);
    if (incoming === undefined) socket.destroy();
    else if (otherSecret !== undefined) this.#rejectSecret(socket, otherSecret);
    else incoming.connection = new AcceptedConnection(this.#context, this, socket);
  }

  /** Sends the reason without any name, and parses nothing that the other side has sent. */
  #rejectSecret(socket: Socket, failure: Failure): void {
    const from = remoteOf(socket);
    const host = socket.remoteAddress?.replace(/^::ffff:/, "") ?? from;
    socket.on("error", () => {});
    // Unread data would reset the connection, and the reset could overtake the rejection.
    socket.resume();
    socket.write(rejectionFrame({ ...failure, clusterName: "", nodeId: "" }));
    socket.destroySoon();
    const peer = `a node at ${host}`;
    if (!this.#rejections.isNew(peer, failure)) return;
    this.#context.emit({ type: "peerRejected", peer, from, ...failure });
  }

  /**
   * Closes a connection whose TLS handshake failed. A connection that sent no data is a port probe,
   * and is not reported.
   */
  #onTlsError(socket: Socket, error: Error): void {
    const accepted = this.#incoming.get(remoteOf(socket))?.socket;
    const hasSentData = socket.bytesRead > 0 || (accepted?.bytesRead ?? 0) > 0;
    socket.destroy();
    accepted?.destroy();
    if (accepted === undefined || !hasSentData) return;
    const reason = printable(codeOf(error) ?? error.message);
    const isLate = reason === "ERR_TLS_HANDSHAKE_TIMEOUT";
    const detail = isLate
      ? "no complete TLS handshake in time"
      : `not the beginning of a TLS 1.3 connection (${reason})`;
    this.#context.emit({
      type: "garbageReceived",
      from: remoteOf(accepted),
      code: codes.garbage,
      detail,
    });
  }

  /** At the limit, closes another connection. Returns false if all connections are protected. */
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
  // Without a host, Node listens on both families, and on IPv4 alone if the machine lacks IPv6.
  if (host === "::") return undefined;
  // `Names` resolves localhost to 127.0.0.1, but the system may prefer ::1.
  return host === "localhost" ? "127.0.0.1" : host;
}

function drop({ socket, connection }: Incoming): void {
  connection?.close();
  socket.destroy();
}

/**
 * Remembers the reported rejections, so that a misconfigured peer that reconnects every second
 * causes only one event.
 */
export class RejectionLog {
  readonly #reported: Map<string, string> = new Map();

  /** Records a rejection. Returns false if the peer's previous rejection had the same reason. */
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

  /** Call this when a peer is accepted, so that its next rejection is reported again. */
  forget(peer: string): void {
    this.#reported.delete(peer);
  }
}
