// Observes one node for its operators. Start reading here.
//
// The node reports each event, message and disk write to its monitor. The monitor only records
// them: it has no timers, and it never influences Raft. Health and metrics are computed from these
// records when they are requested.
//
//   event-history.ts, event-kinds.ts     the recent events, with their levels and descriptions
//   measurements.ts, metrics.ts          counters and histograms, and their form for Prometheus
//   health.ts                            the current problems, and the state of each member
//   slowness.ts, slowness-warnings.ts    slow disks, links and event loops
//   elections.ts, leader-report.ts       the summary of an election, and how followers get it

import { type Clock, type LoadedCertificate, type Message, systemClock } from "@quorate/contracts";
import { checkArgument, shape } from "@quorate/contracts/internal";
import type { Configuration, NodeId, Ready, TimingOptions } from "@quorate/core";
import { optionRules } from "@quorate/core/internal";
import type { NodeEvent } from "../api.ts";
import type { Input } from "../raft/loop.ts";
import { type ElectionCompleted, Elections } from "./elections.ts";
import { EventHistory } from "./event-history.ts";
import type { Notice } from "./event-kinds.ts";
import { Measurements, type MessageFacts, type WriteFacts } from "./measurements.ts";

/** The last error of a connection. */
export type LinkError = {
  readonly code: string;
  readonly detail: string;
  /** Milliseconds since 1970. */
  readonly timeMs: number;
  /** True until the connection works again. */
  readonly current: boolean;
};

/** The connection to the broker of a transport such as NATS. */
export type BrokerStatus = {
  readonly name: string;
  readonly connected: boolean;
  readonly lastError?: LinkError | undefined;
};

