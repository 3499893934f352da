// A node for replicated state: typed calls and queries that work on every member, whichever one leads.

import type { ChecksummedSnapshot, Clock, SnapshotStore, StoredSnapshot } from "@quorate/contracts";
import { checkArgument, shape } from "@quorate/contracts/adapter-kit";
import type { NodeId } from "@quorate/core";
import {
  answerOf,
  type Batch,
  batchCaller,
  type Call,
  CallerSession,
  type CallResult,
  type Calls,
  commandCallers,
  commandPlanners,
  copyCall,
  copyCallOrBatch,
  decodeResult,
  encodeCall,
  encodeFailure,
  encodeOpenSession,
  encodeResult,
  queryCallers,
  queryWatchers,
  type Reads,
  type ReplicatedState,
  type State,
  type Watches,
} from "@quorate/state";
import type { AddressBook } from "./addresses.ts";
import type { CallOptions, NodeWarning, Proposed, QueryOptions } from "./api.ts";
import { StateComparison } from "./divergence.ts";
import { busy } from "./errors.ts";
import { LeaderChanges } from "./leader-changes.ts";
import { LeaderReports } from "./monitor/leader-report.ts";
import type { NodeMonitor } from "./monitor/monitor.ts";
import type { SnapshotSource } from "./new-cluster.ts";
import { checkCommand, optionsOf } from "./options.ts";
import type { PeerCalls } from "./peer-calls.ts";
import type { RaftNode } from "./raft-node.ts";
import { untilInPlace } from "./readiness.ts";
import { SessionOpening } from "./session-opening.ts";
import { chunksOf } from "./snapshot-bytes.ts";
import { ChecksumReader } from "./snapshot-checksum.ts";
import { respondingVoters } from "./status.ts";
import { DEFAULT_TIMEOUT_MS, repeat } from "./waiting.ts";
import { queryWatcher } from "./watch.ts";

/** The parts of a node for replicated state, whatever its definitions are. */
export type Member = Pick<
  StateNode<State>,
  "id" | "cluster" | "raft" | "machine" | "addresses" | "monitor"
> & {
  readonly snapshots: SnapshotStore | undefined;
  readonly peers: PeerCalls;
  readonly clock: Clock;
  /** Milliseconds since 1970. */
  readonly wallClock: () => number;
  /** The member that leads, and since when if it is this one. Follows the events of the node. */
  readonly leadership: { leaderId?: NodeId | undefined; sinceMs?: number | undefined };
  /** Aborted when the node is closed or, with an error as its reason, when it has failed. */
  readonly ending: AbortController;
  readonly onWarning: (warning: NodeWarning) => void;
};

/** Options of a call. */
export type StateCallOptions = CallOptions & {
  /**
   * Recognises the call if another process repeats it, for the time `keyWindowMs` of the state's limits: any text, best a UUID of
   * version 7. A program that repeats its own calls needs none: `call` does that by itself.
   */
  readonly idempotencyKey?: string;
};

/** The question for the program that a member runs. No entry of the log is empty. */
const programQuestion = new Uint8Array(0);
const PROGRAM_TIMEOUT_MS = 1000;

/** Each attempt of a read gets a timeout of its own, so `RaftNode.query` checks all options but this one. */
const readOptions = shape.object({ timeoutMs: shape.optional(shape.duration) });
const watchOptions = shape.object({ signal: shape.optional(shape.signal) });

