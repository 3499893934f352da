// The object that `startNode` returns: typed calls, reads and watches that work on every node,
// whichever node leads. It checks the arguments and passes the work to the layers below: calls to
// calls/, reads to @quorate/raft, watches and closing to state/.

import {
  type ChecksummedSnapshot,
  codeOf,
  type ConditionEvent,
  type Incident,
  isQuorateError,
  type StoredSnapshot,
} from "@quorate/contracts";
import { checkArgument, schema } from "@quorate/contracts/adapter-kit";
import { conditionOf, rethrowAtCaller, TimeSlicer } from "@quorate/contracts/internal";
import type { NodeId } from "@quorate/core";
import type {
  AddressBook,
  CallOptions,
  Consistency,
  NodeMonitor,
  Proposed,
  Queried,
  QueryOptions,
  SnapshotSource,
} from "@quorate/raft";
import {
  DEFAULT_TIMEOUT_MS,
  encodeJson,
  optionsOf,
  sourceOf,
  untilInPlace,
  withRemoval,
} from "@quorate/raft/internal";
import type {
  Batch,
  Call,
  Calls,
  Changes,
  ChangesOptions,
  Reads,
  State,
  Watches,
  WatchOptions,
} from "@quorate/state";
import { batchCaller, CallBundler, callers, followChanges, traced } from "@quorate/state/internal";
import {
  type CallBatch,
  type CallRequest,
  type CallResult,
  copyCall,
  decodeRequest,
  emptyQuery,
  encodeBody,
  keySchema,
  TABLES,
  traceparentsOf,
  unwrap,
} from "@quorate/state/protocol";
import type { ClientOptions } from "./calls/callers/client-requests.ts";
import type { OwnCallOptions } from "./calls/callers/own-calls.ts";
import { DATABASE } from "./calls/format/effect-batch.ts";
import { LeaderChanges } from "./leader-changes.ts";
import { type CallHandlers, callTypes } from "./peer-calls.ts";
import { retry } from "./retry.ts";
import { NodeCalls } from "./calls/node-calls.ts";
import { commitUnlessBlocked } from "./state/blocked-leader.ts";
import { migrate } from "./migrations/migrate.ts";
import { stepAsideIfOutdated } from "./migrations/outdated-node.ts";
import { ownSteps } from "./migrations/releases.ts";
import { LeaderReports, type LeaderView } from "./state/leader-report.ts";
import { type CloseHook, type CloseOptions, Closing } from "./state/closing.ts";
import { DivergenceCheck } from "./state/divergence.ts";
import type { NodeParts } from "./state/node-parts.ts";
import type { ReplicatedState } from "./state/replicated-state.ts";
import { rescueSnapshot } from "./state/rescue-snapshot.ts";
import type { StateRaft } from "./state/state-raft.ts";
import { queryWatcher } from "./state/watch.ts";

/** Options of a call. */
export type StateCallOptions = CallOptions & {
  /**
   * Lets the cluster recognise the call if another process retries it within `keyWindowMs` of the
   * state's limits. A string of 1 to 128 bytes. `call` needs no key for its own retries.
   */
  readonly idempotencyKey?: string;
};

const boundFields = {
  timeoutMs: schema.optional(schema.duration),
  signal: schema.optional(schema.signal),
};
const callOptions = schema.exactObject<StateCallOptions>({
  ...boundFields,
  idempotencyKey: schema.optional(keySchema),
});
const watchOptions = schema.exactObject(boundFields);
/** Each attempt of a read gets its own timeout, so `RaftNode.query` checks all other options. */
const readOptions = schema.object({ timeoutMs: boundFields.timeoutMs });

/** Sees a write in the context of its caller, and returns a promise with the same result. */
type WriteObserver = <Result>(writing: Promise<Result>) => Promise<Result>;

/** The part of a node that a database uses. It does not depend on the node's tables. */
export type DatabaseNode = Omit<
  StateNode<State>,
  "call" | "batch" | "read" | "watch" | "changes" | "state"
