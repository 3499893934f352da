// The layer for calls: the leader runs each call in an engine, and the log carries the effects.
// Start reading here.
//
// 1. Run: the leader runs the calls of a turn on top of its pending writes (leader.ts,
//    pipeline.ts).
// 2. Seal: their effects and answers form a batch, which names its predecessor (batch.ts).
// 3. Apply: every member copies the batch, or skips it if the predecessor is not the last applied
//    batch (committed-state.ts). The leader then releases the answers (held-answers.ts).
// 4. Undo: whenever a pending batch is in doubt, the leader drops all pending writes.

import {
  type Clock,
  type CommittedCommand,
  type Engine,
  type EngineContext,
  QuorateError,
} from "@quorate/contracts";
import type { CallRequest, Place } from "@quorate/state/internal";
import { decodeBatch } from "./format/batch.ts";
import { CommittedState } from "./committed/committed-state.ts";
import { decodeEntry, type Fragment } from "./format/entries.ts";
import { WaitingCallers } from "./leader/sealed-batches.ts";
import type { AnswersSize } from "./committed/answer-cache.ts";
import { Leader, type LeaderDependencies } from "./leader/leader.ts";
import type { Log } from "./log.ts";
import { join } from "./format/fragments.ts";
import { loadSnapshot, takeSnapshot } from "./format/snapshot.ts";
import type { EncodedResult, Submission } from "./submission.ts";

export type CallLayerOptions = Omit<LeaderDependencies, "committed" | "callers" | "log"> & {
  /** The position of an engine is its number in requests, batches and snapshots. */
  readonly engines: readonly Engine[];
};

export class CallLayer {
  /** The index of the last entry that was applied here, or that a snapshot has included. */
  lastIndex = 0;
  readonly #options: CallLayerOptions;
  readonly #clock: Clock;
  readonly #committed: CommittedState;
  readonly #callers = new WaitingCallers();
  #log: Log | undefined;
  /** The term in which this member leads. It can begin before the log is connected. */
  #leadingTerm: number | undefined;
  #leader: Leader | undefined;
  /** The monotonic time at which the committed `elapsedMs` was last known to be current. */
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

  /** The reason for which this member refuses all writes as the leader, if there is one. */
  get refusal(): QuorateError | undefined {
    return this.#leader?.refusal;
  }

  get size(): AnswersSize {
    return this.#committed.answers.size;
  }

  /** The name, the last revision and the time of the last batch that was applied. */
  get progress(): Readonly<Pick<CommittedState, "lastBatch" | "revision" | "elapsedMs">> {
    const { lastBatch, revision, elapsedMs } = this.#committed;
    return { lastBatch, revision, elapsedMs };
  }

  /** Call it once, when the Raft node has started. */
  connect(log: Log): void {
    this.#log = log;
    this.setRole(this.#leadingTerm);
  }

  /** Call it at each change of role: with the term if this member leads, else with undefined. */
  setRole(leadingTerm: number | undefined): void {
    const log = this.#log;
    const previous = this.#leader;
    this.#leadingTerm = leadingTerm;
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

  /** Runs a request if this member leads. The submission may end before this method returns. */
  submit(submission: Submission): void {
    const log = this.#log;
    if (log === undefined) throw new Error("the layer for calls is not connected to a log");
    const { request } = submission;
    if (request.type === "call" && request.body.length > log.maxCommandBytes) {
      submission.onFailure(tooLarge(request.body.length, log.maxCommandBytes));
    } else if (this.#leader === undefined) {
      submission.onFailure(log.notLeading());
    } else {
      this.#leader.submit(submission);
    }
  }

  /** Returns the committed answer to one of this member's own numbered calls, if it has it. */
  committedResult({ numbered }: CallRequest): EncodedResult | undefined {
    const session = numbered && this.#committed.answers.sessions.get(numbered.session);
    if (numbered === undefined || session?.opened.secret !== numbered.secret) return undefined;
    const answer = session.answers.get(numbered.sequence);
    if (answer?.outcome === undefined) return undefined;
    return { index: answer.index, term: answer.term, outcome: answer.outcome, replayed: true };
  }

  /** The facts for a query. On other members than the leader, `elapsedMs` is an estimate. */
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

  async restore(chunks: AsyncIterable<Uint8Array>, { index }: Place): Promise<void> {
    this.#leader?.undo();
    this.lastIndex = index;
    await loadSnapshot(this.#committed, chunks);
    this.#elapsedAtMs = this.#clock.now();
  }

  #applyEntry({ index, term, data }: CommittedCommand): Promise<void> | undefined {
    const entry = decodeEntry(data);
    this.lastIndex = index;
    if (entry?.type === "fragment") return this.#applyFragment(entry, { index, term });
    if (entry?.type === "barrier") {
      this.#committed.assembler.discard();
      // A new leader continues from the logged time.
      if (term !== this.#committed.lastBatch.term) this.#elapsedAtMs = this.#clock.now();
      this.#leader?.onBarrier(entry.name);
    }
    if (entry?.type === "restore") {
      this.#leader?.undo();
      this.#committed.restore(entry.restoredAt);
    }
    return undefined;
  }

  #applyFragment(fragment: Fragment, place: Place): Promise<void> | undefined {
    const committed = this.#committed;
    const leader = this.#leader;
    const fragments = committed.assembler.add(fragment);
    if (fragments === undefined) return undefined;
    const pending = leader?.pendingBatch(fragment.name);
    const batch = pending ?? decodeBatch(fragment.name, join(fragments));
    const isAccepted = committed.accepts(batch, place);
    // The pending writes build on a batch that is skipped, or they lack the writes of this one.
    if (pending === undefined || !isAccepted) leader?.undo();
    if (!isAccepted) return undefined;
    this.#elapsedAtMs = this.#clock.now();
    if (pending === undefined) {
      const applying = committed.apply(batch, place);
      if (applying) return applying.then(() => this.#callers.resolve(batch.name, place));
    } else {
      committed.confirm(batch, place);
      leader?.onConfirmed(batch.name);
    }
    this.#callers.resolve(batch.name, place);
    return undefined;
  }
}

export function tooLarge(sizeBytes: number, limitBytes: number): QuorateError {
  return new QuorateError({
    code: "QUORATE_TOO_LARGE",
    message: `the call has ${sizeBytes} bytes, the limit is ${limitBytes}`,
    hint: "split the input, or raise maxCommandBytes on every server",
    details: { sizeBytes, limitBytes },
  });
}
