// A faulty network around any transport: loses, duplicates, delays and reorders messages, and cuts links. Without faults it
// changes nothing.

import type {
  Clock,
  Discovery,
  Message,
  PeerDirectory,
  Random,
  Transport,
  TransportReceiver,
} from "@quorate/contracts";
import { check, shape } from "@quorate/contracts/internal";
import { noAnswer } from "./discovery.ts";
import { queueFull } from "./transport.ts";

/** The faults of one direction; probabilities are 0 to 1. */
export type LinkFaults = {
  /** Chance to be lost. */
  readonly drop?: number;
  /** Chance to be sent twice; each copy has a delay of its own. */
  readonly duplicate?: number;
  /** Every message waits between these two, in ms. */
  readonly delayMs?: readonly [number, number];
  /** Chance to be held back until the next message in this direction has gone, or `holdMs` have passed. */
  readonly reorder?: number;
};

/** One direction between two servers. A missing end means every server. */
export type FaultyLink = { readonly from?: string; readonly to?: string };

export type FaultyNetworkOptions = {
  readonly clock: Clock;
  /** Decides about chances and delays. Default `Math.random`; give a seeded one to repeat a run. */
  readonly random?: Random;
  /** How long a message that is to be overtaken waits for the next one, in ms. Default 50, at least 0. */
  readonly holdMs?: number;
  /** Messages that wait in all wrapped transports together; more are lost. Default 10,000, at least 1. */
  readonly maxWaiting?: number;
};

/** How often each fault has happened. */
export type FaultCounts = {
  readonly dropped: number;
  readonly duplicated: number;
  readonly delayed: number;
  readonly reordered: number;
  /** Messages that a cut or a partition kept away, on either side. */
  readonly cut: number;
  /** Messages that were lost because too many waited. */
  readonly overflowed: number;
};

/** The faults of one process; wraps one transport or many. In a cluster of processes, each has its own. */
export type FaultyNetwork = {
  /** The same transport with this network's faults. */
  wrap(transport: Transport): Transport;
  /** From now on these are the faults of a direction; `{}` ends them. The latest call that names a direction counts. */
  set(link: FaultyLink, faults: LinkFaults): void;
  /** Drops every message in this direction, including delayed ones. */
  cut(link: FaultyLink): void;
  /** Cuts the links between groups; a server in no group keeps all its links. Replaces an earlier partition. */
  partition(...groups: readonly (readonly string[])[]): void;
  /** Ends all cuts, the partition and all faults. Delayed messages are still sent. */
  heal(): void;
  readonly counts: FaultCounts;
};

const { callback, duration, object, optional, port, wholeNumber } = shape;

const networkOptions = object<FaultyNetworkOptions>({
  clock: port("a clock", "now", "schedule", "defer"),
  random: optional(callback),
  holdMs: optional(duration),
  maxWaiting: optional(wholeNumber({ from: 1 })),
});

/**
 * Makes a network without faults.
 *
 * Faults strike once, on the sender's side; cuts and partitions also keep away what arrives from a process without faults.
 */
export function faultyNetwork(options: FaultyNetworkOptions): FaultyNetwork {
  check(networkOptions, {
    name: "",
    value: options,
    hint: "Correct this option of faultyNetwork.",
  });
  const { clock, random = Math.random, holdMs = 50, maxWaiting = 10_000 } = options;
  const counts = { dropped: 0, duplicated: 0, delayed: 0, reordered: 0, cut: 0, overflowed: 0 };
  let rules: readonly { readonly link: FaultyLink; readonly faults: LinkFaults }[] = [];
  let cuts: FaultyLink[] = [];
  let groups: readonly (readonly string[])[] = [];

  const faultsOf = (message: Message) =>
    rules.findLast(({ link }) => covers(link, message))?.faults ?? {};
  const isCut = (message: Direction): boolean => {
    const groupOf = (server: string) => groups.find((group) => group.includes(server));
    const [sender, receiver] = [groupOf(message.from), groupOf(message.to)];
    const isApart = sender !== undefined && receiver !== undefined && sender !== receiver;
    if (!isApart && !cuts.some((link) => covers(link, message))) return false;
    counts.cut += 1;
    return true;
  };
  const shared: Shared = { clock, random, holdMs, maxWaiting, counts, waiting: 0, faultsOf, isCut };

  return {
    wrap: (transport) => new FaultyTransport(transport, shared),
    set(link, faults) {
      rules = [
        ...rules.filter((rule) => rule.link.from !== link.from || rule.link.to !== link.to),
        { link, faults },
      ];
    },
    cut: (link) => void cuts.push(link),
    partition: (...parts) => void (groups = parts),
    heal() {
      rules = [];
      cuts = [];
      groups = [];
    },
    get counts() {
      return { ...counts };
    },
  };
}

type Direction = Required<FaultyLink>;