>;

/** A running node of a cluster with a replicated state. `startNode` creates it. */
export class StateNode<S extends State> implements AsyncDisposable {
  /**
   * The commands of the state. A call resolves with the command's result when it is committed. It
   * takes effect once, even if the leader fails meanwhile.
   *
   * A call rejects with the rejection of the command (see `rejectionOf`), or with an error of
   * `@quorate/state`. If no leader responds in time, it rejects with `QUORATE_NO_LEADER` or
   * `QUORATE_PROPOSAL_TIMEOUT`.
   */
  readonly call: Calls<S, StateCallOptions>;
  /**
   * Sends up to 1,000 calls as one request, with a result for each:
   * `batch((call) => [call.counters.add(…), …])`.
   */
  readonly batch: Batch<S, StateCallOptions>;
  /**
   * The queries of the state. A read sees every call that ended before the read began. With
   * `consistency: "stale"`, it responds at once from this node's state.
   */
  readonly read: Reads<S, QueryOptions>;
  /**
   * The queries of the state as watches. A watch yields the present result, and then every result
   * that differs. The first result includes every acknowledged write.
   *
   * A watch ends when the node is closed. It throws `QUORATE_STALE_TOO_OLD` when the leader no
   * longer confirms that this node is up to date.
   */
  readonly watch: Watches<S>;
  /**
   * The tables of the state as change feeds. A feed yields every committed write in order, with one
   * item for each call. Without `after`, it begins with a copy that includes every acknowledged
   * write.
   *
   * A feed ends and throws like a watch. It also throws `QUORATE_CURSOR_EXPIRED` if it cannot
   * continue without a gap.
   */
  readonly changes: Changes<S>;
  readonly id: NodeId;
  readonly cluster: string;
  /** The definitions by name. */
  readonly state: S;
  /** The Raft node underneath, for the status, events and membership changes. */
  readonly raft: StateRaft;
  /**
   * This node's copy of the state, for its hash, its size, and watches with indexes.
   *
   * @internal
   */
  readonly machine: ReplicatedState;
  /** The addresses of the members. */
  readonly addresses: AddressBook;
  /** Recent events, connection errors and measurements. See `healthOf` and `registerMetrics`. */
  readonly monitor: NodeMonitor;
  /**
   * The address of the port that the option `admin` has opened, such as `http://127.0.0.1:8101`.
   */
  adminUrl: string | undefined;
  /**
   * The directory of the node's files, if the log storage or the program has reported it.
   *
   * @internal
   */
  dataDirectory: string | undefined;
  /**
   * The handlers for the calls of other nodes.
   *
   * @internal
   */
  readonly peerHandlers: CallHandlers;
  readonly #reports: LeaderReports;
  readonly #leaderChanges = new LeaderChanges();
  readonly #writeObservers: WriteObserver[] = [];
  readonly #retrySlicer: TimeSlicer;
  readonly #parts: NodeParts;
  readonly #calls: NodeCalls;
  readonly #bundler: CallBundler;
  readonly #closing: Closing;
  readonly #rethrow = (error: unknown) => rethrowAtCaller(this.#explained(error));
  #wasReady = false;

