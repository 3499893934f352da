// A node: one serial loop that passes inputs to the core (`#handle`) and performs its outputs (`#perform`). It never waits: disk
// writes, reads and sends run concurrently, and their completions are inputs. Proposals that arrive during a disk write form the
// next batch, so throughput rises with load and a single write is not delayed.

import {
  type DurableStateMachine,
  type QuorateError,
  type Random,
  type StoreIdentity,
  systemClock,
} from "@quorate/contracts";
import { checkArgument, isRaftMessage, shape } from "@quorate/contracts/internal";
import {
  type Entry,
  type EntryId,
  type MembershipChange,
  type NodeId,
  Raft,
  type Ready,
} from "@quorate/core";
import type { CallOptions, ChangeOptions, NodeEvent, NodeStatus, QueryOptions } from "../api.ts";
import type { NodeLimits, RaftNodeOptions } from "./options.ts";
import type { Changed, LogPosition, Proposed, Queried, Transferred } from "../api.ts";
import { PendingCalls } from "./pending-calls.ts";
import {
  aborted,
  closeAfter,
  closeAll,
  failedEvent,
  failureOf,
  lostEntries,
  stopped,
  storageFull,
} from "../errors.ts";
import { Broadcast, endlessLog, printProblem, toDo } from "./events.ts";
import { ForwardedChanges } from "./forwarded-changes.ts";
import { LogWork } from "./log-work.ts";
import { type Input, type Loop, Turns } from "./loop.ts";
import { parseFormUntil } from "../members/forming/form-until.ts";
import type { Leaving } from "../members/hellos/hello.ts";
import { Members } from "../members/members.ts";
import { secureRandom } from "../members/identity/random-id.ts";
import { measure, type Measurements, type Operation } from "../monitor/measurements.ts";
import { SlownessWarnings } from "../monitor/slowness-warnings.ts";
import {
  changesShape,
  checkCommand,
  checkConstruction,
  leavingShape,
  optionsOf,
} from "./arguments.ts";
import { checkNodeOptions, coreOptions } from "./options.ts";
import { callTypes, PeerCalls } from "./peer-calls.ts";
import { checkDiscovery } from "../members/peers/peer-options.ts";
import { ownBytes, type Proposal } from "./proposals.ts";
import { recover, type Recovered } from "./recovery.ts";
import { Replica } from "./replica.ts";
import { SnapshotWork } from "./snapshots/snapshots.ts";
import { reportedStatus, StatusFeed } from "./status.ts";
import { durableMachineOf } from "./snapshots/streaming-machine.ts";
import { Waiting } from "./waiting.ts";

/** A running member of a cluster: a core, its storage, its transport and a state machine. */
export class RaftNode<Query, Answer, Result> implements AsyncDisposable {
  /** Calls to other members, for programs around a node. The option `onCall` answers them. */
  readonly peerCalls: PeerCalls;
  readonly #options: RaftNodeOptions<Query, Answer, Result>;
  readonly #identity: StoreIdentity;
  readonly #events = new Broadcast<NodeEvent>();
  readonly #statuses = new StatusFeed(() => this.currentStatus());
  readonly #raft: Raft;
  readonly #loop: Loop;
  readonly #turns: Turns;
  readonly #replica: Replica<Query, Answer, Result>;
  readonly #calls: PendingCalls<Query, Answer, Result>;
  readonly #members: Members;
  readonly #forwarded: ForwardedChanges | undefined;
  readonly #log: LogWork;
  readonly #snapshots: SnapshotWork | undefined;
  readonly #operations: Measurements["operations"] | undefined;
  readonly #writes: Operation | undefined;
  readonly #slowness: SlownessWarnings | undefined;
  #state: NodeStatus["state"] = "running";
  #failure: QuorateError | undefined;
  #closing: Promise<void> | undefined;

