// A transport that listens on two others and sends on one. It only uses their public interface.
//
// Apart from what it listens on, a bridge behaves like the transport that it sends on, including how
// it discovers nodes. That's why it can join a cluster in which the others only have that one.

import type {
  Codec,
  Discovery,
  Message,
  PeerDirectory,
  Transport,
  TransportEvent,
  TransportReceiver,
} from "@quorate/contracts";
import {
  alreadyStarted,
  formatHostPort,
  type HostPort,
  parseHostPort,
} from "@quorate/contracts/adapter-kit";
import { isBrokerAddress, limitOf } from "@quorate/contracts/internal";
import { isBridgeNotice, noticeFor } from "./notice.ts";

/** Maps the old transport's ports to the new one's. */
export type PortMap = Readonly<Record<number, number>>;

type Sides<Side> = { readonly old: Side; readonly new: Side; readonly sendOn: "old" | "new" };

type Parts = Sides<Transport> & { readonly newPorts: PortMap };

/** Events about sending to a peer, which only matter for the transport that we send to it on. */
const SENDING_EVENTS: readonly TransportEvent["type"][] = [
  "peerConnected",
  "peerDisconnected",
  "peerUnreachable",
  "messagesDropped",
];

export class Bridge implements Transport {
  readonly name: string;
  readonly isBridge = true;
  readonly maxMessageBytes: number;
  readonly codec: Codec | undefined;
  readonly discovery: Discovery | undefined;
  readonly #parts: Parts;
  readonly #sender: Transport;
  readonly #other: Transport;
  /** The latest event from each transport that can't use its broker. */
  readonly #brokerFailures = new Map<Transport, TransportEvent>();
  /** The peers that we can only reach through the other transport's broker. */
  #behindBroker: ReadonlySet<string> = new Set();
  /** Events wait here until both transports have started, because they would wake the node. */
  #heldEvents: TransportEvent[] | undefined = [];
  #receiver: TransportReceiver | undefined;
  #closing: Promise<void> | undefined;

