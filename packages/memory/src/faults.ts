// Injects network faults into any transport by dropping, duplicating, delaying or reordering
// messages, or by cutting links. A wrapped transport behaves just like the original until you
// configure a fault.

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

/** The faults to inject in one direction of a link. Probabilities range from 0 to 1. */
export type LinkFaults = {
  /** The probability that a message is lost. */
  readonly drop?: number;
  /** The probability that a message is sent twice. The two copies are delayed independently. */
  readonly duplicate?: number;
  /** Delays each message by a random time within this `[min, max]` range. */
  readonly delayMs?: readonly [number, number];
  /**
   * The probability that a message is held back so that the next one in the same direction
   * overtakes it. If no other message is sent, it's released after `holdMs`.
   */
  readonly reorder?: number;
};

/** A one-way link between two node IDs. Omit either end to match any node. */
export type FaultyLink = { readonly from?: string; readonly to?: string };

export type FaultyNetworkOptions = {
  readonly clock: Clock;
  /**
   * The source of randomness for faults and delays. Defaults to `Math.random`. Pass a seeded
   * generator to make runs reproducible.
   */
  readonly random?: Random;
  /**
   * The maximum time to hold a reordered message while waiting for the next one. Defaults to 50 ms,
   * and must be at least 0.
   */
  readonly holdMs?: number;
  /**
   * The maximum number of delayed or held messages across all wrapped transports. Messages beyond
   * this limit are dropped. Defaults to 10,000, and must be at least 1.
   */
  readonly maxWaiting?: number;
};

/** Counts how many times each kind of fault has been injected. */
export type FaultCounts = {
  readonly dropped: number;
  readonly duplicated: number;
  readonly delayed: number;
  readonly reordered: number;
  /** Messages blocked by a cut link or partition, at either the sender or the receiver. */
  readonly cut: number;
  /** Messages dropped because the `maxWaiting` limit was reached. */
  readonly overflowed: number;
};

/**
 * Controls fault injection for the transports in one process. If a cluster spans multiple
 * processes, each needs its own `FaultyNetwork`.
 */
export type FaultyNetwork = {
  /** Wraps `transport` so that it's affected by this network's faults. */
  wrap(transport: Transport): Transport;
  /**
   * Sets the faults for a one-way link. Pass `{}` to clear them. If more than one rule matches a
   * message, the most recently set rule wins.
   */
  set(link: FaultyLink, faults: LinkFaults): void;
  /** Drops all messages on a one-way link, including those that are currently delayed. */
  cut(link: FaultyLink): void;
  /**
   * Partitions the network into the given groups, replacing any previous partition. Nodes that
   * aren't in any group can still reach everyone.
   */
  partition(...groups: readonly (readonly string[])[]): void;
  /**
   * Removes all cuts, partitions and faults. Messages that are already delayed will still be sent.
   */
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
 * Creates a fault-injecting network, initially with no faults.
 *
 * Random faults are only applied at the sender. Cuts and partitions are also enforced at the
 * receiver, so they block messages even from processes whose transports aren't wrapped.
 */
export function faultyNetwork(options: FaultyNetworkOptions): FaultyNetwork {
  check(networkOptions, {
    name: "",
    value: options,
    hint: "Fix this `faultyNetwork()` option.",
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

/** State shared by all the transports wrapped by the same faulty network. */
type Shared = Required<FaultyNetworkOptions> & {
  readonly counts: Record<keyof FaultCounts, number>;
  /** The number of messages currently being delayed or held back. */
  waiting: number;
  readonly faultsOf: (message: Message) => LinkFaults;
  /**
   * Returns true if a cut or partition separates the sender from the receiver, and if so increments
   * `counts.cut`.
   */
  readonly isCut: (message: Direction) => boolean;
};

class FaultyTransport implements Transport {
  readonly discovery: Discovery | undefined;
  readonly #inner: Transport;
  readonly #network: Shared;
  #receiver: TransportReceiver | undefined;
  /**
   * Functions that cancel the timers for delayed and held messages, so that `close` can clean them
   * up.
   */
  readonly #waiting = new Set<() => void>();
  /** Maps each peer to a function that releases the message being held back for reordering. */
  readonly #held = new Map<string, () => void>();
  #isOpen = false;

  constructor(inner: Transport, network: Shared) {
    this.#inner = inner;
    this.#network = network;
    this.discovery = inner.discovery && this.#withCuts(inner.discovery);
  }

  /**
   * Stops Vue from wrapping this object in a reactive proxy, which would break access to private
   * fields.
   */
  get [Symbol.toStringTag](): string {
    return "FaultyTransport";
  }

  get name(): string | undefined {
    return this.#inner.name;
  }

  get isRemote(): boolean | undefined {
    return this.#inner.isRemote;
  }

  get warnings(): Transport["warnings"] {
    return this.#inner.warnings;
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
      ...receiver,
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
    // Hold this message back so that the next message to the same peer overtakes it.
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

  /** Wraps `discovery` so that it can't reach nodes on the other side of a cut or partition. */
  #withCuts(discovery: Discovery): Discovery {
    const { isCut } = this.#network;
    return {
      usesBroker: discovery.usesBroker,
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
   * Schedules a message to be sent after a delay. Returns a function that sends it immediately
   * instead, or undefined if the message was dropped because `maxWaiting` was reached.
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
      // Check again, because the link may have been cut while the message was waiting.
      if (!network.isCut(message)) this.#forward(message);
    };
    const cancelTimer = network.clock.schedule(network.clock.now() + delayMs, sendNow);
    this.#waiting.add(end);
    return sendNow;
  }

  #forward(message: Message): void {
    this.#inner.send(message);
    // Release any held message now that it's been overtaken. The callback also removes itself from
    // the map.
    this.#held.get(message.to)?.();
  }
}

function covers(link: FaultyLink, { from, to }: Direction): boolean {
  return (
    (link.from === undefined || link.from === from) && (link.to === undefined || link.to === to)
  );
}