  /** Use {@link RaftNode.start}. */
  constructor(
    options: RaftNodeOptions<Query, Answer, Result>,
    recovered: Recovered,
    machine: DurableStateMachine<Query, Answer, Result>,
  ) {
    checkConstruction(options, recovered);
    const {
      storage,
      transport,
      snapshots = {},
      monitor,
      onEvent = printProblem,
      clock = systemClock,
      random = secureRandom,
    } = options;
    const { identity, restored, lastApplied, snapshotBytes, notes } = recovered;
    const replica = this.#newReplica(machine, lastApplied);
    const loop: Loop = {
      raft: new Raft(coreOptions(options, identity), restored),
      clock,
      storage,
      transport,
      clusterId: () => this.#members.storedClusterId,
      send: (message) => this.#members.send(message),
      input: (input) => this.#input(input),
      onStorageFailed: (error) => this.#input({ type: "storageFailed", error }),
      scheduleTurn: () => this.#turns.scheduleTurn(),
      publish: (event) => {
        monitor?.onEvent(event);
        onEvent(event);
        this.#events.publish(event);
        if (event.type === "nodeWarning") this.#statuses.onChange();
      },
    };
    this.#options = options;
    this.#identity = identity;
    this.#raft = loop.raft;
    this.#loop = loop;
    this.#turns = new Turns(loop, {
      prepare: () => this.#run(),
      turn: () => this.#run(() => this.#turn()),
    });
    this.#replica = replica;
    this.#calls = new PendingCalls(loop, replica);
    this.#members = new Members(loop, {
      incarnation: identity.incarnation,
      notes,
      formUntilMs: parseFormUntil(options.formUntil),
      place: options,
      voters: options.voters,
      isReceivingSnapshot: () => this.#snapshots?.incoming !== undefined,
      wallClock: options.wallClock ?? (() => clock.wallTime()),
      random,
    });
    this.peerCalls = this.#newPeerCalls(random);
    this.#forwarded = options.forwardsChanges === true ? this.#newForwarding() : undefined;
    this.#log = new LogWork(loop);
    const store = machine.snapshots;
    this.#snapshots =
      store && new SnapshotWork({ ...loop, store, options: snapshots, replica }, snapshotBytes);
    monitor?.setNodeId(identity.nodeId);
    this.#operations = monitor?.attach(loop.raft.options.timing, this.#calls);
    this.#writes = options.measuresProposals === false ? undefined : this.#operations?.write;
    const status = () => this.currentStatus();
    this.#slowness = monitor && new SlownessWarnings({ monitor, status, publish: loop.publish });
  }

  /** Keeps Vue from wrapping this object in a proxy, which has no private fields. */
  get [Symbol.toStringTag](): string {
    return "RaftNode";
  }

  /**
   * Reads the store, checks that it belongs to this node, and joins the cluster. From here on the node owns `storage` and
   * `transport`: `close()` closes them, and so does a failed start. If that closing fails too, the error of the start has the
   * others as `suppressed`. Options of a wrong type are refused before anything is opened.
   *
   * Rejects with `QUORATE_CLUSTER_MISMATCH`, `QUORATE_NODE_MISMATCH`, `QUORATE_LOG_CORRUPT`,
   * `QUORATE_STORE_OUTDATED`, `QUORATE_TIMEOUTS_UNSAFE`, `QUORATE_OPTIONS_INVALID`, or what the storage or transport rejects with.
   */
  static async start<Query, Answer, Result>(
    options: RaftNodeOptions<Query, Answer, Result>,
  ): Promise<RaftNode<Query, Answer, Result>> {
    checkNodeOptions(options);
    const machine = durableMachineOf(options);
    try {
      checkDiscovery(options, options.transport);
      const node = new RaftNode(options, await recover(options, machine), machine);
      await node.#join();
      return node;
    } catch (error) {
      throw await closeAfter(error, [options.transport, options.storage, machine.snapshots]);
    }
  }

  /**
   * Replicates a command and resolves with the state machine's result once it is committed and applied here.
   *
   * `data` reaches every state machine as a plain `Uint8Array`. A `Buffer`, shared memory and parts of larger buffers are copied at
   * the call; an array with a buffer of its own is not, and must never be changed afterwards.
   *
   * Rejects with `QUORATE_NOT_LEADER` (with `details.leaderId`), `QUORATE_NO_LEADER`, `QUORATE_BUSY`, `QUORATE_TOO_LARGE`,
   * `QUORATE_PROPOSAL_DROPPED`, `QUORATE_ARGUMENT_INVALID` (all: certainly not applied), or with an error of `outcome: "unknown"`:
   * `QUORATE_PROPOSAL_TIMEOUT`, `QUORATE_ABORTED`, `QUORATE_CLOSED`, or the failure that stopped the node.
   */
  propose(data: Uint8Array, options?: CallOptions): Promise<Proposed<Result>> {
    try {
      checkCommand(data);
      checkArgument(optionsOf.call, "options", options);
      this.#admit(options);
      if (this.#log.isShortOfSpace && this.#raft.isLeader) throw storageFull(this.#identity.nodeId);
    } catch (error) {
      this.#writes?.failed(error);
      return Promise.reject(error);
    }
    const caller = new Waiting<Proposed<Result>>(this.#loop.clock.now(), options, "unknown");
    caller.operation = this.#writes;
    const proposal = { type: "proposal", data: ownBytes(data), caller } as const;
    if (this.#log.isWriting && this.#raft.isLeader) this.#calls.proposals.enqueue(proposal);
    else this.#input(proposal);
    return caller.promise;
  }

  /**
   * Answers a query. `linearizable` (default) confirms leadership with a majority first and rejects with
   * `QUORATE_NOT_LEADER`, `QUORATE_NO_LEADER`, `QUORATE_BUSY` or `QUORATE_READ_TIMEOUT`; with `forward`, a follower asks its
   * leader to. `lease` does without asking while the leader's clock covers it, else it is `linearizable`. `stale` answers at
   * once from this server's state, or rejects with `QUORATE_STALE_TOO_OLD`. With `minIndex`, at any level, the answer is not
   * older than that index: the read waits for it, or rejects with `QUORATE_INDEX_NOT_REACHED`. The answer names the level
   * that was really used.
   */
  query(query: Query, options: QueryOptions = {}): Promise<Queried<Answer>> {
    try {
      checkArgument(optionsOf.query, "options", options);
      this.#admit(options);
    } catch (error) {
      return Promise.reject(error);
    }
    const { consistency = "linearizable" } = options;
    return measure(this.#operations?.[consistency], () => this.#calls.reads.run(query, options));
  }

  /**
   * Takes a snapshot of the state machine now, and lets the log forget what it contains, but for a tail. Resolves with its
   * place when it is durable; undefined if a newer one came from the leader meanwhile, or if this node keeps none.
   */
  async takeSnapshot(): Promise<LogPosition | undefined> {
    this.#admit();
    const stored = await this.#snapshots?.take();
    return stored && { index: stored.index, term: stored.term };
  }

  /**
   * Changes who belongs to the cluster, in one step, and resolves when the new configuration is committed. New servers
   * join as learners; promote them when they have caught up (`status().peers` shows how far they are). Thesis chapter 4.
   *
   * Rejects with `QUORATE_NOT_LEADER`, `QUORATE_NO_LEADER`, `QUORATE_CHANGE_IN_PROGRESS`, `QUORATE_WOULD_LOSE_QUORUM`,
   * `QUORATE_MEMBERS_OUTDATED`, `QUORATE_CHANGE_REFUSED` (all: nothing has changed), or with an
   * error of `outcome: "unknown"`.
   */
  async changeMembership(
    changes: readonly MembershipChange[],
    options: ChangeOptions = {},
  ): Promise<Changed> {
    checkArgument(changesShape, "changes", changes);
    checkArgument(optionsOf.change, "options", options);
    this.#admit(options);
    const forwarded = this.#raft.isLeader ? undefined : this.#forwarded;
    return measure(
      this.#operations?.membership,
      () => forwarded?.change(changes, options) ?? this.#calls.changeMembership(changes, options),
    );
  }

  /**
   * Hands leadership to `to`, or to the voter that has most of the log, and resolves with the leader that follows. New
   * proposals are refused meanwhile. Thesis 3.10.
   *
   * Rejects with `QUORATE_NOT_LEADER`, `QUORATE_NO_LEADER`, `QUORATE_TRANSFER_REFUSED`, or
   * `QUORATE_TRANSFER_ABORTED` if the target has not taken over within an election timeout and its
   * measured delays. This node then continues to lead. The outcome is `unknown` if the target was
   * already told to start an election: it may still take over.
   */
  async transferLeadership(to?: NodeId, options?: CallOptions): Promise<Transferred> {
    checkArgument(shape.optional(shape.text), "to", to);
    checkArgument(optionsOf.call, "options", options);
    this.#admit(options);
    const forwarded = this.#raft.isLeader ? undefined : this.#forwarded;
    return measure(
      this.#operations?.transfer,
      () => forwarded?.transfer(to, options) ?? this.#calls.transferLeadership(to, options),
    );
  }

  /**
   * Announces that this node leaves, which cannot be undone. With `duties`, it hands over its
   * leadership and, with the option `voters`, its vote. With `cluster`, it is then also removed.
   *
   * Resolves when that is done, when no other node can take over, or when this node stops. It has
   * no time limit and never rejects. `close` of `startNode` uses it.
   */
  leave(step: Leaving): Promise<void> {
    checkArgument(leavingShape, "step", step);
    let complete = Promise.resolve();
    this.#resume(() => {
      complete = this.#members.leave(step, this.#loop.clock.now());
    });
    return complete;
  }

  /**
   * The random id of the cluster; undefined while the store is empty. It never changes afterwards.
   */
  get clusterId(): string | undefined {
    return this.#members.clusterId;
  }

  /** The limits that apply, with their defaults. */
  get limits(): Required<NodeLimits> {
    return this.#raft.options.limits;
  }

  /**
   * Returns monotonic milliseconds that leave out long pauses of this node's loop. Use it for
   * timeouts that others can only meet while this node runs.
   */
  activeMs(): number {
    return this.#turns.activeMs();
  }

  /**
   * Announces that this leader may block its event loop for `ms` milliseconds, so that its
   * followers start no election. Commit an entry before the pause: then they have received the
   * announcement. It applies until the next call, or the end of the leadership. 0 ends it.
   */
  expectPause(ms: number): void {
    checkArgument(shape.wholeNumber({ from: 0 }), "ms", ms);
    this.#resume(() => this.#raft.expectPause(ms, this.#loop.clock.now()));
  }

  /** The state of this moment. Works in every state, also after a failure. */
  currentStatus(): NodeStatus {
    const { clusterName, incarnation } = this.#identity;
    const { isShortOfSpace } = this.#log;
    const state = this.#state;
    const status = reportedStatus(
      this.#raft.status(this.#loop.clock.now()),
      state === "running",
      this.#raft.options,
    );
    return {
      ...status,
      lastApplied: this.#replica.last.index,
      clusterName,
      clusterId: this.#members.clusterId,
      warnings: this.#members.warnings,
      isWaitingToBeAdded: this.#members.isWaitingToBeAdded,
      address: this.#members.ownAddress,
      desiredVoters: this.#options.voters,
      isAwaitingVoters: this.#members.isAwaitingVoters,
      isLeaving: this.#members.isLeaving,
      incarnation,
      state,
      isShortOfSpace,
      incomingSnapshot: this.#snapshots?.incoming,
    };
  }

  /**
   * Yields the current status, then every change, at most one for each turn of the event loop. A slow reader misses the
   * oldest ones. When the node is closed or fails, the last status reports this and names no leader; then the iteration ends.
   */
  status(): AsyncIterableIterator<NodeStatus> {
    return this.#statuses.read();
  }

  /** Everything that happens from now on, until the node is closed. A slow reader misses the oldest. */
  events(): AsyncIterableIterator<NodeEvent> {
    return this.#events.read();
  }

  /** Explains why there is no leader, or why writes do not commit. */
  explain(): string {
    if (this.#state !== "running")
      return stopped(this.#identity.nodeId, "none", this.#failure).message;
    const { obstacle, warnings, isWaitingToBeAdded } = this.#members;
    if (isWaitingToBeAdded) return `${this.#identity.nodeId} waits to be added to the cluster.`;
    if (obstacle !== undefined) return `${obstacle.detail}.\n${toDo(obstacle.hint)}`;
    const lines = [this.#raft.explain(this.#loop.clock.now())];
    for (const { detail, hint } of warnings) lines.push(`${detail}.`, toDo(hint));
    const explanation = lines.join("\n");
    return this.#log.isShortOfSpace
      ? `${explanation}; ${storageFull(this.#identity.nodeId).message}`
      : explanation;
  }

  /**
   * Stops this node for good, as a failure of its own does: for programs that find its state machine in a wrong state. The other
   * members elect a leader. Calls are rejected with the code of `failure`, and the event `failed` reports it.
   */
  fail(failure: QuorateError): void {
    if (this.#state !== "running") return;
    this.#failure = failure;
    this.#stop("failed");
    this.#loop.publish(failedEvent(failure));
    // `close` reports the errors of this.
    void closeAll([this.#options.transport]);
  }

  /**
   * Stops, settles every waiting call, waits for an asynchronous `apply`, and closes transport and
   * stores. Idempotent. To avoid an election, call `leave` first.
   */
  close(): Promise<void> {
    return (this.#closing ??= this.#close());
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  #newReplica(machine: DurableStateMachine<Query, Answer, Result>, lastApplied: EntryId) {
    return new Replica(machine, lastApplied, {
      resume: (work) => this.#resume(work),
      onEntry: (entry, result) => this.#calls.proposals.decided(entry, result),
      onBatch: (entries) => this.#onApplied(entries),
      onInstalled: (index) => this.#calls.proposals.replacedBySnapshot(index),
      onIdle: () => this.#calls.reads.answerWaiting(),
    });
  }

  #newPeerCalls(random: Random): PeerCalls {
    return new PeerCalls({
      nodeId: this.#identity.nodeId,
      send: (message) => this.#members.send(message),
      onCall: (data) => this.#answerPeer(data),
      clock: this.#loop.clock,
      random,
    });
  }

  #newForwarding(): ForwardedChanges {
    return new ForwardedChanges({
      peers: this.peerCalls,
      status: () => this.#raft.status(),
      change: (changes, options) => this.#calls.changeMembership(changes, options),
      transfer: (to, options) => this.#calls.transferLeadership(to, options),
    });
  }

  #answerPeer(data: Uint8Array): Promise<Uint8Array> | undefined {
    const forwarded = data[0] === callTypes.changes ? this.#forwarded : undefined;
    return forwarded?.answer(data) ?? this.#options.onCall?.(data);
  }

  async #join(): Promise<void> {
    const { clusterName, nodeId, incarnation } = this.#identity;
    const { storage, transport } = this.#options;
    this.#members.start(this.#loop.clock.now());
    await transport.start({
      identity: { clusterName, nodeId, incarnation },
      onMessage: (message, sender) => this.#members.receive(message, sender),
      onEvent: (event) => this.#handle({ type: "transportEvent", event }),
    });
    this.#members.onListening();
    const { term, lastIndex } = this.#raft.status();
    this.#loop.publish({ type: "started", term, lastIndex, incarnation });
    if (storage.supports.durable && this.#snapshots === undefined) {
      this.#loop.publish(endlessLog(nodeId));
    }
    this.#turns.scheduleTurn();
  }

  #input(input: Input | Proposal<Result>): void {
    this.#run(() => this.#handle(input));
    this.#turns.scheduleTurn();
  }

  #resume(work: () => void): void {
    this.#run(work);
    this.#turns.scheduleTurn();
  }

  #handle(input: Input | Proposal<Result>): void {
    if (input.type !== "proposal") this.#options.monitor?.onInput(input);
    switch (input.type) {
      case "proposal":
        return this.#calls.proposals.submit(input);
      case "message": {
        const result = this.#raft.step(input.message, input.now);
        if (result.handled) return;
        if (result.reason === "contradictsCommitted") {
          this.#members.onContradiction(input.message.from);
        }
        if (result.reason === "lostEntries")
          throw lostEntries(input.message.from, this.#raft.status());
        return;
      }
      case "persisted":
        this.#log.onPersisted(input.sequence);
        return this.#log.isWriting ? undefined : this.#calls.proposals.submitQueued();
      case "logRead":
        return this.#raft.logRead(input.logReadId, input.entries);
      case "snapshotStored":
        return this.#snapshots?.onStored(input.index);
      case "snapshotReceived":
        return this.#snapshots?.onReceived(input.snapshot, input.onHandled);
      case "notesStored":
        return this.#members.onNotesStored(input.notes);
      case "transportEvent":
        return this.#members.onTransportEvent(input.event, this.#loop.clock.now());
      case "storageFailed":
        return this.fail(failureOf(input.error, "QUORATE_STORAGE_FAILED"));
    }
  }

  /** Handles the received messages before the timeouts, so that a pause of this process causes no election. */
  #turn(): void {
    const now = this.#loop.clock.now();
    for (const message of this.#members.takeAdmitted(now)) {
      if (isRaftMessage(message)) this.#handle({ type: "message", message, now });
      else this.peerCalls.receive(message);
    }
    this.#members.tick(now);
    if (now >= this.#raft.nextDeadline()) this.#raft.tick(now);
    this.#log.checkSpace(now);
    this.#perform(this.#raft.ready(now), now);
    this.#calls.expire(now);
    this.#slowness?.check(now);
    const resendAtMs = this.#snapshots?.tick(now) ?? Number.POSITIVE_INFINITY;
    const deadline = Math.min(
      this.#raft.nextDeadline(),
      this.#calls.nextDeadline(),
      this.#members.nextDeadline(),
    );
    this.#turns.at(Math.min(deadline, resendAtMs));
  }

  #perform(ready: Ready, now: number): void {
    this.#options.monitor?.onReady(ready, now);
    this.#members.perform(ready, now);
    this.#log.perform(ready);
    for (const message of ready.messages) this.#members.send(message);
    for (const event of ready.events) {
      // With `voters`, a removal needs no operator: the node leaves, or is added again.
      const isRoutine = event.type === "removed" && this.#options.voters !== undefined;
      if (!isRoutine) this.#loop.publish(event);
    }
    this.#calls.perform(ready, now);
    this.#replica.enqueue(ready.committed);
    // Writes and messages leave first, so that disk and peers work while the entries are applied.
    if (ready.write === undefined && ready.messages.length === 0) this.#replica.apply();
    else if (ready.committed.length > 0) this.#turns.scheduleTurn();
    this.#snapshots?.perform(ready);
    this.#calls.reads.perform(ready);
    this.#statuses.afterTurn(ready, this.#replica.last.index, this.#raft.isLeader);
    this.#statuses.onAwaitingVoters(this.#members.isAwaitingVoters);
  }

  #onApplied(entries: readonly Entry[]): void {
    this.#raft.applied(this.#replica.last.index);
    this.#snapshots?.afterApply(entries);
    this.#turns.scheduleTurn();
  }

  /** Applies the committed entries, then runs `work`. An exception stops the node, also one of the state machine. */
  #run(work?: () => void): void {
    try {
      this.#replica.apply();
      if (this.#state === "running") work?.();
    } catch (error) {
      this.fail(failureOf(error, "QUORATE_INVARIANT_VIOLATED"));
    }
  }

  /** Throws if a call cannot begin. */
  #admit(options?: CallOptions): void {
    this.#run();
    if (this.#state !== "running") throw stopped(this.#identity.nodeId, "none", this.#failure);
    if (options?.signal?.aborted === true) throw aborted(options.signal.reason, "none");
  }

  async #close(): Promise<void> {
    if (this.#state === "running") {
      this.#stop("closed");
      this.#members.close();
    }
    const { transport, storage } = this.#options;
    this.#snapshots?.close();
    const errors = [
      ...(await closeAll([transport, this.#replica])),
      ...(await closeAll([storage])),
    ];
    this.#events.close();
    if (errors.length > 0) throw errors[0];
  }

  #stop(state: "failed" | "closed"): void {
    this.#state = state;
    this.#turns.stop();
    this.#members.onStopped();
    this.#replica.stop(stopped(this.#identity.nodeId, "none", this.#failure));
    this.#statuses.close();
    this.peerCalls.rejectAll();
    this.#calls.rejectAll((outcome) => stopped(this.#identity.nodeId, outcome, this.#failure));
  }
}