/** A running member of a cluster with a replicated state. Made by `startNode`. */
export class StateNode<S extends State> implements AsyncDisposable {
  /**
   * The commands of the state. A call resolves with the command's answer when it is committed, and takes effect once, also if the
   * leader fails meanwhile. It rejects with the refusal of the command (see `refusalOf`), with the errors of `@quorate/state`, or
   * with `QUORATE_NO_LEADER` or `QUORATE_PROPOSAL_TIMEOUT` if no leader answers in time.
   */
  readonly call: Calls<S, StateCallOptions>;
  /** Sends up to 1,000 calls as one entry of the log, with a result for each: `batch((call) => [call.counters.add(…), …])`. */
  readonly batch: Batch<S, StateCallOptions>;
  /** The queries of the state. They see every call that ended before; with `consistency: "stale"` they answer at once. */
  readonly read: Reads<S, QueryOptions>;
  /** The queries of the state, as this member holds it, with every later answer that differs. Ends when the node is closed. */
  readonly watch: Watches<S>;
  readonly id: NodeId;
  readonly cluster: string;
  /** The definitions by name. */
  readonly state: S;
  /** The node underneath: status, events, members. */
  readonly raft: RaftNode<Call, unknown, CallResult>;
  /** The state as this member holds it: its hash, its size, watches with indexes. */
  readonly machine: ReplicatedState;
  /** Where the members are. */
  readonly addresses: AddressBook;
  /** Recent events, connection errors and measurements. See also `healthOf` and `registerMetrics`. */
  readonly monitor: NodeMonitor;
  readonly #reports: LeaderReports;
  readonly #leaderChanges = new LeaderChanges();
  readonly #parts: Member;
  readonly #comparison: StateComparison;
  /** The session of this member, in which its calls are numbered. */
  #session: CallerSession | undefined;
  readonly #opening: SessionOpening;
  #usedAt = 0;
  #isAsking = false;
  #isUpgraded = false;

