// Observes one node for operators. The node calls it for each event, message and disk write. It has
// no timers.

import { type Clock, type LoadedCertificate, type Message, systemClock } from "@quorate/contracts";
import { checkArgument, shape } from "@quorate/contracts/internal";
import type { NodeId, Ready, TimingOptions } from "@quorate/core";
import type { NodeEvent } from "../api.ts";
import type { Input } from "../raft/loop.ts";
import { type ElectionCompleted, Elections } from "./elections.ts";
import { EventHistory } from "./event-history.ts";
import type { Notice } from "./event-kinds.ts";
import { Measurements, type MessageFacts, type WriteFacts } from "./measurements.ts";

/**
 * The last error of a connection. `timeMs` counts from 1970; `current` is true until the connection
 * works again.
 */
export type LinkError = {
  readonly code: string;
  readonly detail: string;
  readonly timeMs: number;
  readonly current: boolean;
};

/** The connection to the broker of a transport such as NATS. */
export type BrokerStatus = {
  readonly name: string;
  readonly connected: boolean;
  readonly lastError?: LinkError | undefined;
};

/** The node's id and clocks. Defaults: the system's monotonic clock and `Date.now`. */
export type MonitorOptions = {
  /** Default: the id of the node that gets this monitor. */
  readonly id?: NodeId | undefined;
  readonly clock?: Clock;
  readonly wallClock?: () => number;
};

/** A message or a disk write as plain data, so that a worker thread can report it. */
export type Observation = { readonly atMs: number } & (
  | { readonly type: "sent" | "received"; readonly message: MessageFacts }
  | { readonly type: "write"; readonly write: WriteFacts }
  | { readonly type: "persisted"; readonly sequence: number }
);

type Timing = Pick<TimingOptions, "electionTimeoutMs" | "heartbeatMs">;
type Calls = Readonly<Record<"proposals" | "reads", { readonly size: number }>>;
type Peer = { lastError?: LinkError };

/** Bounds the table of peers: remote hosts choose the ids of refused ones. */
const MAX_PEERS = 256;
const SETTLE_MS = 1000;
/** Transports report repeated drops at intervals, so one report counts for this long. */
const DROP_COUNTS_MS = 60_000;

/**
 * The recent events, connection errors and measurements of one node. `startNode` creates one:
 * `node.monitor`.
 */
