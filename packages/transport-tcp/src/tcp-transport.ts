// The TCP transport: one listener for incoming connections, and one link for each peer that it sends to.

import { handshakeFrame } from "@quorate/connection/internal";
import {
  type Discovery,
  type Envelope,
  type LoadedCertificate,
  type Message,
  type PeerDirectory,
  QuorateError,
  type Transport,
  type TransportEvent,
  type TransportIdentity,
  type TransportReceiver,
} from "@quorate/contracts";
import { alreadyStarted, printable } from "@quorate/contracts/adapter-kit";
import { checkArgument, shape } from "@quorate/contracts/internal";
import { Certificates } from "./certificates.ts";
import { Directory } from "./directory.ts";
import { TcpDiscovery } from "./discovery.ts";
import { codes } from "./handshake.ts";
import { Listener } from "./listener.ts";
import { Names } from "./names.ts";
import {
  parseAddress,
  readOptions,
  type Settings,
  type TcpAddress,
  type TcpTransportOptions,
} from "./options.ts";
import { PeerLink } from "./peer-link.ts";

/** A transport over TCP. `await using` closes it. */
export type TcpTransport = Transport & {
  /** Where it listens, with the port that the system chose; undefined before `start` has resolved. */
  readonly address: TcpAddress | undefined;
  /** The certificate in use; undefined before `start` and without `tls`. */
  readonly certificate: LoadedCertificate | undefined;
  /** Bytes that wait to be written, per peer that has been dialled or sent to. */
  queuedBytes(peer: string): number;
  [Symbol.asyncDispose](): Promise<void>;
};

/**
 * Makes a transport that carries messages in frames over TCP. With `secret` or `tls`, connections
 * are encrypted and both ends are authenticated. Without them, the transport accepts only loopback
 * addresses, unless `insecure` is set.
 *
 * `start` rejects with `QUORATE_ADDRESS_IN_USE` or `QUORATE_ADDRESS_UNUSABLE` if it cannot listen, with
 * `QUORATE_TLS_UNUSABLE` or `QUORATE_CERTIFICATE_MISMATCH` if this server cannot prove its name, and with
 * `QUORATE_OPTIONS_INVALID` if names are too long. Messages of one turn of the event loop to one peer and lane leave in
 * one write. Delivery is in order per connection; after a reconnect, messages may be missing but are never repeated.
 *
 * @throws QuorateError `QUORATE_OPTIONS_INVALID` if an option is out of range, `QUORATE_TLS_REQUIRED` if an address needs
 * encryption.
 */
export function tcpTransport(options: TcpTransportOptions): TcpTransport {
  return new RunningTransport(readOptions(options));
}

/** Options of `tcp`: those of `tcpTransport` besides addresses. */
export type TcpOptions = Omit<TcpTransportOptions, "listen" | "peers"> & {
  /** Where to listen, if not at the member's own address. */
  readonly listen?: TcpAddress;
};

/**
 * Returns a function that makes the transport of a member from its address, `host:port`. The addresses of the other members come
 * from the node.
 *
 * The function throws `QUORATE_OPTIONS_INVALID` for an address that cannot be used, and what `tcpTransport` throws.
 *
 * @example
 * await startNode({ members: { a: "10.0.0.1:7100", b: "10.0.0.2:7100", c: "10.0.0.3:7100" }, transport: tcp({ codec }), … });
 */
export function tcp(options: TcpOptions): (address: string) => TcpTransport {
  checkArgument(shape.object({ codec: shape.anyObject }), "options", options);
  return (address) => {
    const listen = options.listen ?? parseAddress(address);
    if (listen === undefined) {
      throw new QuorateError({
        code: "QUORATE_OPTIONS_INVALID",
        message: `the member's address must be host:port, not ${JSON.stringify(address)}`,
        hint: 'correct the address in `members`, for example "10.0.0.1:7100"',
        details: { address },
      });
    }
    return tcpTransport({ ...options, listen, peers: {} });
  };
}

