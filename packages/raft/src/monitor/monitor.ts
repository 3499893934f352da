// Observes one node for its operators. Start reading here.
//
// The node reports each event, message and disk write to its monitor. The monitor only records
// them, and never influences Raft. Health and metrics are computed from these records when they are
// requested.
//
//   event-history.ts, event-kinds.ts     the recent events, with their levels and descriptions
//   measurements.ts, traffic.ts          counters and histograms of operations, and of IO
//   links.ts, commit-times.ts            the errors of connections, and the progress of commits
//   metrics.ts                           all measurements in the form for Prometheus
//   health.ts                            the current conditions, and the state of each node
//   kept-conditions.ts                   the conditions that only their events reveal
//   condition-events.ts                  the beginning and the end of each condition
//   logging.ts, log-line.ts              the log, and its lines as text
//   slowness.ts, loop-probe.ts           slow disks, links and event loops
//   display-names.ts                     the host names and versions of the nodes
//   elections.ts                         the summary of an election

import { type Clock, type LoadedCertificate, type Logger, systemClock } from "@quorate/contracts";
import { checkArgument, schema } from "@quorate/contracts/adapter-kit";
import type { Configuration, NodeId, Ready, TimingOptions } from "@quorate/core";
import { optionRules } from "@quorate/core/internal";
import type { NodeEvent } from "../api.ts";
import type { Input } from "../loop/loop.ts";
import { CommitTimes } from "./commit-times.ts";
import { DisplayNames } from "./display-names.ts";
import { type ElectionCompleted, Elections } from "./elections.ts";
import { EventHistory } from "./event-history.ts";
import type { ServerEvent } from "./event-kinds.ts";
import { KeptConditions } from "./kept-conditions.ts";
import { Links } from "./links.ts";
import { consoleLogger } from "./log-line.ts";
import { LoopProbe } from "./loop-probe.ts";
import { Measurements } from "./measurements.ts";
import { Traffic } from "./traffic.ts";

export type MonitorOptions = {
  /** Default: the id of the node that gets this monitor. */
  readonly id?: NodeId | undefined;
  /** Measures durations. Default: the system's monotonic clock. */
  readonly clock?: Clock;
  /** Returns milliseconds since 1970. Default: `Date.now`. */
  readonly wallClock?: () => number;
};

/**
 * The records that depend on single messages, writes and commits. Those are too frequent to cross
 * between threads, so a worker keeps these records, and sends a copy of their fields with a report.
 */
export type Readings = Readonly<Record<"traffic" | "links" | "commits" | "elections", object>>;

type Timing = Pick<TimingOptions, "electionTimeoutMs" | "heartbeatMs">;
type Calls = Readonly<Record<"proposals" | "reads", { readonly size: number }>>;

/**
 * The recent events, connection errors and measurements of one node. `startNode` creates a monitor,
 * and offers it as `node.monitor`.
 */
export class NodeMonitor {
  /** @internal */
  readonly names: DisplayNames = new DisplayNames();
  readonly history: EventHistory = new EventHistory((text) => this.names.inText(text));
  /** @internal */
  readonly elections: Elections;
  /** @internal */
  readonly measurements: Measurements;
  /** @internal */
  readonly traffic: Traffic = new Traffic();
  /** @internal */
  readonly links: Links = new Links();
  /** @internal */
  readonly keptConditions: KeptConditions = new KeptConditions();
  /**
   * The certificates by their use. The transport's use is `peer`, and programs may add others.
   *
   * @internal
   */
  readonly certificates: Map<string, LoadedCertificate> = new Map();
  /**
   * The name of the node's transport, if the transport or the program has reported it.
   *
   * @internal
   */
  transportName: string | undefined;
  /**
   * The option `logger` of the node or its default, also for its server and its jobs.
   *
   * @internal
   */
  logger: Logger = consoleLogger(() => ({
    time: new Date(this.wallClock()).toJSON(),
    node: this.names.logFields().node,
  }));
  /**
   * Called after each turn of the node, or after each report of its worker.
   *
   * @internal
   */
  afterTurn: ((nowMs: number) => void) | undefined;
  /** @internal */
  readonly wallClock: () => number;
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
  readonly #commits = new CommitTimes();
  readonly #clock: Clock;
  #loopProbe: LoopProbe | undefined;
  #leaderlessSinceMs: number | undefined;
  #isFirstCommit = false;

  constructor(options: MonitorOptions) {
    checkArgument(
      schema.object({
        id: schema.optional(schema.text),
        wallClock: schema.optional(schema.callback),
      }),
      "options",
      options,
    );
    const { id = "this node", clock = systemClock, wallClock = Date.now } = options;
    this.#clock = clock;
    this.wallClock = wallClock;
    this.#leaderlessSinceMs = clock.now();
    this.measurements = new Measurements(clock);
    this.elections = new Elections(id, clock.now());
    // In a simulation, further timers would change the course of every seed.
    if (clock === systemClock) this.probeLoop();
  }