/** The state that the transports of one faulty network share. */
type Shared = Required<FaultyNetworkOptions> & {
  readonly counts: Record<keyof FaultCounts, number>;
  /** Number of messages that are delayed or held back. */
  waiting: number;
  readonly faultsOf: (message: Message) => LinkFaults;
  /** Whether a cut or a partition separates sender and receiver; counts the message if so. */
  readonly isCut: (message: Direction) => boolean;
};

class FaultyTransport implements Transport {
  readonly discovery: Discovery | undefined;
  readonly #inner: Transport;
  readonly #network: Shared;
  #receiver: TransportReceiver | undefined;
  /** Ends the waiting of each message that waits. */
  readonly #waiting = new Set<() => void>();
  /** By peer: sends the message that is held back until the next one has gone. */
  readonly #held = new Map<string, () => void>();
  #isOpen = false;

  constructor(inner: Transport, network: Shared) {
    this.#inner = inner;
    this.#network = network;
    this.discovery = inner.discovery && this.#withCuts(inner.discovery);
  }

  /** Keeps Vue from wrapping this object in a proxy, which has no private fields. */
  get [Symbol.toStringTag](): string {
    return "FaultyTransport";
  }

  get maxMessageBytes(): number {
    return this.#inner.maxMessageBytes;
  }

  async start(receiver: TransportReceiver): Promise<void> {
    this.#receiver = receiver;
    await this.#inner.start({
      identity: receiver.identity,
      onMessage: (message, incarnation) => {
        if (!this.#network.isCut(message)) receiver.onMessage(message, incarnation);
      },
      onEvent: (event) => receiver.onEvent(event),
    });
    this.#isOpen = true;
  }

  setPeers(peers: PeerDirectory): void {
    this.#inner.setPeers(peers);
  }

  send(message: Message): void {
    const { counts, random, faultsOf, isCut, holdMs } = this.#network;
    const { drop, duplicate, reorder } = faultsOf(message);
    const happens = (chance: number | undefined) => chance !== undefined && random() < chance;
    if (!this.#isOpen || isCut(message)) return;
    if (happens(drop)) {
      counts.dropped += 1;
      return;
    }
    if (happens(duplicate)) {
      counts.duplicated += 1;
      this.#delay(message);
    }
    if (!happens(reorder) || this.#held.has(message.to)) return this.#delay(message);
    // Let the next message in this direction overtake.
    counts.reordered += 1;
    const sendNow = this.#later(message, holdMs);
    if (sendNow !== undefined) this.#held.set(message.to, sendNow);
  }

  close(): Promise<void> {
    this.#isOpen = false;
    for (const end of this.#waiting) end();
    this.#held.clear();
    return this.#inner.close();
  }

  /** A server behind a cut or a partition does not answer. */
  #withCuts(discovery: Discovery): Discovery {
    const { isCut } = this.#network;
    return {
      resolve: (name) => discovery.resolve(name),
      identify: async (address) => {
        const found = await discovery.identify(address);
        const from = this.#receiver?.identity.nodeId;
        const to = found.nodeId;
        if (from === undefined || from === to) return found;
        if (isCut({ from, to }) || isCut({ from: to, to: from })) throw noAnswer(address);
        return found;
      },
    };
  }

  #delay(message: Message): void {
    const { counts, random, faultsOf } = this.#network;
    const [leastMs, mostMs] = faultsOf(message).delayMs ?? [0, 0];
    const delayMs = leastMs + random() * (mostMs - leastMs);
    if (delayMs > 0) {
      counts.delayed += 1;
      this.#later(message, delayMs);
    } else this.#forward(message);
  }

  /** Sends after a while. Returns a function that sends at once; undefined if too many wait already. */
  #later(message: Message, delayMs: number): (() => void) | undefined {
    const network = this.#network;
    if (network.waiting >= network.maxWaiting) {
      network.counts.overflowed += 1;
      this.#receiver?.onEvent(queueFull(message));
      return undefined;
    }
    network.waiting += 1;
    const end = (): void => {
      cancelTimer();
      this.#waiting.delete(end);
      network.waiting -= 1;
    };
    const sendNow = (): void => {
      end();
      if (this.#held.get(message.to) === sendNow) this.#held.delete(message.to);
      // A partition that came up meanwhile also stops what is under way.
      if (!network.isCut(message)) this.#forward(message);
    };
    const cancelTimer = network.clock.schedule(network.clock.now() + delayMs, sendNow);
    this.#waiting.add(end);
    return sendNow;
  }

  #forward(message: Message): void {
    this.#inner.send(message);
    // Sending the message that was held back also removes it from the map.
    this.#held.get(message.to)?.();
  }
}

function covers(link: FaultyLink, { from, to }: Direction): boolean {
  return (
    (link.from === undefined || link.from === from) && (link.to === undefined || link.to === to)
  );
}
