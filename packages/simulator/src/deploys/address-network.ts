// The network used by `simulateDeploys`. Like TCP, it routes by address, so a message is only
// delivered if its recipient is still listening at the address that the sender has for it.

import {
  type FoundNode,
  type Message,
  type PeerDirectory,
  QuorateError,
  type Transport,
  type TransportEvent,
  type TransportReceiver,
} from "@quorate/contracts";
import type { Process } from "../ports/process.ts";
import type { SeededRandom } from "../world/random.ts";

const MIN_DELAY_MS = 0.2;
const MAX_DELAY_MS = 3;
/** How long it takes for a connection attempt to an unresponsive address to fail. */
const CONNECT_TIMEOUT_MS = 2000;
const UNREACHABLE = "QUORATE_PEER_UNREACHABLE";

/** A process and the address it listens on. */
export type Host = {
  readonly address: string;
  readonly process: Process;
  readonly lookUp: () => readonly string[];
};

/** A host whose transport has been started. */
type Listener = Host & {
  readonly receiver: TransportReceiver;
  peers: PeerDirectory;
  /** The state of the link to each peer, as last reported to the node. */
  readonly links: Map<string, Link>;
};

type Link = { readonly address: string | undefined; readonly target: Listener | undefined };

export class AddressNetwork {
  /** The probability that a message is lost. */
  loss = 0;
  readonly #random: SeededRandom;
  readonly #listeners = new Map<string, Listener>();
  /** The addresses on the far side of a partition. */
  #cutOff: ReadonlySet<string> = new Set();

  constructor(random: SeededRandom) {
    this.#random = random;
  }

  transport(host: Host): Transport {
    let peers: PeerDirectory = new Map();
    let self: Listener | undefined;
    return {
      maxMessageBytes: 1024 * 1024,
      discovery: {
        resolve: () => later(host.process, this.#delayMs(), host.lookUp),
        identify: (address) => this.#identify(host, address),
      },
      start: async (receiver) => {
        self = { ...host, receiver, peers, links: new Map() };
        this.#listeners.set(host.address, self);
        this.#updateLinks({ isSilent: false });
      },
      setPeers: (directory) => {
        peers = new Map(directory);
        if (self === undefined) return;
        self.peers = peers;
        this.#updateLinksOf(self, { isSilent: false });
      },
      send: (message) => {
        if (self !== undefined && host.process.isAlive) this.#send(self, message);
      },
      close: async () => {
        if (self !== undefined) this.leave(host, { isSilent: false });
        self = undefined;
      },
    };
  }

  /**
   * Removes a host from the network. If `isSilent` is set, its peers only notice after a timeout,
   * as they would after a power failure.
   */
  leave({ address, process }: Host, how: { readonly isSilent: boolean }): void {
    if (this.#listeners.get(address)?.process !== process) return;
    this.#listeners.delete(address);
    this.#updateLinks(how);
  }

  /**
   * Partitions the given addresses from all the others. Pass an empty list to heal the partition.
   */
  cutOff(addresses: readonly string[]): void {
    this.#cutOff = new Set(addresses);
    this.#updateLinks({ isSilent: true });
  }

  isCut(one: string, other: string): boolean {
    return this.#cutOff.has(one) !== this.#cutOff.has(other);
  }

  #send(sender: Listener, message: Message): void {
    const target = sender.links.get(message.to)?.target;
    if (target === undefined || this.#random.chance(this.loss)) return;
    target.process.post(this.#delayMs(), () => {
      if (this.#reach(sender, target.address) !== target) return;
      target.receiver.onMessage(message, sender.receiver.identity.incarnation);
    });
  }

  #identify(asker: Host, address: string): Promise<FoundNode> {
    const found = this.#random.chance(this.loss) ? undefined : this.#reach(asker, address);
    const isRejected = !this.isCut(asker.address, address) && this.#random.chance(0.5);
    const delayMs = found !== undefined || isRejected ? 2 * this.#delayMs() : CONNECT_TIMEOUT_MS;
    return later(asker.process, delayMs, () => {
      if (found === undefined) {
        throw new QuorateError({ code: UNREACHABLE, message: `${address} didn't respond` });
      }
      const { nodeId, incarnation } = found.receiver.identity;
      const own = this.#listeners.get(asker.address);
      const isCopy = found !== own && incarnation === own?.receiver.identity.incarnation;
      return { nodeId, ownAddress: asker.address, isCopy };
    });
  }

  #updateLinks(how: { readonly isSilent: boolean }): void {
    for (const listener of this.#listeners.values()) this.#updateLinksOf(listener, how);
  }

  #updateLinksOf(listener: Listener, { isSilent }: { readonly isSilent: boolean }): void {
    const { peers, links, receiver, process } = listener;
    for (const peer of links.keys()) if (!peers.has(peer)) links.delete(peer);
    for (const [peer, address] of peers) {
      if (peer === receiver.identity.nodeId) continue;
      const found = address === undefined ? undefined : this.#reach(listener, address);
      const target = found?.receiver.identity.nodeId === peer ? found : undefined;
      const before = links.get(peer);
      if (before !== undefined && before.address === address && before.target === target) continue;
      const link = { address, target };
      links.set(peer, link);
      const isLate = target === undefined && isSilent;
      process.post(isLate ? CONNECT_TIMEOUT_MS : MAX_DELAY_MS, () => {
        const isCurrent =
          links.get(peer) === link && this.#reach(listener, listener.address) === listener;
        if (isCurrent) receiver.onEvent(eventOf(peer, { before, link, found }));
      });
    }
  }

  #reach(from: Host, address: string): Listener | undefined {
    return this.isCut(from.address, address) ? undefined : this.#listeners.get(address);
  }

  #delayMs(): number {
    return this.#random.between(MIN_DELAY_MS, MAX_DELAY_MS);
  }
}

function eventOf(
  peer: string,
  { before, link, found }: { before: Link | undefined; link: Link; found: Listener | undefined },
): TransportEvent {
  if (link.target !== undefined) return { type: "peerConnected", peer };
  const type = before?.target === undefined ? "peerUnreachable" : "peerDisconnected";
  return found === undefined
    ? { type, peer, code: UNREACHABLE, detail: `${link.address} isn't responding` }
    : {
        type,
        peer,
        code: "QUORATE_NODE_MISMATCH",
        detail: `${link.address} belongs to a different node`,
      };
}

/**
 * Runs `work` after a delay and settles with its result. The promise never settles if the process
 * exits first.
 */
export function later<T>(process: Process, delayMs: number, work: () => T): Promise<T> {
  return new Promise<void>((resolve) => process.postResult(delayMs, resolve)).then(work);
}
