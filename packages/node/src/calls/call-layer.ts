// The call layer: only the leader runs a call, and the log carries its effects. On every node,
// state/replicated-state.ts passes the committed entries to this file. Start reading here.
//
// The path of a write:
//
// 1. Submit. `submit` below passes the request to the leader's queue (leader/leader.ts).
// 2. Run. In its next turn, the leader runs the queued requests in an engine (leader/pipeline.ts).
//    Their writes are "pending": later calls see them, but queries do not.
// 3. Seal. The effects and results of those calls form an effect batch, which names its
//    predecessor. The leader proposes the batch, and the callers wait (leader/sealed-batches.ts).
// 4. Apply. Raft commits the batch, and `apply` below receives it. The leader confirms its pending
//    writes, so that queries see them, and responds to the callers. A follower copies the effects.
//
// If a proposal fails or the leader changes, a pending batch may never commit. The leader then
// drops all pending writes, which is called an undo. Every node skips a batch whose predecessor
// was not applied, so no value that was computed from a lost write takes effect.
//
//   node-calls.ts   connects this layer to a node
//   callers/        the sources of requests: this node, its clients, other nodes
//   leader/         runs requests, detects duplicates, proposes batches
//   poison-guard/   keeps one command from stopping every leader in turn
//   committed/      the state that every node derives from the log
//   format/         the bytes of entries and snapshots

import type { Clock, CommittedCommand, EntryId, QuorateError } from "@quorate/contracts";
import { commandTooLarge } from "@quorate/raft/internal";
import type { Engine, EngineContext } from "@quorate/state";
import { CallStart } from "@quorate/state/internal";
import type { CallRequest } from "@quorate/state/protocol";
import type { ResultsSize } from "./committed/result-cache.ts";
import { CommittedState } from "./committed/committed-state.ts";
import { decodeEffectBatch } from "./format/effect-batch.ts";
import { type BatchName, decodeEntry, type Fragment } from "./format/entries.ts";
import { join } from "./format/fragments.ts";
import { loadSnapshot, takeSnapshot } from "./format/snapshot.ts";
import { Leader, type LeaderDependencies } from "./leader/leader.ts";
import { WaitingCallers } from "./leader/sealed-batches.ts";
import type { Log } from "./log.ts";
import type { EncodedResult, Submission } from "./submission.ts";

export type CallLayerOptions = Omit<LeaderDependencies, "committed" | "callers" | "log"> & {
  /** The position of an engine is its number in requests, batches and snapshots. */
  readonly engines: readonly Engine[];
};

export class CallLayer {
  /** The index of the last entry that was applied, or that a restored snapshot includes. */
  lastIndex = 0;
  readonly #options: CallLayerOptions;
  readonly #clock: Clock;
  readonly #committed: CommittedState;
  readonly #callers = new WaitingCallers();
  #log: Log | undefined;
  /** The term in which this node leads. It may be set before the log is connected. */
  #leadingTerm: number | undefined;
  #lastLedTerm: number | undefined;
  #leader: Leader | undefined;
  /** The monotonic time at which the committed `elapsedMs` was last current. */
  #elapsedAtMs: number;

  constructor(options: CallLayerOptions) {
    this.#options = options;
    this.#clock = options.clock;
    this.#committed = new CommittedState(options.engines);
    this.#elapsedAtMs = options.clock.now();
  }

  get leadingTerm(): number | undefined {
    return this.#leader?.term;
  }

  /** The latest term in which this process has led. */
  get lastLedTerm(): number | undefined {
    return this.#lastLedTerm;
  }

  /** The error with which this leader rejects all writes after `onRestore` has failed. */
  get rejection(): QuorateError | undefined {
    return this.#leader?.rejection;
  }

  /** The number of calls that wait on this leader for an engine, for example for its write lock. */
  get blockedCalls(): number {
    return this.#leader?.blockedCalls ?? 0;
  }

  get size(): ResultsSize {
    return this.#committed.results.size;
  }

  /** The name, the revision and the time of the last batch that was applied. */
  get progress(): Readonly<Pick<CommittedState, "lastBatch" | "revision" | "elapsedMs">> {
    const { lastBatch, revision, elapsedMs } = this.#committed;
    return { lastBatch, revision, elapsedMs };
  }

