// The TCP transport: one listener for incoming connections, and one link for each peer that it
// sends to.

import { randomUUID } from "node:crypto";
import { handshakeFrame } from "@quorate/connection";
import {
  type Discovery,
  type LoadedCertificate,
  type Message,
  type PeerDirectory,
  QuorateError,
  type Transport,
  type TransportEvent,
  type TransportReceiver,
} from "@quorate/contracts";
import {
  afterPredecessor,
  alreadyStarted,
  checkArgument,
  isRemoteAddress,
  parseHostPort,
  portable,
  printable,
  schema,
} from "@quorate/contracts/adapter-kit";
import { type TcpAddress } from "./address.ts";
import { Certificates } from "./certificates.ts";
import type { Context } from "./context.ts";
import { Directory } from "./directory.ts";
import { TcpDiscovery } from "./discovery.ts";
import { codes } from "./handshake.ts";
import { Listener } from "./listener.ts";
import { Names } from "./names.ts";
import { readOptions, type Settings, type TcpTransportOptions } from "./options.ts";
import { PeerLink } from "./peer-link.ts";

/** A transport over TCP. `await using` closes it. */
export type TcpTransport = Transport & {
  /**
   * The listening address, with the port that the system chose. Undefined until `start` has
   * resolved.
   */
  readonly address: TcpAddress | undefined;
  /** The certificate in use; undefined before `start` and without `tls`. */
  readonly certificate: LoadedCertificate | undefined;
  /** Returns the number of bytes that are queued for a peer. */
  queuedBytes(peer: string): number;
  [Symbol.asyncDispose](): Promise<void>;
};

/**
 * Creates a transport that sends messages over TCP. With `secret` or `tls`, connections are
 * encrypted and both ends are authenticated. Without them, the transport accepts only loopback
 * addresses, unless `insecure` is set.
 *
 * Messages of one lane arrive in order while the connection lasts. After a reconnect, messages may
 * be missing, but are never duplicated. `start` rejects with:
 *
 * - `QUORATE_ADDRESS_IN_USE` if another process keeps the port for 30 s,
 * - `QUORATE_OPTIONS_INVALID/address` if it cannot listen,
 * - `QUORATE_TLS_FAILED/unusable` or `QUORATE_TLS_FAILED/certificateMismatch` if this node's
 *   certificate is unusable,
 * - `QUORATE_OPTIONS_INVALID` if the names are too long for a handshake.
 *
 * @throws QuorateError `QUORATE_OPTIONS_INVALID` if an option is out of range, and
 *   `QUORATE_TLS_FAILED/required` if an address needs encryption.
 */
export function tcpTransport(options: TcpTransportOptions): TcpTransport {
  const origin = { meta: import.meta, file: "tcp-transport", export: "tcpTransport", options };
  return portable(new RunningTransport(readOptions(options)), origin);
}

/** Options of `tcp`: the options of `tcpTransport` without the addresses. */
export type TcpOptions = Omit<TcpTransportOptions, "listen" | "peers"> & {
  /** Where to listen, if not at the node's own address. */
  readonly listen?: TcpAddress;
};

/**
 * Returns a function that creates the transport of a node from its address, `host:port`. The node
 * supplies the addresses of the other nodes.
 *
 * That function throws `QUORATE_OPTIONS_INVALID` for a malformed address, and the errors of
 * `tcpTransport`.
 *
 * @example
 * const members = { a: "10.0.0.1:7100", b: "10.0.0.2:7100", c: "10.0.0.3:7100" };
 * await startNode({ members, transport: tcp({ codec, secret }), … });
 */
export function tcp(options: TcpOptions): (address: string) => TcpTransport {
  checkArgument(schema.object({ codec: schema.anyObject }), "options", options);
  const create = (address: string): TcpTransport => {
    const listen = options.listen ?? parseHostPort(address);
    if (listen === undefined) {
      throw new QuorateError({
        code: "QUORATE_OPTIONS_INVALID",
        message: `the node's address must be host:port, not ${JSON.stringify(address)}`,
        hint: 'give the id of this node an address in `members`, for example "10.0.0.1:7100"',
        details: { address },
      });
    }
    return tcpTransport({ ...options, listen, peers: {} });
  };
  return portable(create, { meta: import.meta, file: "tcp-transport", export: "tcp", options });
}

class RunningTransport implements TcpTransport {
  readonly name = "tcp";
  readonly maxMessageBytes: number;
  readonly codec: Transport["codec"];
  readonly discovery: Discovery | undefined;
  readonly #discovery = new TcpDiscovery();
  readonly #settings: Settings;
  readonly #directory: Directory;
  /** The outgoing links, by peer. */
  readonly #links = new Map<string, PeerLink>();
  #address: TcpAddress | undefined;
  #context: Context | undefined;
  #listener: Listener | undefined;
  /** `close` must wait for this attempt to listen, before it can release the port. */
  #listening: Promise<TcpAddress> | undefined;
  #closing: Promise<void> | undefined;

  constructor(settings: Settings) {
    this.#settings = settings;
    this.#directory = new Directory(settings.peers);
    this.maxMessageBytes = settings.limits.maxMessageBytes;
    this.codec = settings.codec;
    // A certificate names its node, so it cannot exist before a random node id is drawn.
    this.discovery = settings.tls === undefined ? this.#discovery : undefined;
  }