  /**
   * Lets the monitor set timers while writes are slow, to find out whether the disk is the cause.
   *
   * @internal
   */
  probeLoop(): void {
    this.#loopProbe = new LoopProbe(this.#clock);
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
    this.names.ownId = id;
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
   * An index that was committed at least a second ago. A node that lacks it is behind.
   *
   * @internal
   */
  get settledIndex(): number {
    return this.#commits.settledIndex(this.#clock.now());
  }

  /**
   * How long entries have waited without any commit.
   *
   * @internal
   */
  get commitWaitMs(): number {
    const { waitsSinceMs } = this.#commits;
    return waitsSinceMs === undefined ? 0 : Math.round(this.#clock.now() - waitsSinceMs);
  }

  /**
   * True if the transport has recently dropped a message to this peer because of its size.
   *
   * @internal
   */
  hasDroppedLargeMessage(peer: NodeId): boolean {
    return this.links.hasDroppedLargeMessage(peer, this.#clock.now());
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
  record(event: ServerEvent | ElectionCompleted): void {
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
   * Called by the node for each event.
   *
   * @internal
   */
  onEvent(event: NodeEvent): void {
    const nowMs = this.#clock.now();
    if (event.type === "commitAdvanced") {
      this.#onCommit(event, nowMs);
      return;
    }
    if (event.type === "leaderChanged") this.#commits.onLeaderChanged(nowMs);
    if (event.type === "steppedDown") this.traffic.onSteppedDown();
    if (event.type === "configurationChanged") this.#forgetRemoved(event.configuration);
    this.elections.onEvent(event, nowMs);
    this.links.onEvent(event, { nowMs, wallMs: this.wallClock() });
    this.addEvent(event, 0);
  }

  /**
   * Records an event of `delayMs` ago, which the readings already include.
   *
   * @internal
   */
  addEvent(event: NodeEvent, delayMs: number): void {
    if (event.type === "commitAdvanced") {
      // Record only the first commit under each leader. All commits would flood the history.
      if (!this.#isFirstCommit) return;
      this.#isFirstCommit = false;
    }
    if (event.type === "leaderChanged") {
      const atMs = this.#clock.now() - delayMs;
      this.#isFirstCommit = true;
      this.#leaderlessSinceMs = event.leaderId === undefined ? atMs : undefined;
    }
    if (event.type === "certificateLoaded") {
      const { type: _type, ...certificate } = event;
      this.certificates.set("peer", certificate);
    }
    if (event.type === "configurationChanged") this.names.follow(event.configuration);
    this.keptConditions.onEvent(event);
    this.measurements.onEvent(event);
    this.history.add(event, this.wallClock() - Math.round(delayMs));
  }

  /**
   * Called by the node with each output of the core.
   *
   * @internal
   */
  onReady({ messages, write }: Ready, nowMs: number): void {
    for (const message of messages) {
      this.elections.onSent(message);
      this.traffic.onSent(message, nowMs);
    }
    if (write === undefined) return;
    this.#commits.onWrite(write.entries.at(-1)?.index, nowMs);
    this.traffic.onWrite(write, nowMs);
    this.#loopProbe?.onWrite();
  }

  /**
   * Called by the node with each input of its loop.
   *
   * @internal
   */
  onInput(input: Input): void {
    if (input.type === "persisted") {
      this.#onPersisted(input.sequence);
    } else if (input.type === "message") {
      this.links.onReceived(input.message.from);
      this.elections.onReceived(input.message, input.now);
      this.traffic.onReceived(input.message, input.now);
    }
  }

  /** @internal */
  readings(): Readings {
    const { traffic, links, elections } = this;
    return { traffic, links, commits: this.#commits, elections };
  }

  /**
   * Takes over the readings of a worker's monitor. Their copies have only the public fields.
   *
   * @internal
   */
  adopt({ traffic, links, commits, elections }: Readings): void {
    Object.assign(this.traffic, traffic);
    Object.assign(this.links, links);
    Object.assign(this.#commits, commits);
    Object.assign(this.elections, elections);
    this.names.ownId = this.elections.id;
  }

  #onPersisted(sequence: number): void {
    const writeMs = this.traffic.onPersisted(sequence, this.#clock.now());
    if (this.#loopProbe === undefined) return;
    this.#loopProbe.onPersisted(writeMs >= this.timing.heartbeatMs);
    this.traffic.isLoopLate = this.#loopProbe.isLoopLate;
    if (this.traffic.writes.length > 0) this.#loopProbe.onWrite();
  }

  #onCommit(event: Extract<NodeEvent, { type: "commitAdvanced" }>, nowMs: number): void {
    this.#commits.onCommit(event.commitIndex, nowMs);
    if (!this.#isFirstCommit) return;
    this.addEvent(event, 0);
    const election = this.elections.onCommit(nowMs, this.wallClock);
    if (election !== undefined) this.record(election);
  }

  #forgetRemoved({ voters, learners, outgoing = [] }: Configuration): void {
    const members = new Set([...voters, ...learners, ...outgoing]);
    for (const table of [this.links.peers, this.links.tooLargeAtMs, this.traffic.roundTrips]) {
      for (const id of table.keys()) {
        if (!members.has(id)) table.delete(id);
      }
    }
  }
}