  constructor(parts: Parts) {
    const [sender, other] = senderFirst(parts);
    this.#parts = parts;
    this.#sender = sender;
    this.#other = other;
    this.name = bridgeNameOf(parts);
    this.codec = measuringCodec(sender, other);
    this.maxMessageBytes =
      this.codec === undefined ? Math.min(limitOf(sender), limitOf(other)) : sender.maxMessageBytes;
    const { discovery } = sender;
    this.discovery = discovery && {
      usesBroker: discovery.usesBroker,
      resolve: (name) => discovery.resolve(name),
      identify: (address) => discovery.identify(this.#addressOn(sender, address)),
    };
  }

  /** Stops Vue from wrapping this object in a proxy, which would break access to private fields. */
  get [Symbol.toStringTag](): string {
    return "Bridge";
  }

  get isRemote(): boolean | undefined {
    const transports = [this.#sender, this.#other];
    if (transports.some((each) => each.isRemote ?? usesBroker(each))) return true;
    return this.#sender.isRemote ?? this.#other.isRemote;
  }

  get warnings(): readonly string[] {
    return [this.#sender, this.#other].flatMap(({ warnings = [] }) => warnings);
  }

  async start(receiver: TransportReceiver): Promise<void> {
    if (this.#receiver !== undefined || this.#closing !== undefined) {
      throw alreadyStarted("bridgeTransports");
    }
    this.#receiver = receiver;
    const start = async (transport: Transport): Promise<void> =>
      transport.start({
        identity: receiver.identity,
        hasNamedMembers: receiver.hasNamedMembers,
        onMessage: (message, incarnation) => this.#onMessage(transport, message, incarnation),
        onEvent: (event) => this.#onEvent(transport, event),
      });
    try {
      await Promise.all([start(this.#sender), start(this.#other)]);
    } catch (error) {
      await this.close();
      throw error;
    }
    const held = this.#heldEvents ?? [];
    this.#heldEvents = undefined;
    for (const event of held) this.#emit(event);
  }

  setPeers(peers: PeerDirectory): void {
    // A node that has started sending through a broker stops advertising a `host:port` address.
    const needsBroker = usesBroker(this.#other) && !usesBroker(this.#sender);
    const withoutAddress = [...peers].filter(
      ([, address]) => needsBroker && isBrokerAddress(address),
    );
    const before = this.#behindBroker;
    this.#behindBroker = new Set(withoutAddress.map(([peer]) => peer));
    for (const transport of [this.#sender, this.#other]) {
      const directory = new Map<string, string | undefined>();
      for (const [peer, address] of peers) {
        if (this.#hasLeft(transport, address)) continue;
        directory.set(peer, address && this.#addressOn(transport, address));
      }
      transport.setPeers(directory);
    }
    // Clear any failure that the node remembers from the peer's previous address.
    for (const peer of this.#behindBroker) {
      if (!before.has(peer)) this.#emit({ type: "peerConnected", peer });
    }
  }

  send(message: Message): void {
    this.#transportTo(message.to).send(message);
    if (message.type === "announcement") this.#other.send(noticeFor(message));
  }

  close(): Promise<void> {
    this.#closing ??= this.#closeBoth();
    return this.#closing;
  }

  async #closeBoth(): Promise<void> {
    const closing = [this.#sender, this.#other].map(async (transport) => transport.close());
    // Wait for both even if one fails, so that the next process finds its ports free.
    await Promise.allSettled(closing);
    await Promise.all(closing);
  }

  #onMessage(transport: Transport, message: Message, incarnation: string): void {
    if (this.#heldEvents !== undefined || this.#closing !== undefined) return;
    if (isBridgeNotice(message)) return;
    this.#receiver?.onMessage(message, incarnation);
    if (message.type === "announcement" && transport !== this.#transportTo(message.from)) {
      this.#emit({ type: "peerOnOtherTransport", peer: message.from });
    }
  }

  #onEvent(transport: Transport, event: TransportEvent): void {
    const peer = SENDING_EVENTS.includes(event.type) && "peer" in event ? event.peer : undefined;
    if (peer !== undefined && transport !== this.#transportTo(peer)) return;
    this.#emit(event);
    if (event.type === "brokerConnected") {
      this.#brokerFailures.delete(transport);
      // The node only tracks one broker, so remind it if the other one is still unusable.
      for (const failure of this.#brokerFailures.values()) this.#emit(failure);
    } else if ("broker" in event) {
      this.#brokerFailures.set(transport, event);
    }
  }

  #emit(event: TransportEvent): void {
    if (this.#closing !== undefined) return;
    // An incident may explain why a transport is slow to start, so it can't wait.
    if (this.#heldEvents === undefined || event.type === "incident") this.#receiver?.onEvent(event);
    else this.#heldEvents.push(event);
  }

  #transportTo(peer: string): Transport {
    return this.#behindBroker.has(peer) ? this.#other : this.#sender;
  }

  /** Returns true if a peer's address shows that `transport` has no way to reach it. */
  #hasLeft(transport: Transport, address: string | undefined): boolean {
    const { old, newPorts } = this.#parts;
    if (address === undefined || usesBroker(transport)) return false;
    if (isBrokerAddress(address)) return usesBroker(this.#sender) || usesBroker(this.#other);
    const { port = 0 } = parseHostPort(address) ?? {};
    return transport === old && !(port in newPorts) && Object.values(newPorts).includes(port);
  }

  #addressOn(transport: Transport, address: string): string {
    return transport === this.#parts.new ? withNewPort(address, this.#parts.newPorts) : address;
  }
}

/** Returns the new transport's equivalent of an address, or the address itself if it has none. */
export function withNewPort(address: string, newPorts: PortMap): string {
  const parsed = parseHostPort(address);
  if (parsed === undefined || !(parsed.port in newPorts)) return address;
  return formatHostPort(onNewPort(parsed, newPorts));
}

/** Like `withNewPort`, but for a parsed address. */
export function onNewPort({ host, port }: HostPort, newPorts: PortMap): HostPort {
  return { host, port: newPorts[port] ?? port };
}

/** Returns the name that a node's status shows for a bridge between two transports. */
export function bridgeNameOf(sides: Sides<Pick<Transport, "name">>): string {
  const [sender, other] = senderFirst(sides).map(({ name = "a custom transport" }) => name);
  return `${sender} (also listening on ${other})`;
}

function senderFirst<Side>(sides: Sides<Side>): readonly [Side, Side] {
  return sides.sendOn === "old" ? [sides.old, sides.new] : [sides.new, sides.old];
}

/**
 * Returns the codec that the node measures to find out how large a command can be. An entry that's
 * accepted now may have to be replicated over either transport later, so this has the lower of their
 * limits and the larger of their encodings.
 */
function measuringCodec(sender: Transport, other: Transport): Codec | undefined {
  const [first, second = first] = [sender.codec, other.codec].filter((each) => each !== undefined);
  if (first === undefined || second === undefined) return undefined;
  return {
    name: first.name === second.name ? first.name : `${first.name} or ${second.name}`,
    maxBytes: Math.min(limitOf(sender), limitOf(other)),
    version: first.version,
    encode(envelope) {
      const [one, another] = [first.encode(envelope), second.encode(envelope)];
      return another.length > one.length ? another : one;
    },
    decode(bytes) {
      try {
        return first.decode(bytes);
      } catch {
        return second.decode(bytes);
      }
    },
  };
}

function usesBroker({ discovery }: Transport): boolean {
  return discovery?.usesBroker === true;
}
