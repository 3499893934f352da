// The network that `simulateDeploys` uses when there's a broker. Like NATS, it routes by node ID,
// so a message reaches every process with that ID, and nodes aren't notified when a peer exits.
//
// If the broker is partitioned, no error is reported. Each side simply discovers only its own
// nodes.

import {
  type FoundNode,
  type Message,
  type PeerDirectory,
  QuorateError,
  type Transport,
  type TransportReceiver,
} from "@quorate/contracts";
import type { SeededRandom } from "../world/random.ts";
import { type Host, later } from "./address-network.ts";

const MIN_DELAY_MS = 0.4;
const MAX_DELAY_MS = 6;
/** These match how long the NATS transport waits for responses. */
const COLLECT_MS = 250;
const PROBE_MS = 750;
const BROKER = "broker.internal:4222";

/**
 * A host whose transport has been started. `announced` is the address it advertises for discovery.
 */
type Client = Host & { readonly receiver: TransportReceiver; readonly announced: string };

export class BrokerNetwork {
  /** The probability that a message is lost. */
  loss = 0;
  readonly #random: SeededRandom;
  readonly #omission: () => number;
  readonly #clients = new Map<Host["process"], Client>();
  /** The addresses of the hosts on the far side of a broker partition. */
  #cutOff: ReadonlySet<string> = new Set();
  #isDown = false;
  #starts = 0;

  /**
   * `omission` returns the probability that a response arrives too late to be included in a lookup.
   */
  constructor(random: SeededRandom, omission: () => number) {
    this.#random = random;
    this.#omission = omission;
  }

  transport(host: Host): Transport {
    this.#starts += 1;
    const announced = `p${this.#starts}@host`;
    let peers: PeerDirectory = new Map();
    return {
      maxMessageBytes: 1024 * 1024,
      isRemote: true,
      discovery: {
        usesBroker: true,
        resolve: async () => this.#resolve(this.#connected(host)),
        identify: async (address) => this.#identify(this.#connected(host), address),
      },
      start: async (receiver) => {
        const client = { ...host, receiver, announced };
        this.#clients.set(host.process, client);
        this.#reportConnection(client);
      },
      setPeers: (directory) => {
        peers = new Map(directory);
      },
      send: (message) => {
        const sender = this.#clients.get(host.process);
        if (sender !== undefined && peers.has(message.to)) this.#send(sender, message);
      },
      close: async () => this.leave(host),
    };
  }

  leave({ process }: Host): void {
    this.#clients.delete(process);
  }

  /**
   * Partitions the broker, separating the given hosts from all the others. Pass an empty list to
   * heal the partition.
   */
  cutOff(addresses: readonly string[]): void {
    this.#cutOff = new Set(addresses);
  }

  isCut(one: string, other: string): boolean {
    return this.#isDown || this.#cutOff.has(one) !== this.#cutOff.has(other);
  }

  /** Takes the whole broker down, or brings it back up. */
  setDown(isDown: boolean): void {
    this.#isDown = isDown;
    for (const client of this.#clients.values()) this.#reportConnection(client);
  }

  #reportConnection({ process, receiver }: Client): void {
    if (this.#isDown) return;
    process.post(0, () => receiver.onEvent({ type: "brokerConnected", broker: BROKER }));
  }

  #send(sender: Client, message: Message): void {
    for (const { process, receiver } of this.#reachedBy(sender)) {
      if (receiver.identity.nodeId !== message.to || this.#random.chance(this.loss)) continue;
      process.post(this.#delayMs(), () => {
        if (!this.#clients.has(process)) return;
        receiver.onMessage(message, sender.receiver.identity.incarnation);
      });
    }
  }

  #resolve(caller: Client): Promise<readonly string[]> {
    const responds = (each: Client) => each === caller || !this.#random.chance(this.#omission());
    const responding = this.#reachedBy(caller).filter(responds);
    return later(caller.process, COLLECT_MS, () => responding.map(({ announced }) => announced));
  }

  #identify(caller: Client, address: string): Promise<FoundNode> {
    const reached = this.#random.chance(this.loss) ? [caller] : this.#reachedBy(caller);
    const found = reached.find(({ announced }) => announced === address);
    return later(caller.process, found === undefined ? PROBE_MS : 2 * this.#delayMs(), () => {
      if (found === undefined) {
        const message = `${address} isn't responding`;
        throw new QuorateError({ code: "QUORATE_PEER_UNREACHABLE", message });
      }
      const { nodeId, incarnation } = found.receiver.identity;
      const isCopy = found !== caller && incarnation === caller.receiver.identity.incarnation;
      return { nodeId, ownAddress: caller.announced, isCopy };
    });
  }

  #connected({ process }: Host): Client {
    const client = this.#clients.get(process);
    if (client !== undefined && !this.#isDown) return client;
    const message = `not connected to ${BROKER}`;
    throw new QuorateError({ code: "QUORATE_LOOKUP_FAILED", message });
  }

  #reachedBy(from: Host): readonly Client[] {
    return [...this.#clients.values()].filter(({ address }) => !this.isCut(from.address, address));
  }

  #delayMs(): number {
    return this.#random.between(MIN_DELAY_MS, MAX_DELAY_MS);
  }
}