/** The state that all connections of a started transport share. */
export type Context = {
  readonly identity: TransportIdentity;
  readonly settings: Settings;
  readonly directory: Directory;
  readonly names: Names;
  /** Undefined without `tls`. */
  readonly certificates: Certificates | undefined;
  /** The outgoing links, by peer. */
  readonly links: Map<string, PeerLink>;
  /** One promise for every dialled socket that is not gone yet. */
  readonly closings: Set<Promise<void>>;
  readonly deliver: (envelope: Envelope) => void;
  readonly emit: (event: TransportEvent) => void;
};

class RunningTransport implements TcpTransport {
  readonly maxMessageBytes: number;
  readonly discovery: Discovery | undefined;
  readonly #discovery = new TcpDiscovery();
  readonly #settings: Settings;
  readonly #directory: Directory;
  #address: TcpAddress | undefined;
  #context: Context | undefined;
  #listener: Listener | undefined;
  /** The port can be released only after the attempt to listen has ended, either way. */
  #listening: Promise<TcpAddress> | undefined;
  #closing: Promise<void> | undefined;

  constructor(settings: Settings) {
    this.#settings = settings;
    this.#directory = new Directory(settings.peers);
    this.maxMessageBytes = settings.limits.maxMessageBytes;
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

  get certificate(): LoadedCertificate | undefined {
    return this.#context?.certificates?.loaded;
  }

  async start(receiver: TransportReceiver): Promise<void> {
    if (this.#context !== undefined || this.#closing !== undefined)
      throw alreadyStarted("tcpTransport");
    const { identity } = receiver;
    // Encode the longest `hello` now, to report names that are too long at the start and not at the first connection.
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
    this.#dialStanding();
  }

  setPeers(peers: PeerDirectory): void {
    if (this.#closing !== undefined) return;
    const directory = this.#directory;
    const links = this.#context?.links ?? new Map<string, PeerLink>();
    const before = [...links].map(([peer, link]) => ({
      peer,
      link,
      address: directory.whereabouts(peer),
      wasListed: directory.standing.includes(peer),
    }));
    directory.replace(peers);
    for (const { peer, link, address, wasListed } of before) {
      // The receiver of an earlier event of this loop may have called `setPeers` again.
      if (links.get(peer) !== link) continue;
      const next = directory.whereabouts(peer);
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
    if (this.#address !== undefined) this.#dialStanding();
  }

  send(message: Message): void {
    if (this.#context === undefined || this.#address === undefined || this.#closing !== undefined)
      return;
    if (this.#directory.isAllowed(message.to)) this.#link(message.to)?.send(message);
  }

  queuedBytes(peer: string): number {
    return this.#context?.links.get(peer)?.queuedBytes ?? 0;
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
      settings,
      directory: this.#directory,
      names: new Names(settings),
      certificates: settings.tls && new Certificates(settings.tls, { identity, settings, emit }),
      links: new Map(),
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
        "plain TCP between the servers: any device in that network can read and change the data";
      context.emit({ type: "transportWarning", code: "QUORATE_PLAIN_TEXT", detail });
    }
    await context.certificates?.files.start();
    if (this.#closing !== undefined) throw alreadyStarted("tcpTransport");
    return listener.listen();
  }

  async #release(): Promise<void> {
    if (this.#context === undefined) return;
    const { certificates, links, closings, names } = this.#context;
    this.#discovery.close();
    names.close();
    certificates?.files.close();
    await Promise.allSettled([this.#listening]);
    for (const link of links.values()) link.close();
    await Promise.all([...closings, this.#listener?.close()]);
  }

  #dialStanding(): void {
    for (const peer of this.#directory.standing) this.#link(peer)?.dialIfIdle();
  }

  /** The link to a peer, made at first use; undefined for this server itself. */
  #link(peer: string): PeerLink | undefined {
    const context = this.#context;
    if (context === undefined || peer === context.identity.nodeId) return undefined;
    if (!context.links.has(peer)) context.links.set(peer, new PeerLink(context, peer));
    return context.links.get(peer);
  }
}
