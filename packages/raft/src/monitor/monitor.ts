// Collects a node's events and measurements for its operators. This is the best place to start
// reading the monitoring code.
//
// The node reports every event, message and disk write to its monitor. The monitor only records
// them and never affects Raft's behaviour. Health and metrics are computed from those records on
// demand.
//
//   event-history.ts, event-kinds.ts     recent events, with their levels and descriptions
//   measurements.ts, traffic.ts          counters and histograms for operations and I/O
//   links.ts, commit-times.ts            connection errors and commit progress
//   metrics.ts                           Prometheus metrics
//   health.ts                            active conditions and the state of each member
//   kept-conditions.ts                   conditions that can only be learned from events
//   condition-events.ts                  events for when a condition starts or is resolved
//   logging.ts, log-line.ts              logging and log line formatting
//   slowness.ts, loop-probe.ts           detection of slow disks, links and event loops
//   display-names.ts                     each node's hostname and version
//   elections.ts                         election summaries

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
  /** Defaults to the ID of the node that this monitor is passed to. */
  readonly id?: NodeId | undefined;
  /** The clock used to measure durations. Defaults to the system's monotonic clock. */
  readonly clock?: Clock;
  /** Returns the time in milliseconds since the Unix epoch. Defaults to `Date.now`. */
  readonly wallClock?: () => number;
};

/**
 * Monitor state that's updated on every message, write or commit. These updates are too frequent to
 * send between threads, so a worker thread tracks the state itself and includes a copy in each
 * report.
 */
export type Readings = Readonly<Record<"traffic" | "links" | "commits" | "elections", object>>;

type Timing = Pick<TimingOptions, "electionTimeoutMs" | "heartbeatMs">;
type Calls = Readonly<Record<"proposals" | "reads", { readonly size: number }>>;

/**
 * Records a node's recent events, connection errors and measurements. Every node creates one for
 * you and exposes it as `node.monitor`.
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
   * Loaded certificates, keyed by what they're used for. The transport's certificate is stored
   * under `peer`, and applications can add others.
   *
   * @internal
   */
  readonly certificates: Map<string, LoadedCertificate> = new Map();
  /**
   * The name of the node's transport, if either the transport or the application has reported it.
   *
   * @internal
   */
  transportName: string | undefined;
  /**
   * True if the node listens on two transports.
   *
   * @internal
   */
  hasBridge: boolean | undefined;
  /**
   * The node's `logger` option, or the default logger. The node's server and jobs log here too.
   *
   * @internal
   */
  logger: Logger = consoleLogger(() => ({
    time: new Date(this.wallClock()).toJSON(),
    node: this.names.logFields().node,
  }));
  /**
   * Called during the node's housekeeping, or after each report if the node runs in a worker.
   *
   * @internal
   */
  afterTurn: ((nowMs: number) => void) | undefined;
  /** @internal */
  readonly wallClock: () => number;
  /** @internal */
  lastElection: ElectionCompleted | undefined;
  /**
   * The node's timing options. The defaults are used until the node has started.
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
  #hasHadLeader = false;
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
    // Don't probe under a simulated clock, because the extra timers would change how every
    // simulation seed plays out.
    if (clock === systemClock) this.probeLoop();
  }

  /**
   * Enables the event loop probe, which sets timers during slow writes to find out whether the disk
   * or the CPU is to blame.
   *
   * @internal
   */
  probeLoop(): void {
    this.#loopProbe = new LoopProbe(this.#clock);
  }

  /**
   * Called when the node stops. Any write that's still in progress will never be reported as
   * complete, so this stops the probe that's waiting for it.
   *
   * @internal
   */
  onStopped(): void {
    this.#loopProbe?.stop();
  }

  /** Stops Vue from wrapping this object in a proxy, which would break access to private fields. */
  get [Symbol.toStringTag](): string {
    return "NodeMonitor";
  }

  /**
   * Called once the node has loaded its store, since a randomly generated ID isn't known until
   * then.
   *
   * @internal
   */
  setNodeId(id: NodeId): void {
    this.elections.id = id;
    this.names.ownId = id;
  }

  /**
   * True if this node has had a leader at any time since it started.
   *
   * @internal
   */
  get hasHadLeader(): boolean {
    return this.#hasHadLeader;
  }

  /**
   * How long this node has been without a leader, or 0 if it has one.
   *
   * @internal
   */
  get leaderlessMs(): number {
    if (this.#leaderlessSinceMs === undefined) return 0;
    return Math.round(this.#clock.now() - this.#leaderlessSinceMs);
  }

  /**
   * The time since this node last heard from a leader, or since startup if it never has.
   *
   * @internal
   */
  get leaderContactMs(): number {
    return Math.round(this.#clock.now() - this.elections.contactMs);
  }

  /**
   * An index that was committed at least a second ago. A node that hasn't reached this index is
   * considered to be behind.
   *
   * @internal
   */
  get settledIndex(): number {
    return this.#commits.settledIndex(this.#clock.now());
  }

  /**
   * How long entries have been pending without the commit index advancing.
   *
   * @internal
   */
  get commitWaitMs(): number {
    const { waitsSinceMs } = this.#commits;
    return waitsSinceMs === undefined ? 0 : Math.round(this.#clock.now() - waitsSinceMs);
  }

  /**
   * Returns true if the transport recently dropped an oversized message to this peer.
   *
   * @internal
   */
  hasDroppedLargeMessage(peer: NodeId): boolean {
    return this.links.hasDroppedLargeMessage(peer, this.#clock.now());
  }

  /**
   * Returns the number of pending proposals and pending reads.
   *
   * @internal
   */
  queues(): Readonly<Record<keyof Calls, number | undefined>> {
    return { proposals: this.#calls?.proposals.size, reads: this.#calls?.reads.size };
  }

  /**
   * Records an event that wasn't emitted by the node itself.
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
   * Called by the node on startup. Returns the `Operation` objects that the node should use to
   * record its calls.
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
   * Records an event that happened `delayMs` ago. This doesn't update the readings, because they
   * already reflect the event.
   *
   * @internal
   */
  addEvent(event: NodeEvent, delayMs: number): void {
    if (event.type === "commitAdvanced") {
      // Only record the first commit under each leader, since recording them all would flood the
      // history.
      if (!this.#isFirstCommit) return;
      this.#isFirstCommit = false;
    }
    if (event.type === "leaderChanged") {
      const atMs = this.#clock.now() - delayMs;
      this.#isFirstCommit = true;
      this.#hasHadLeader ||= event.leaderId !== undefined;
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
   * Called by the node for each batch of output from the Raft core.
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
   * Called by the node for each input to its loop.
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
   * Copies in the readings from a worker thread's monitor. Only public fields survive being sent
   * between threads.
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