export class NodeMonitor {
  readonly history: EventHistory = new EventHistory();
  readonly elections: Elections;
  readonly measurements: Measurements;
  readonly peers: Map<NodeId, Peer> = new Map();
  /** The certificates by their use. The transport's is `peer`; programs may add theirs. */
  readonly certificates: Map<string, LoadedCertificate> = new Map();
  /** When the transport last dropped a message to each peer because of its size; monotonic ms. */
  readonly #tooLargeAtMs = new Map<NodeId, number>();
  readonly wallClock: () => number;
  broker: BrokerStatus | undefined;
  lastElection: ElectionCompleted | undefined;
  /** Replaced by the node's own when it starts. */
  timing: Timing = { electionTimeoutMs: [150, 300], heartbeatMs: 50 };
  #calls: Calls | undefined;
  /** The last written entry, and since when the commit index has stayed below it. */
  readonly #written: { index: number; waitsSinceMs: number | undefined } = {
    index: 0,
    waitsSinceMs: undefined,
  };
  readonly #clock: Clock;
  #leaderlessSinceMs: number | undefined;
  #isFirstCommit = false;
  readonly #commit = { index: 0, atMs: 0 };
  /** Two earlier commit indexes, at least a second apart. */
  #checkpoint = { index: 0, atMs: 0, previousIndex: 0 };

  constructor(options: MonitorOptions) {
    checkArgument(
      shape.object({ id: shape.optional(shape.text), wallClock: shape.optional(shape.callback) }),
      "options",
      options,
    );
    const { id = "this node", clock = systemClock, wallClock = Date.now } = options;
    this.#clock = clock;
    this.wallClock = wallClock;
    this.#leaderlessSinceMs = clock.now();
    this.measurements = new Measurements(clock);
    this.elections = new Elections(id, clock.now());
  }

  /** Keeps Vue from wrapping this object in a proxy, which has no private fields. */
  get [Symbol.toStringTag](): string {
    return "NodeMonitor";
  }

  /** Called by the node, because a random id is known only after its store is loaded. */
  setNodeId(id: NodeId): void {
    checkArgument(shape.text, "id", id);
    this.elections.id = id;
  }

  /** The time since this node last had a leader; 0 while it has one. */
  get leaderlessMs(): number {
    return this.#leaderlessSinceMs === undefined
      ? 0
      : Math.round(this.#clock.now() - this.#leaderlessSinceMs);
  }

  /** The time since the last message of a leader, or since the start. */
  get leaderContactMs(): number {
    return Math.round(this.#clock.now() - this.elections.contactMs);
  }

  /** An index that was committed at least a second ago. A member that lacks it is behind. */
  get settledIndex(): number {
    const beforeMs = this.#clock.now() - SETTLE_MS;
    if (this.#commit.atMs <= beforeMs) return this.#commit.index;
    return this.#checkpoint.atMs <= beforeMs
      ? this.#checkpoint.index
      : this.#checkpoint.previousIndex;
  }

  /** How long entries have waited without any commit. */
  get commitWaitMs(): number {
    const { waitsSinceMs } = this.#written;
    return waitsSinceMs === undefined ? 0 : Math.round(this.#clock.now() - waitsSinceMs);
  }

  /** True if the transport has recently dropped a message to this peer because of its size. */
  hasDroppedLargeMessage(peer: NodeId): boolean {
    return this.#clock.now() - (this.#tooLargeAtMs.get(peer) ?? -Infinity) < DROP_COUNTS_MS;
  }

  /** Returns the numbers of waiting calls. */
  queues(): Readonly<Record<keyof Calls, number | undefined>> {
    return { proposals: this.#calls?.proposals.size, reads: this.#calls?.reads.size };
  }

  /** Records an event that does not come from the node itself. */
  record(event: Notice | ElectionCompleted): void {
    if (event.type === "electionCompleted") {
      if (event.term <= (this.lastElection?.term ?? 0)) return;
      this.lastElection = event;
    }
    this.history.add(event, this.wallClock());
  }

  /** Called by the node when it starts. Returns the places where it records its calls. */
  attach(timing: Timing, calls: Calls): Measurements["operations"] {
    this.timing = timing;
    this.#calls = calls;
    return this.measurements.operations;
  }

  /** Called by an ephemeral node that has dropped its data. Its terms and indexes begin again. */
  restart(id: NodeId): void {
    this.elections.restart(id);
    this.lastElection = undefined;
    this.#written.index = 0;
    this.#written.waitsSinceMs = undefined;
    this.#commit.index = 0;
    this.#checkpoint = { index: 0, atMs: 0, previousIndex: 0 };
  }

  /** Called by the node. An event of a worker thread has happened `delayMs` ago. */
  onEvent(event: NodeEvent, delayMs = 0): void {
    const nowMs = this.#clock.now() - delayMs;
    if (event.type === "commitAdvanced") return this.#onCommit(event, nowMs);
    if (event.type === "leaderChanged") {
      this.#isFirstCommit = true;
      if (this.#written.waitsSinceMs !== undefined) this.#written.waitsSinceMs = nowMs;
      this.#leaderlessSinceMs = event.leaderId === undefined ? nowMs : undefined;
    }
    if (event.type === "certificateLoaded") {
      const { type: _type, ...certificate } = event;
      this.certificates.set("peer", certificate);
    }
    this.elections.onEvent(event, nowMs);
    this.measurements.onEvent(event);
    this.#updateLinks(event);
    this.history.add(event, this.wallClock() - Math.round(delayMs));
  }

  /** Called by the node. */
  onReady({ messages, write }: Ready, atMs: number): void {
    for (const message of messages) this.observe({ type: "sent", message: factsOf(message), atMs });
    if (write === undefined) return;
    const { sequence, entries } = write;
    const sizeBytes = entries.reduce((sum, { data }) => sum + data.byteLength, 0);
    const facts = { sequence, count: entries.length, sizeBytes, lastIndex: entries.at(-1)?.index };
    this.observe({ type: "write", write: facts, atMs });
  }

  /** Called by the node. */
  onInput(input: Input): void {
    if (input.type === "persisted") {
      this.observe({ type: "persisted", sequence: input.sequence, atMs: this.#clock.now() });
    } else if (input.type === "message") {
      this.observe({ type: "received", message: factsOf(input.message), atMs: input.now });
    }
  }

  /** Called by the two methods above, or with what they have found in a worker thread. */
  observe(observation: Observation): void {
    const { atMs } = observation;
    switch (observation.type) {
      case "sent":
        this.elections.onSent(observation.message);
        return this.measurements.onSent(observation.message, atMs);
      case "received":
        // A broker reports no connections to peers.
        if (this.broker !== undefined) resolveError(this.peers.get(observation.message.from));
        this.elections.onReceived(observation.message, atMs);
        return this.measurements.onReceived(observation.message, atMs);
      case "write":
        this.#written.index = observation.write.lastIndex ?? this.#written.index;
        if (this.#written.index > this.#commit.index) this.#written.waitsSinceMs ??= atMs;
        return this.measurements.onWrite(observation.write, atMs);
      case "persisted":
        return this.measurements.onPersisted(observation.sequence, atMs);
    }
  }

  #onCommit(event: Extract<NodeEvent, { type: "commitAdvanced" }>, nowMs: number): void {
    this.#commit.index = event.commitIndex;
    this.#commit.atMs = nowMs;
    this.#written.waitsSinceMs = event.commitIndex < this.#written.index ? nowMs : undefined;
    const { index, atMs } = this.#checkpoint;
    if (nowMs - atMs >= SETTLE_MS) this.#checkpoint = { ...this.#commit, previousIndex: index };
    if (!this.#isFirstCommit) return;
    this.#isFirstCommit = false;
    this.history.add(event, this.wallClock());
    const election = this.elections.onCommit(nowMs, this.wallClock);
    if (election !== undefined) this.record(election);
  }

  #updateLinks(event: NodeEvent): void {
    if (event.type === "peerConnected") resolveError(this.peers.get(event.peer));
    else if (event.type === "peerDisconnected" || event.type === "peerUnreachable") {
      this.peers.set(event.peer, { lastError: this.#linkError(event) });
    } else if (event.type === "peerRefused") {
      if (this.peers.size >= MAX_PEERS || this.peers.get(event.peer)?.lastError?.current === true) {
        return;
      }
      // Any host can claim this id, so the refusal does not mark the connection as broken.
      this.peers.set(event.peer, { lastError: { ...this.#linkError(event), current: false } });
    } else if (event.type === "messagesDropped" && event.reason === "tooLarge") {
      if (event.lane === "append") this.#tooLargeAtMs.set(event.peer, this.#clock.now());
    } else if (event.type === "brokerConnected") {
      const last = this.broker?.lastError;
      this.broker = {
        name: event.broker,
        connected: true,
        lastError: last && { ...last, current: false },
      };
    } else if (event.type === "brokerDisconnected" || event.type === "brokerUnreachable") {
      this.broker = { name: event.broker, connected: false, lastError: this.#linkError(event) };
    } else if (event.type === "leaderChanged") {
      // Followers exchange no messages, so over a broker nothing else would resolve their errors.
      if (this.broker !== undefined && event.leaderId !== undefined) {
        this.peers.forEach(resolveError);
      }
    } else if (event.type === "configurationChanged") {
      const { voters, learners, outgoing = [] } = event.configuration;
      const members = new Set([...voters, ...learners, ...outgoing]);
      for (const table of [this.peers, this.measurements.roundTrips, this.#tooLargeAtMs]) {
        for (const id of table.keys()) if (!members.has(id)) table.delete(id);
      }
    }
  }

  #linkError({ code, detail }: Pick<LinkError, "code" | "detail">): LinkError {
    return { code, detail, timeMs: this.wallClock(), current: true };
  }
}

function factsOf(message: Message): MessageFacts {
  const { type, from, to } = message;
  const isHeartbeat = type === "heartbeatRequest" || type === "heartbeatResponse";
  return { type, from, to, round: isHeartbeat ? message.round : 0 };
}

function resolveError(peer: Peer | undefined): void {
  if (peer?.lastError?.current === true) peer.lastError = { ...peer.lastError, current: false };
}