  /** Connects the layer to its log. Call it once, when the Raft node has started. */
  connect(log: Log): void {
    this.#log = log;
    this.setRole(this.#leadingTerm);
  }

  /** Call it at each change of role. `leadingTerm` is undefined unless this node leads. */
  setRole(leadingTerm: number | undefined): void {
    const log = this.#log;
    const previous = this.#leader;
    this.#leadingTerm = leadingTerm;
    this.#lastLedTerm = leadingTerm ?? this.#lastLedTerm;
    this.#leader = undefined;
    if (log === undefined) return;
    previous?.end(log.notLeading());
    if (leadingTerm === undefined) return;
    const dependencies = {
      ...this.#options,
      committed: this.#committed,
      callers: this.#callers,
      log,
    };
    this.#leader = new Leader(dependencies, leadingTerm);
  }

  /** Runs a request if this node leads. The submission may end before this method returns. */
  submit(submission: Submission): void {
    const log = this.#log;
    if (log === undefined) throw new Error("the layer for calls is not connected to a log");
    const { request } = submission;
    if (request.type === "call" && request.body.length > log.maxCommandBytes) {
      const sizes = { sizeBytes: request.body.length, limitBytes: log.maxCommandBytes };
      submission.onFailure(commandTooLarge("call", sizes, log.commandLimitCause));
    } else if (this.#leader === undefined) {
      submission.onFailure(log.notLeading());
    } else {
      this.#leader.submit(submission);
    }
  }

  /** See `Destination.withdraw`. */
  withdraw(submission: Submission): boolean {
    return this.#leader?.withdraw(submission) ?? false;
  }

  /** Call it when an engine stops blocking calls for a reason other than a call or a batch. */
  wake(): void {
    this.#leader?.wake();
  }

  /** Returns the committed result of a call in this node's own session, if it is cached. */
  committedResult({ requestId }: CallRequest): EncodedResult | undefined {
    const session = requestId && this.#committed.results.sessions.get(requestId.session);
    if (requestId === undefined || session?.opened.secret !== requestId.secret) return undefined;
    const result = session.results.get(requestId.sequence);
    if (result?.completion === undefined) return undefined;
    return {
      index: result.index,
      term: result.term,
      completion: result.completion,
      replayed: true,
    };
  }

  /** Notes that a call with an idempotency key begins now. */
  noteStart(): CallStart {
    return new CallStart(this.#clock, this.#committed.elapsedMs);
  }

  /** Returns the context for a query. On a follower, `elapsedMs` is an estimate. */
  queryContext(): EngineContext {
    const { revision, elapsedMs: loggedMs } = this.#committed;
    const elapsedMs =
      this.#leader?.elapsedMs ?? loggedMs + Math.floor(this.#clock.now() - this.#elapsedAtMs);
    return { revision, now: Math.floor(this.#options.wallClock()), elapsedMs };
  }

  /** Applies committed entries in order. Returns a promise only if an engine does. */
  apply(entries: readonly CommittedCommand[]): Promise<void> | undefined {
    for (const [position, entry] of entries.entries()) {
      const applying = this.#applyEntry(entry);
      if (applying) return applying.then(() => this.apply(entries.slice(position + 1)));
    }
    return undefined;
  }

  snapshot(): Iterable<Uint8Array> {
    return takeSnapshot(this.#committed);
  }

  async restore(chunks: AsyncIterable<Uint8Array>, { index }: EntryId): Promise<void> {
    this.#leader?.undo();
    this.lastIndex = index;
    await loadSnapshot(this.#committed, chunks);
    this.#elapsedAtMs = this.#clock.now();
  }

  #applyEntry({ index, term, data }: CommittedCommand): Promise<void> | undefined {
    const entry = decodeEntry(data);
    this.lastIndex = index;
    switch (entry?.type) {
      case "fragment":
        return this.#applyFragment(entry, { index, term });
      case "barrier":
        this.#applyBarrier(entry.name, term);
        break;
      case "restore":
        this.#leader?.undo();
        this.#committed.restore(entry.restoredAt);
        break;
      case undefined:
        break;
    }
    return undefined;
  }

  /** Applies a batch when its last fragment arrives. Most batches have only one fragment. */
  #applyFragment(fragment: Fragment, entryId: EntryId): Promise<void> | undefined {
    const committed = this.#committed;
    const leader = this.#leader;
    const fragments = committed.assembler.add(fragment);
    if (fragments === undefined) return undefined;
    // The leader still has its own batch in memory, and does not need to decode it.
    const pending = leader?.pendingBatch(fragment.name);
    const batch = pending ?? decodeEffectBatch(fragment.name, join(fragments));
    const isAccepted = committed.accepts(batch, entryId);
    // The leader's pending writes are invalid in two cases: they lack the writes of this batch, or
    // they build on this batch and it is skipped.
    if (pending === undefined || !isAccepted) leader?.undo();
    if (!isAccepted) return undefined;
    this.#elapsedAtMs = this.#clock.now();
    if (pending === undefined) {
      const applying = committed.apply(batch, entryId);
      if (applying) return applying.then(() => this.#callers.resolve(batch.name, entryId));
    } else {
      committed.confirm(batch, entryId);
      leader?.onConfirmed(batch.name);
    }
    this.#callers.resolve(batch.name, entryId);
    return undefined;
  }

  #applyBarrier(name: BatchName, term: number): void {
    this.#committed.assembler.discard();
    // A new leader continues from the logged time, so the estimate must restart from there too.
    if (term !== this.#committed.lastBatch.term) this.#elapsedAtMs = this.#clock.now();
    this.#leader?.onBarrier(name);
  }
}
