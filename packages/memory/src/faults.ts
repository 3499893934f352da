// Injects network faults into any transport: it drops, duplicates, delays and reorders messages,
// and cuts links. Until a fault is set, a wrapped transport behaves like the original.

import type {
  Clock,
  Discovery,
  Message,
  PeerDirectory,
  Random,
  Transport,
  TransportReceiver,
} from "@quorate/contracts";
import { check, schema } from "@quorate/contracts/adapter-kit";
import { noResponse } from "./discovery.ts";
import { queueFull } from "./transport.ts";

/** The faults in one direction of a link. Probabilities range from 0 to 1. */
export type LinkFaults = {
  /** The probability that a message is lost. */
  readonly drop?: number;
  /** The probability that a message is sent twice. Each copy has its own delay. */
  readonly duplicate?: number;
  /** The minimum and the maximum of the random delay of each message. */
  readonly delayMs?: readonly [number, number];
  /**
   * The probability that a message is held back until the next message in this direction has been
   * sent, or until `holdMs` have passed.
   */
  readonly reorder?: number;
};

/** One direction between two node ids. An omitted end matches every node. */
export type FaultyLink = { readonly from?: string; readonly to?: string };

export type FaultyNetworkOptions = {
  readonly clock: Clock;
  /** Chooses faults and delays. Default `Math.random`. Pass a seeded generator to repeat a run. */
  readonly random?: Random;
  /**
   * The longest time for which a reordered message waits for the next message. Default 50, at
   * least 0.
   */
  readonly holdMs?: number;
  /**
   * The maximum number of delayed and held messages in all wrapped transports together. Further
   * messages are dropped. Default 10,000, at least 1.
   */
  readonly maxWaiting?: number;
};

/** How often each fault has happened. */
export type FaultCounts = {
  readonly dropped: number;
  readonly duplicated: number;
  readonly delayed: number;
  readonly reordered: number;
  /** Messages that a cut or a partition stopped, at the sender or at the receiver. */
  readonly cut: number;
  /** Messages that were dropped because of `maxWaiting`. */
  readonly overflowed: number;
};

/**
 * Controls the faults of the transports in one process. In a cluster of several processes, each
 * process has its own `FaultyNetwork`.
 */
export type FaultyNetwork = {
  /** Returns a transport that adds the faults of this network to `transport`. */
  wrap(transport: Transport): Transport;
  /**
   * Sets the faults of a direction; `{}` removes them. If several calls match a message, the latest
   * call applies.
   */
  set(link: FaultyLink, faults: LinkFaults): void;
  /** Drops every message in this direction, including delayed ones. */
  cut(link: FaultyLink): void;
  /**
   * Cuts the links between the groups, and replaces any earlier partition. A node that is in no
   * group keeps all its links.
   */
  partition(...groups: readonly (readonly string[])[]): void;
  /** Ends all cuts, the partition and all faults. Delayed messages are still sent. */
  heal(): void;
  readonly counts: FaultCounts;
};

const { callback, duration, exactObject, optional, port, wholeNumber } = schema;

const networkOptions = exactObject<FaultyNetworkOptions>({
  clock: port("a clock", "now", "schedule", "defer"),
  random: optional(callback),
  holdMs: optional(duration),
  maxWaiting: optional(wholeNumber({ from: 1 })),
});

/**
 * Creates a network that has no faults yet.
 *
 * Random faults are applied once, at the sender. Cuts and partitions also apply at the receiver, so
 * they stop messages from processes whose transports are not wrapped.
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
    const sender = groupOf(message.from);
    const receiver = groupOf(message.to);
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
    cut(link) {
      cuts.push(link);
    },
    partition(...newGroups) {
      groups = newGroups;
    },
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
  /** The number of messages that are delayed or held back. */
  waiting: number;
  readonly faultsOf: (message: Message) => LinkFaults;
  /**
   * Returns true, and counts the message, if a cut or a partition separates sender and receiver.
   */
  readonly isCut: (message: Direction) => boolean;
};

class FaultyTransport implements Transport {
  readonly discovery: Discovery | undefined;
  readonly #inner: Transport;
  readonly #network: Shared;
  #receiver: TransportReceiver | undefined;
  /** For each delayed or held message, a function that cancels its timer. */
  readonly #waiting = new Set<() => void>();
  /** For each peer, a function that sends the message that is held back for reordering. */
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

  get name(): string | undefined {
    return this.#inner.name;
  }

  get isRemote(): boolean | undefined {
    return this.#inner.isRemote;
  }

  get maxMessageBytes(): number {
    return this.#inner.maxMessageBytes;
  }

  get codec(): Transport["codec"] {
    return this.#inner.codec;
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
    if (!happens(reorder) || this.#held.has(message.to)) {
      this.#delay(message);
      return;
    }
    // Hold the message back, so that the next message in this direction overtakes it.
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

  /** Wraps a discovery so that nodes behind a cut or a partition are unreachable. */
  #withCuts(discovery: Discovery): Discovery {
    const { isCut } = this.#network;
    return {
      resolve: (name) => discovery.resolve(name),
      identify: async (address) => {
        const found = await discovery.identify(address);
        const from = this.#receiver?.identity.nodeId;
        const to = found.nodeId;
        if (from === undefined || from === to) return found;
        if (isCut({ from, to }) || isCut({ from: to, to: from })) throw noResponse(address);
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

  /**
   * Sends the message after a delay. Returns a function that sends it at once instead, or undefined
   * if the message was dropped because of `maxWaiting`.
   */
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
      // A link may have been cut while the message was waiting.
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