export type MonitorOptions = {
  /** Default: the id of the node that gets this monitor. */
  readonly id?: NodeId | undefined;
  /** Measures durations. Default: the system's monotonic clock. */
  readonly clock?: Clock;
  /** Returns milliseconds since 1970. Default: `Date.now`. */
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

/** Bounds the table of peers, because remote hosts choose the ids under which they are refused. */
const MAX_PEERS = 256;
/** A member is behind if it lacks an entry that was committed this long ago. */
const SETTLE_MS = 1000;
/** Transports report repeated drops only at intervals, so one report counts for this long. */
const DROP_COUNTS_MS = 60_000;

/**
 * The recent events, connection errors and measurements of one node. `startNode` creates a monitor,
 * and offers it as `node.monitor`.
 */
export class NodeMonitor {
  readonly history: EventHistory = new EventHistory();
  /** @internal */
  readonly elections: Elections;
  /** @internal */
  readonly measurements: Measurements;
  /** @internal */
  readonly peers: Map<NodeId, Peer> = new Map();
  /**
   * The certificates by their use. The transport's use is `peer`, and programs may add others.
   *
   * @internal
   */
  readonly certificates: Map<string, LoadedCertificate> = new Map();
  /**
   * The directory of the node's files, if the log storage or the program has reported it.
   *
   * @internal
   */
  dataDirectory: string | undefined;
  /**
   * Receives each write that the program makes through this member, in the context of its caller.
   * Returns a promise with the same result. A server replaces it.
   *
   * @internal
   */
  observeWrite = <Result>(writing: Promise<Result>): Promise<Result> => writing;
  /** The monotonic time at which the transport last dropped a message to each peer for its size. */
  readonly #tooLargeAtMs = new Map<NodeId, number>();
  /** @internal */
  readonly wallClock: () => number;
  /** @internal */
  broker: BrokerStatus | undefined;
  /** @internal */
  lastElection: ElectionCompleted | undefined;
  /**
   * The timing of the node. These defaults apply until the node has started.
   *
   * @internal
   */
  timing: Timing = {
    electionTimeoutMs: optionRules.timing.electionTimeoutMs.default,
    heartbeatMs: optionRules.timing.heartbeatMs.default,
  };
  #calls: Calls | undefined;
  /** The index of the last written entry, and since when entries have waited for a commit. */
  readonly #written: { index: number; waitsSinceMs: number | undefined } = {
    index: 0,
    waitsSinceMs: undefined,
  };
  readonly #clock: Clock;
  #leaderlessSinceMs: number | undefined;
  #isFirstCommit = false;
  readonly #commit = { index: 0, atMs: 0 };
  /** Two earlier commit indexes that are at least a second apart. See `settledIndex`. */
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

  /**
   * Called by the node when it has loaded its store, which contains its random id.
   *
   * @internal
   */
  setNodeId(id: NodeId): void {
    this.elections.id = id;
  }

  /**
   * The time since this node last had a leader; 0 while it has one.
   *
   * @internal
   */
  get leaderlessMs(): number {
    if (this.#leaderlessSinceMs === undefined) return 0;
    return Math.round(this.#clock.now() - this.#leaderlessSinceMs);
  }

  /**
   * The time since the last message of a leader, or since the start.
   *
   * @internal
   */
  get leaderContactMs(): number {
    return Math.round(this.#clock.now() - this.elections.contactMs);
  }

  /**
   * An index that was committed at least a second ago. A member that lacks it is behind.
   *
   * @internal
   */
  get settledIndex(): number {
    const beforeMs = this.#clock.now() - SETTLE_MS;
    if (this.#commit.atMs <= beforeMs) return this.#commit.index;
    return this.#checkpoint.atMs <= beforeMs
      ? this.#checkpoint.index
      : this.#checkpoint.previousIndex;
  }

  /**
   * How long entries have waited without any commit.
   *
   * @internal
   */
  get commitWaitMs(): number {
    const { waitsSinceMs } = this.#written;
    return waitsSinceMs === undefined ? 0 : Math.round(this.#clock.now() - waitsSinceMs);
  }

  /**
   * True if the transport has recently dropped a message to this peer because of its size.
   *
   * @internal
   */
  hasDroppedLargeMessage(peer: NodeId): boolean {
    return this.#clock.now() - (this.#tooLargeAtMs.get(peer) ?? -Infinity) < DROP_COUNTS_MS;
  }

  /**
   * Returns the numbers of waiting proposals and reads.
   *
   * @internal
   */
  queues(): Readonly<Record<keyof Calls, number | undefined>> {
    return { proposals: this.#calls?.proposals.size, reads: this.#calls?.reads.size };
  }

  /**
   * Records an event that does not come from the node itself.
   *
   * @internal
   */
  record(event: Notice | ElectionCompleted): void {
    const timeMs = this.wallClock();
    if (event.type !== "electionCompleted") {
      this.history.add(event, timeMs);
    } else if (event.term > (this.lastElection?.term ?? 0)) {
      this.lastElection = this.elections.withOwnView(event, timeMs - this.#clock.now());
      this.history.add(this.lastElection, timeMs);
    }
  }

  /**
   * Called by the node when it starts. Returns the operations in which it records its calls.
   *
   * @internal
   */
  attach(timing: Timing, calls: Calls): Measurements["operations"] {
    this.timing = timing;
    this.#calls = calls;
    return this.measurements.operations;
  }

  /**
   * Called by an ephemeral node that has dropped its data. Its terms and indexes start again.
   *
   * @internal
   */
  restart(id: NodeId): void {
    this.elections.restart(id);
    this.lastElection = undefined;
    this.#written.index = 0;
    this.#written.waitsSinceMs = undefined;
    this.#commit.index = 0;
    this.#checkpoint = { index: 0, atMs: 0, previousIndex: 0 };
  }

  /**
   * Called by the node for each event. An event from a worker thread happened `delayMs` ago.
   *
   * @internal
   */
  onEvent(event: NodeEvent, delayMs = 0): void {
    const nowMs = this.#clock.now() - delayMs;
    if (event.type === "commitAdvanced") {
      this.#onCommit(event, nowMs);
      return;
    }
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

  /**
   * Called by the node with each output of the core.
   *
   * @internal
   */
  onReady({ messages, write }: Ready, atMs: number): void {
    for (const message of messages) this.observe({ type: "sent", message: factsOf(message), atMs });
    if (write === undefined) return;
    const { sequence, entries } = write;
    const sizeBytes = entries.reduce((sum, { data }) => sum + data.byteLength, 0);
    const facts = { sequence, count: entries.length, sizeBytes, lastIndex: entries.at(-1)?.index };
    this.observe({ type: "write", write: facts, atMs });
  }

  /**
   * Called by the node with each input of its loop.
   *
   * @internal
   */
  onInput(input: Input): void {
    if (input.type === "persisted") {
      this.observe({ type: "persisted", sequence: input.sequence, atMs: this.#clock.now() });
    } else if (input.type === "message") {
      this.observe({ type: "received", message: factsOf(input.message), atMs: input.now });
    }
  }

  /**
   * Records a message or a disk write, from this thread or from a worker thread.
   *
   * @internal
   */
  observe(observation: Observation): void {
    const { atMs } = observation;
    switch (observation.type) {
      case "sent":
        this.elections.onSent(observation.message);
        this.measurements.onSent(observation.message, atMs);
        break;
      case "received":
        // A broker reports no connections to peers, so only a message shows that a peer is back.
        if (this.broker !== undefined) resolveError(this.peers.get(observation.message.from));
        this.elections.onReceived(observation.message, atMs);
        this.measurements.onReceived(observation.message, atMs);
        break;
      case "write":
        this.#written.index = observation.write.lastIndex ?? this.#written.index;
        if (this.#written.index > this.#commit.index) this.#written.waitsSinceMs ??= atMs;
        this.measurements.onWrite(observation.write, atMs);
        break;
      case "persisted":
        this.measurements.onPersisted(observation.sequence, atMs);
        break;
    }
  }

  #onCommit(event: Extract<NodeEvent, { type: "commitAdvanced" }>, nowMs: number): void {
    this.#commit.index = event.commitIndex;
    this.#commit.atMs = nowMs;
    this.#written.waitsSinceMs = event.commitIndex < this.#written.index ? nowMs : undefined;
    const { index, atMs } = this.#checkpoint;
    if (nowMs - atMs >= SETTLE_MS) this.#checkpoint = { ...this.#commit, previousIndex: index };
    // Record only the first commit under each leader. All commits would flood the history.
    if (!this.#isFirstCommit) return;
    this.#isFirstCommit = false;
    this.history.add(event, this.wallClock());
    const election = this.elections.onCommit(nowMs, this.wallClock);
    if (election !== undefined) this.record(election);
  }

  #updateLinks(event: NodeEvent): void {
    switch (event.type) {
      case "peerConnected":
        resolveError(this.peers.get(event.peer));
        break;
      case "peerDisconnected":
      case "peerUnreachable":
        this.peers.set(event.peer, { lastError: this.#linkError(event) });
        break;
      case "peerRefused":
        this.#onPeerRefused(event.peer, this.#linkError(event));
        break;
      case "messagesDropped":
        if (event.reason === "tooLarge" && event.lane === "append") {
          this.#tooLargeAtMs.set(event.peer, this.#clock.now());
        }
        break;
      case "brokerConnected":
        this.broker = { name: event.broker, connected: true, lastError: this.broker?.lastError };
        resolveError(this.broker);
        break;
      case "brokerDisconnected":
      case "brokerUnreachable":
        this.broker = { name: event.broker, connected: false, lastError: this.#linkError(event) };
        break;
      case "leaderChanged":
        // Followers exchange no messages, so over a broker nothing else would resolve their errors.
        if (this.broker !== undefined && event.leaderId !== undefined) {
          for (const peer of this.peers.values()) resolveError(peer);
        }
        break;
      case "configurationChanged":
        this.#forgetRemoved(event.configuration);
        break;
      default:
        break;
    }
  }

  #onPeerRefused(id: NodeId, error: LinkError): void {
    const isBroken = this.peers.get(id)?.lastError?.current === true;
    if (isBroken || this.peers.size >= MAX_PEERS) return;
    // Any host can claim this id, so the refusal does not mark the connection as broken.
    this.peers.set(id, { lastError: { ...error, current: false } });
  }

  #forgetRemoved({ voters, learners, outgoing = [] }: Configuration): void {
    const members = new Set([...voters, ...learners, ...outgoing]);
    for (const table of [this.peers, this.measurements.roundTrips, this.#tooLargeAtMs]) {
      for (const id of table.keys()) {
        if (!members.has(id)) table.delete(id);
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
  const nextWithinMs = type === "heartbeatRequest" ? message.nextWithinMs : undefined;
  return { type, from, to, round: isHeartbeat ? message.round : 0, nextWithinMs };
}

/** Marks the last error of a connection as over. */
function resolveError(link: { lastError?: LinkError | undefined } | undefined): void {
  if (link?.lastError?.current === true) link.lastError = { ...link.lastError, current: false };
}