  /** Keeps Vue from wrapping this object in a proxy, which has no private fields. */
  get [Symbol.toStringTag](): string {
    return "TcpTransport";
  }

  get address(): TcpAddress | undefined {
    return this.#address;
  }

  get isRemote(): boolean {
    const directory = this.#directory;
    return directory.listedPeers.some((peer) => isRemoteAddress(directory.addressOf(peer)));
  }

  get certificate(): LoadedCertificate | undefined {
    return this.#context?.certificates?.loaded;
  }

  async start(receiver: TransportReceiver): Promise<void> {
    if (this.#context !== undefined || this.#closing !== undefined) {
      throw alreadyStarted("tcpTransport");
    }
    const { identity } = receiver;
    // Encode the longest `hello` now, to report names that are too long at the start and not at the
    // first connection.
    const longest = { lane: "snapshot", versions: [1], codec: this.#settings.codec };
    handshakeFrame("hello", { ...identity, expects: identity.nodeId, ...longest });
    const context = this.#makeContext(receiver);
    this.#context = context;
    this.#listener = new Listener(context);
    this.#listening = this.#listen(context, this.#listener);
    const bound = await this.#listening;
    if (this.#closing !== undefined) throw alreadyStarted("tcpTransport");
    this.#address = { host: this.#settings.listen.host, port: bound.port };
    this.#discovery.start({ context, bound });
    this.#dialListedPeers();
  }

  setPeers(peers: PeerDirectory): void {
    if (this.#closing !== undefined) return;
    const directory = this.#directory;
    const links = this.#links;
    const before = [...links].map(([peer, link]) => ({
      peer,
      link,
      address: directory.addressOf(peer),
      wasListed: directory.listedPeers.includes(peer),
    }));
    directory.replace(peers);
    for (const { peer, link, address, wasListed } of before) {
      // The receiver of an earlier event of this loop may have called `setPeers` again.
      if (links.get(peer) !== link) continue;
      const next = directory.addressOf(peer);
      if (directory.isAllowed(peer) && next === address) {
        // The next message to a new peer must not wait for the pause after an earlier attempt.
        if (!wasListed) link.dial();
        continue;
      }
      links.delete(peer);
      const change =
        next === undefined ? "is no longer a peer" : `has the address ${printable(next)} now`;
      link.retire({ code: codes.unreachable, detail: `${peer} ${change}` });
    }
    if (this.#address !== undefined) this.#dialListedPeers();
  }

  send(message: Message): void {
    if (this.#context === undefined || this.#address === undefined || this.#closing !== undefined) {
      return;
    }
    if (this.#directory.isAllowed(message.to)) this.#link(message.to)?.send(message);
  }

  queuedBytes(peer: string): number {
    return this.#links.get(peer)?.queuedBytes ?? 0;
  }

  close(): Promise<void> {
    this.#closing ??= this.#release();
    return this.#closing;
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  #makeContext(receiver: TransportReceiver): Context {
    const { identity } = receiver;
    const settings = this.#settings;
    const emit = (event: TransportEvent): void => {
      if (this.#closing === undefined) receiver.onEvent(event);
    };
    return {
      identity,
      instance: randomUUID(),
      settings,
      directory: this.#directory,
      names: new Names(settings),
      certificates: settings.tls && new Certificates(settings.tls, { identity, settings, emit }),
      links: this.#links,
      closings: new Set(),
      deliver: ({ message, incarnation }) => {
        if (this.#closing === undefined) receiver.onMessage(message, incarnation);
      },
      emit,
    };
  }

  async #listen(context: Context, listener: Listener): Promise<TcpAddress> {
    if (this.#settings.insecure) {
      const detail =
        "plain TCP between the nodes: any device in that network can read and change the data";
      context.emit({ type: "condition", code: "QUORATE_PLAIN_TEXT", detail, until: "restart" });
    }
    await context.certificates?.files.start();
    const listen = (): Promise<TcpAddress> => {
      if (this.#closing !== undefined) throw alreadyStarted("tcpTransport");
      return listener.listen();
    };
    return afterPredecessor(listen, {
      clock: this.#settings.clock,
      onWaiting: (incident) => context.emit({ type: "incident", ...incident }),
    });
  }

  async #release(): Promise<void> {
    if (this.#context === undefined) return;
    const { certificates, closings, names } = this.#context;
    this.#discovery.close();
    names.close();
    certificates?.files.close();
    await Promise.allSettled([this.#listening]);
    for (const link of this.#links.values()) link.close();
    await Promise.all([...closings, this.#listener?.close()]);
  }

  #dialListedPeers(): void {
    for (const peer of this.#directory.listedPeers) this.#link(peer)?.dialIfIdle();
  }

  /**
   * Returns the link to a peer, and creates it at its first use. Returns undefined for this node
   * itself.
   */
  #link(peer: string): PeerLink | undefined {
    const context = this.#context;
    if (context === undefined || peer === context.identity.nodeId) return undefined;
    if (!this.#links.has(peer)) this.#links.set(peer, new PeerLink(context, peer));
    return this.#links.get(peer);
  }
}