  constructor(state: S, parts: Member) {
    this.#parts = parts;
    this.#comparison = new StateComparison(parts);
    this.#reports = new LeaderReports(parts);
    this.#opening = new SessionOpening({
      clock: parts.clock,
      leaderChanges: this.#leaderChanges,
      ending: parts.ending.signal,
      open: (attempt) => this.#openSession(attempt),
    });
    const unsubscribe = parts.monitor.history.subscribe((event) => {
      if (event.type !== "leaderChanged" || event.leaderId === undefined) return;
      this.#leaderChanges.onNewLeader();
    });
    parts.ending.signal.addEventListener("abort", unsubscribe);
    this.monitor = parts.monitor;
    this.id = parts.id;
    this.cluster = parts.cluster;
    this.state = state;
    this.raft = parts.raft;
    this.machine = parts.machine;
    this.addresses = parts.addresses;
    this.call = commandCallers(state, (call, options) =>
      this.#call(call, options ?? {}).then(answerOf),
    );
    this.batch = batchCaller(commandPlanners(state), (calls, options) =>
      this.#call(calls, options ?? {}),
    );
    this.read = queryCallers(state, (call, options) => this.#read(call, options ?? {}));
    const watch = queryWatcher({
      machine: parts.machine,
      clock: parts.clock,
      closing: parts.ending.signal,
    });
    this.watch = queryWatchers(state, (call, options = {}) => {
      checkArgument(watchOptions, "options", options);
      return watch(copyCall(call), options.signal);
    });
  }

  /** Aborted when the node is closed or, with the error as its reason, when it has failed. */
  get signal(): AbortSignal {
    return this.#parts.ending.signal;
  }

  /**
   * Resolves when the cluster takes calls from this member, and the member has its place in it.
   * After a start on an empty disk, that is when it has caught up and its vote counts again. In a
   * rolling update, wait for it before the next member stops.
   *
   * Waits without limit, unless `timeoutMs` is given. Rejects with `QUORATE_NO_LEADER` or
   * `QUORATE_MEMBER_BEHIND` after that time, and with `QUORATE_CLOSED` if the node stops.
   */
  async ready(options: CallOptions = {}): Promise<void> {
    checkArgument(optionsOf.call, "options", options);
    const { clock } = this.#parts;
    const { timeoutMs = Number.POSITIVE_INFINITY } = options;
    const deadlineMs = clock.now() + timeoutMs;
    const session = await this.#opening.wait({ ...options, timeoutMs });
    const place = { id: this.id, minIndex: session.id, statuses: () => this.raft.status() };
    await untilInPlace({ ...place, clock, deadlineMs, signal: options.signal });
  }

  /** Asks the leader why it refuses writes, such as for a full disk. Empty if it accepts them; undefined if no leader answers. */
  async writeRefusals(): Promise<readonly string[] | undefined> {
    return (await this.#reports.request())?.refusals;
  }

  /** Answers a call of another member. Does not reject: errors are answers too. */
  async answer(data: Uint8Array): Promise<Uint8Array> {
    if (data.byteLength === 0) return new TextEncoder().encode(this.machine.program);
    const answer = this.#comparison.answer(data) ?? this.#reports.answer(data);
    if (answer !== undefined) return answer;
    try {
      return encodeResult((await this.propose(data)).result);
    } catch (error) {
      return encodeFailure(error);
    }
  }

  /**
   * Proposes an entry of `@quorate/state`, such as `encodeCall` returns, once and only here. `call` does this with repetitions and on
   * every member; this method is for servers that send their callers to the leader.
   *
   * Rejects like `RaftNode.propose`, on other members than the leader with `QUORATE_NOT_LEADER`, and with the errors of
   * `ReplicatedState.admit`. `answerOf` reads the result.
   */
  propose(data: Uint8Array, options?: CallOptions): Promise<Proposed<CallResult>> {
    // Not `async`: its frame would stay in memory until the entry is committed.
    try {
      const admitted = this.#admit(data);
      this.#proposeConditions();
      return this.raft.propose(admitted, options);
    } catch (error) {
      return Promise.reject(error);
    }
  }

  /**
   * Takes a snapshot now, which shortens the log. Returns the facts of the latest one, which may have come from the leader meanwhile;
   * undefined if this member keeps none.
   */
  async takeSnapshot(): Promise<StoredSnapshot | undefined> {
    await this.raft.takeSnapshot();
    const reader = await this.#parts.snapshots?.openLatest();
    await reader?.close();
    return reader?.snapshot;
  }

  /** Like `takeSnapshot`, but opens the snapshot. It is closed when the iteration over its chunks ends: the caller must begin one. */
  async openSnapshot(): Promise<SnapshotSource<ChecksummedSnapshot> | undefined> {
    await this.raft.takeSnapshot();
    const reader = await this.#parts.snapshots?.openLatest();
    if (reader === undefined) return undefined;
    try {
      const snapshot = await new ChecksumReader(reader, this.#parts.clock).describe();
      return { snapshot, chunks: () => chunksOf(reader) };
    } catch (error) {
      await reader.close();
      throw error;
    }
  }

  /** Stops the node and settles every waiting call. Idempotent. */
  close(): Promise<void> {
    this.#parts.ending.abort();
    return this.raft.close();
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  async #call(call: Call | readonly Call[], given: StateCallOptions): Promise<CallResult> {
    checkArgument(optionsOf.stateCall, "options", given);
    const { idempotencyKey, ...options } = given;
    if (idempotencyKey !== undefined)
      return this.#send(encodeCall(call, { key: idempotencyKey }), options);
    const { clock } = this.#parts;
    const deadlineMs = clock.now() + (options.timeoutMs ?? DEFAULT_TIMEOUT_MS);
    const opened = this.#openedSession();
    // The caller may change its input while the session is opened.
    const command = opened === undefined ? copyCallOrBatch(call) : call;
    const session = opened ?? (await this.#opening.wait(options));
    const name = session.next();
    if (name === undefined) throw busy("calls of this member");
    try {
      const result = await this.#send(encodeCall(command, name), {
        ...options,
        timeoutMs: deadlineMs - clock.now(),
      });
      if (result.type === "refused" && result.code === "QUORATE_SESSION_UNKNOWN")
        this.#session = undefined;
      return result;
    } finally {
      session.settle(name.sequence);
    }
  }

  /** Sends a call that has a name until it is answered: the name lets it take effect once. */
  #send(data: Uint8Array, options: CallOptions): Promise<CallResult> {
    return this.#repeat(options, (attempt) => this.#deliver(data, attempt));
  }

  async #read(given: Call, options: QueryOptions): Promise<unknown> {
    checkArgument(readOptions, "options", options);
    const call = copyCall(given);
    const query = async (attempt: CallOptions) =>
      (await this.raft.query(call, { forward: true, ...options, ...attempt })).answer;
    return this.#repeat(options, query);
  }

  /** The session, unless it was idle for so long that the cluster may have ended it. */
  #openedSession(): CallerSession | undefined {
    const now = this.#parts.clock.now();
    if (now - this.#usedAt > this.machine.limitsInForce.sessionTimeoutMs / 2)
      this.#session = undefined;
    this.#usedAt = now;
    return this.#session;
  }

  async #openSession(attempt: CallOptions): Promise<CallerSession> {
    const result = await this.#deliver(encodeOpenSession(), attempt);
    const { maxInFlight } = this.machine.limitsInForce;
    this.#session = new CallerSession(Number(answerOf(result)), maxInFlight);
    return this.#session;
  }

  /** Brings an entry to the leader. */
  async #deliver(data: Uint8Array, options: CallOptions): Promise<CallResult> {
    const leader = this.#parts.leadership.leaderId ?? this.id;
    // Without another leader, and after its end, this node reports the reason.
    if (leader === this.id || this.signal.aborted) {
      return (await this.#leaderChanges.during(this.propose(data, options))).result;
    }
    const answer = await this.#leaderChanges.during(this.#parts.peers.call(leader, data, options));
    return decodeResult(answer);
  }

  /** Proposes the time and the rules, if they are due. */
  #proposeConditions(): void {
    const { machine, clock, wallClock, leadership } = this.#parts;
    const termMs = leadership.sinceMs === undefined ? 0 : clock.now() - leadership.sinceMs;
    const due = machine.due(wallClock(), this.#isUpgraded, termMs);
    if (due === undefined) return;
    // The calls behind it depend on its time, so it must not expire before them. If it is rejected, so are they.
    this.raft.propose(due, { timeoutMs: Infinity }).catch(() => machine.forgetProposedTime());
    this.#isUpgraded = false;
    if (machine.isUpgradeDue) void this.#comparePrograms();
  }

  /** Only the leader decides what may enter the log. Elsewhere the proposal is refused anyway, with the name of the leader. */
  #admit(data: Uint8Array): Uint8Array {
    try {
      return this.machine.admit(data);
    } catch (error) {
      checkCommand(data);
      if (this.raft.currentStatus().role === "leader") throw error;
      return data;
    }
  }

  /**
   * Finds out whether the voters run this program, so that its new versions and commands can be put in force. A voter that is down
   * does not hold up the others: if its program is too old, it stops when it reads that entry.
   */
  async #comparePrograms(): Promise<void> {
    if (this.#isAsking) return;
    this.#isAsking = true;
    const status = this.raft.currentStatus();
    const runsThisProgram = (id: NodeId) =>
      this.#parts.peers.call(id, programQuestion, { timeoutMs: PROGRAM_TIMEOUT_MS }).then(
        (program) => new TextDecoder().decode(program) === this.machine.program,
        () => false,
      );
    const answers = await Promise.all(
      respondingVoters(status, PROGRAM_TIMEOUT_MS).map(runsThisProgram),
    );
    this.#isUpgraded =
      answers.every(Boolean) && 2 * (answers.length + 1) > status.configuration.voters.length;
    this.#isAsking = false;
  }

  #repeat<T>(options: CallOptions, attempt: (options: CallOptions) => Promise<T>): Promise<T> {
    const { clock } = this.#parts;
    const isOpen = () => !this.signal.aborted;
    return repeat({ ...options, clock, isOpen, leaderChanges: this.#leaderChanges }, attempt);
  }
}