  /** @internal */
  constructor(state: S, parts: NodeParts) {
    this.#parts = parts;
    this.#retrySlicer = new TimeSlicer(parts.clock);
    this.#closing = new Closing(parts);
    this.#reports = new LeaderReports(parts);
    this.#calls = new NodeCalls({
      ...parts,
      layer: parts.machine.layer,
      ending: parts.ending.signal,
    });
    const unsubscribe = parts.monitor.history.subscribe((event) => {
      if (event.type === "peerDisconnected") this.#calls.onPeerDisconnected(event.peer);
      if (event.type !== "leaderChanged" || event.leaderId === undefined) return;
      this.#leaderChanges.onNewLeader();
      this.#calls.onNewLeader();
    });
    parts.ending.signal.addEventListener("abort", () => {
      unsubscribe();
      parts.machine.close();
    });
    this.monitor = parts.monitor;
    this.id = parts.id;
    this.cluster = parts.cluster;
    this.state = state;
    this.raft = parts.raft;
    this.machine = parts.machine;
    this.addresses = parts.addresses;
    this.#bundler = new CallBundler(
      ({ body, isBundle, isRetry, traceparents, timeoutMs }) =>
        this.#calls.call(
          { type: "call", engine: TABLES, body, isBundle, isRetry, traceparents },
          { timeoutMs },
        ),
      parts.clock,
    );
    const callCommand = traced(parts, this.#callCommand.bind(this));
    const callBatch = traced(parts, this.#call.bind(this));
    const read = traced(parts, this.#read.bind(this));
    this.call = callers(state, "call", (call, options?: StateCallOptions) =>
      this.observeWrite(callCommand(call, options ?? {})).catch(this.#rethrow),
    );
    const planners = callers(state, "plan", (call) => call);
    this.batch = batchCaller(planners, (calls, options: StateCallOptions) =>
      this.observeWrite(callBatch(calls, options)).catch((error: unknown) => {
        throw this.#explained(error);
      }),
    );
    this.read = callers(state, "read", (call, options?: QueryOptions) => read(call, options ?? {}));
    const watch = queryWatcher({
      raft: parts.raft,
      machine: parts.machine,
      clock: parts.clock,
      closing: parts.ending.signal,
    });
    this.watch = callers(state, "watch", (call, options: WatchOptions = {}) => {
      checkArgument(watchOptions, "options", options);
      return watch(copyCall(call), options);
    });
    this.changes = callers(state, "changes", ({ path }, options?: ChangesOptions) =>
      followChanges(watch, path, options),
    );
    parts.machine.clusterId = () => parts.raft.clusterId;
    stepAsideIfOutdated(parts, this.#leaderChanges);
    this.peerHandlers = this.#newPeerHandlers(parts);
  }

  #newPeerHandlers(parts: NodeParts): CallHandlers {
    const divergence = new DivergenceCheck(parts, this.#leaderChanges);
    return {
      [callTypes.forwarded]: (data) => this.#calls.onForwarded(data),
      [callTypes.keepAlive]: (data) => this.#calls.onKeepAlive(data),
      [callTypes.leaderReport]: () => this.#reports.respond(),
      [callTypes.migrationSteps]: () => encodeJson(ownSteps(parts)),
      [callTypes.stateHash]: (data) => encodeJson(divergence.respond(data)),
      [callTypes.hangNotice]: (data) => parts.machine.longWork.notices.receive(data, parts.publish),
      ...parts.machine.database?.peerHandlers,
    };
  }

  /** Keeps Vue from wrapping this object in a proxy, which has no private fields. */
  get [Symbol.toStringTag](): string {
    return "StateNode";
  }

  /** Aborted when the node is closed or has failed. After a failure, the reason is the error. */
  get signal(): AbortSignal {
    return this.#parts.ending.signal;
  }

  /**
   * Resolves when the cluster accepts calls from this node, and the node has its final role.
   *
   * After a start on an empty disk, that is when the node has caught up and its vote counts
   * again. In a rolling update, wait for it before the next node stops. With the option `voters`,
   * a learner is ready only while all voters respond and no voter is leaving.
   *
   * Waits without limit, unless `timeoutMs` is given. After that time it rejects with
   * `QUORATE_NO_LEADER` or `QUORATE_MEMBER_BEHIND`. It rejects with `QUORATE_RELEASE_OUTDATED` if
   * this release lacks a breaking migration that has begun. Rejects with `QUORATE_STATE_INVALID` if
   * it has evidently changed the stored name of a table.
   *
   * With `timeoutMs`, a follower is also ready while it can read and the leader's application is
   * blocked. So one slow statement does not fail the probes of all nodes.
   *
   * If the node is closed, it rejects with `QUORATE_CLOSED`, but only after `close()` has resolved.
   * So a handler of SIGTERM can exit first.
   */
  async ready(options: CallOptions = {}): Promise<void> {
    checkArgument(optionsOf.call, "options", options);
    await this.#closing.rejectLast(this.#untilReady(options)).catch(this.#rethrow);
  }

  /**
   * Runs the migrations of this node's release in their order, in slices between other calls.
   * Each step takes effect once, even if several nodes call this, or if it is called again.
   *
   * Waits for a leader that has the steps: without limit, or `timeoutMs` for each slice. Rejects
   * with `QUORATE_MIGRATION_BLOCKED` unless all nodes report that they have a `breaking` step,
   * and otherwise like `call`. The slices before an error stay in effect, so its `outcome` is
   * then `"unknown"`. Call it again to continue.
   */
  async migrate(options: CallOptions = {}): Promise<void> {
    checkArgument(optionsOf.call, "options", options);
    const migrator = {
      parts: this.#parts,
      leaderChanges: this.#leaderChanges,
      call: (call: Call, bounds: CallOptions) => this.#call(call, bounds),
      read: (call: Call, bounds: CallOptions) => this.#read(call, bounds),
    };
    await this.#closing.rejectLast(migrate(migrator, options)).catch(this.#rethrow);
  }

  /** @internal */
  addWriteObserver(observer: WriteObserver): void {
    this.#writeObservers.push(observer);
  }

  /**
   * Shows a write of the program to the observers. HTTP would otherwise report the outcome `none`.
   *
   * @internal
   */
  observeWrite<Result>(writing: Promise<Result>): Promise<Result> {
    return this.#writeObservers.reduce((observed, observer) => observer(observed), writing);
  }

  /**
   * Asks the leader why it rejects writes, for example because of a full disk. Resolves with an
   * empty list if the leader accepts writes, and with undefined if no leader responds.
   *
   * @internal
   */
  async writeRejections(): Promise<readonly string[] | undefined> {
    const report = await this.#reports.request();
    if (report === undefined) return undefined;
    // A leader that has just handed over sends no view. That must not fail a readiness probe.
    const conditions = report.view?.conditions ?? [];
    const rejections = conditions.filter(({ rejectsWrites }) => rejectsWrites === true);
    return rejections.map(({ detail }) => detail);
  }

  /**
   * Asks the leader for its view of the cluster. Resolves with undefined if no leader responds.
   *
   * @internal
   */
  async leaderView(): Promise<LeaderView | undefined> {
    const report = await this.#reports.request();
    return report?.view;
  }

  /**
   * Like `call`, for a request of the database's engine. It also resolves with a rejection.
   *
   * @internal
   */
  callDatabase(
    request: Pick<CallRequest, "body" | "travelsAlone" | "holdsLock" | "limitMs" | "traceparents">,
    options: StateCallOptions & OwnCallOptions,
  ): Promise<CallResult> {
    const key = options.idempotencyKey;
    return this.#calls.call({ type: "call", engine: DATABASE, ...request, key }, options);
  }

  /**
   * Reports that a condition has begun. Without `until`, the caller's diagnostics must list it in
   * the health.
   *
   * @internal
   */
  reportCondition(condition: Omit<ConditionEvent, "type">): void {
    this.#parts.publish({ type: "condition", ...condition });
  }

  /** @internal */
  reportIncident(incident: Incident): void {
    this.#parts.publish({ type: "incident", ...incident });
  }

  /**
   * Resolves when this node's state is as recent as a read with these options requires.
   *
   * @internal
   */
  async catchUp(options: QueryOptions): Promise<void> {
    await this.#query(emptyQuery, options);
  }

  /**
   * The fast path of `catchUp`: returns true if this node's state is recent enough already.
   *
   * @internal
   */
  tryAdmitLocalRead(consistency: Consistency): boolean {
    // `catchUp` throws the error of an outdated release.
    if (this.machine.outdated !== undefined) return false;
    this.machine.noteRead();
    return this.raft.tryAdmitLocalRead(consistency);
  }

  /**
   * Runs an encoded request, such as the result of `encodeCall` of `@quorate/state`. The request is
   * neither forwarded nor retried. This method is for servers that redirect their callers to the
   * leader. Other programs use `call`, which works on every node.
   *
   * Resolves when the result is committed; `unwrap` decodes it. The bytes must not change until
   * then. Rejects like `RaftNode.propose`, or with `QUORATE_INPUT_INVALID/malformedBytes`.
   *
   * @internal
   */
  runRequest(data: Uint8Array, options?: ClientOptions): Promise<Proposed<CallResult>> {
    // Not `async`: its frame would stay in memory until the call is committed.
    try {
      return this.#calls.clients.submit(decodeRequest(data), options);
    } catch (error) {
      return Promise.reject(error);
    }
  }

  /**
   * Takes a snapshot now, which shortens the log. Resolves with the latest snapshot, which may be a
   * newer snapshot from the leader. Resolves with undefined if this node has no snapshot store.
   */
  async takeSnapshot(): Promise<StoredSnapshot | undefined> {
    await this.raft.takeSnapshot();
    const reader = await this.#parts.snapshots?.openLatest();
    await reader?.close();
    return reader?.snapshot;
  }

  /**
   * Like `takeSnapshot`, but also opens the snapshot for reading. The caller must iterate over its
   * `chunks`, because the snapshot is closed only when that iteration ends.
   *
   * It also works after `QUORATE_STORAGE_LOST`, with the state that this node has applied.
   */
  async openSnapshot(): Promise<SnapshotSource<ChecksummedSnapshot> | undefined> {
    try {
      await this.raft.takeSnapshot();
    } catch (error) {
      if (codeOf(error) === "QUORATE_STORAGE_LOST") return rescueSnapshot(this.#parts);
      throw error;
    }
    const reader = await this.#parts.snapshots?.openLatest();
    if (reader === undefined) return undefined;
    try {
      return await sourceOf(reader, this.#parts.clock);
    } catch (error) {
      // The operator must learn of the corruption, and the incident makes a database repair its
      // pages.
      if (isQuorateError(error) && error.code === "QUORATE_SNAPSHOT_CORRUPT") {
        this.reportIncident(conditionOf(error));
      }
      throw error;
    }
  }

  /**
   * Adds work that `close()` awaits while calls still work, such as releasing a lock. Returns a
   * function that removes the hook.
   *
   * All hooks run concurrently. Their signal aborts after nine tenths of the time limit, or if the
   * node fails. After the abort, they have half of the remaining time. An error of a hook becomes
   * the incident `QUORATE_CLOSE_HOOK_FAILED`.
   */
  beforeClose(hook: CloseHook): () => void {
    checkArgument(schema.callback, "hook", hook);
    return this.#closing.addHook(hook);
  }

  /**
   * Adds work that every `close()` awaits after the node has stopped, even after a failure.
   *
   * @internal
   */
  afterClose(release: () => Promise<void>): void {
    this.#closing.addResource(release);
  }

  /**
   * Closes the node at once, with `failure` as the reason of its signal.
   *
   * @internal
   */
  abort(failure: unknown): Promise<void> {
    this.#parts.ending.abort(failure);
    return this.#closing.close(0);
  }

  /**
   * Hands over the leadership and, with the option `voters`, the vote. Calls still work afterwards.
   * This is the first step of `close()`, and cannot be undone. Resolves when it is done, when no
   * other node can take over, or when the time is over.
   */
  async drain(options: CloseOptions = {}): Promise<void> {
    checkArgument(optionsOf.close, "options", options);
    await this.#closing.drain(options.timeoutMs ?? this.#parts.closeTimeoutMs);
  }

  /**
   * Awaits the hooks of `beforeClose`, the hand-over and, with the option `voters`, the removal of
   * this node. Then it stops the node, rejects all pending calls, and uploads the last writes to
   * the archive. If the time ends first, it reports `QUORATE_ARCHIVE_BEHIND`. Idempotent.
   *
   * `close({ timeoutMs: 0 })` stops at once, even if an earlier `close` still waits.
   */
  async close(options: CloseOptions = {}): Promise<void> {
    checkArgument(optionsOf.close, "options", options);
    await this.#closing.close(options.timeoutMs ?? this.#parts.closeTimeoutMs);
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  async #untilReady(options: CallOptions): Promise<void> {
    const { clock } = this.#parts;
    const { timeoutMs = Number.POSITIVE_INFINITY } = options;
    const deadlineMs = clock.now() + timeoutMs;
    const commit = this.#calls.keepSession({ ...options, timeoutMs });
    const { index } = await commitUnlessBlocked(this.#parts, commit, timeoutMs);
    const place = { id: this.id, minIndex: index, statuses: () => this.raft.status() };
    await untilInPlace({
      ...place,
      ending: this.signal,
      clock,
      deadlineMs,
      signal: options.signal,
    });
    if (this.machine.outdated !== undefined) throw this.machine.outdated;
    const suspicion = this.#wasReady ? undefined : this.machine.tables.suspectedRename;
    if (suspicion?.isEvident === true) throw suspicion.error;
    this.#wasReady = true;
    if (suspicion !== undefined) this.reportIncident(conditionOf(suspicion.error));
  }

  #callCommand(call: Call, options: StateCallOptions, traceparent?: string): Promise<unknown> {
    try {
      this.#checkCall(options);
      const { timeoutMs = DEFAULT_TIMEOUT_MS, signal, idempotencyKey } = options;
      // The calls of a bundle share one request, which cannot be aborted or keyed for a single
      // call.
      const canShare = signal === undefined && idempotencyKey === undefined;
      return canShare
        ? this.#bundler.call(call, timeoutMs, traceparent)
        : this.#call(call, options, traceparent);
    } catch (error) {
      return Promise.reject(error);
    }
  }

  async #call(
    call: Call | CallBatch,
    options: StateCallOptions,
    traceparent?: string,
  ): Promise<unknown> {
    this.#checkCall(options);
    const body = encodeBody(call);
    this.#bundler.flush();
    const key = options.idempotencyKey;
    const traceparents = traceparentsOf(traceparent);
    const request = { type: "call", engine: TABLES, body, key, traceparents } as const;
    return this.#calls.call(request, options).then(unwrap);
  }

  #explained(error: unknown): unknown {
    return this.monitor.names.inError(withRemoval(error, this.raft));
  }

  #checkCall(options: StateCallOptions): void {
    checkArgument(callOptions, "options", options);
    // The leader may accept the call, but this release would misread the result.
    if (this.machine.outdated !== undefined) throw this.machine.outdated;
  }

  async #read(given: Call, options: QueryOptions): Promise<unknown> {
    checkArgument(readOptions, "options", options);
    const { result } = await this.#query(copyCall(given), options);
    return result;
  }

  #query(call: Call, options: QueryOptions): Promise<Queried<unknown>> {
    const { clock } = this.#parts;
    const { timeoutMs, signal } = options;
    const attempt = (bounds: CallOptions) =>
      this.raft.query(call, { forward: true, ...options, ...bounds });
    const isOpen = () => !this.signal.aborted && this.machine.outdated === undefined;
    const retryOptions = {
      timeoutMs,
      signal,
      clock,
      isOpen,
      leaderChanges: this.#leaderChanges,
      slicer: this.#retrySlicer,
    };
    return retry(retryOptions, attempt).catch(this.#rethrow);
  }
}
