// The layer for calls during one term of leadership. In each turn it runs the waiting requests,
// seals their effects as one batch, and proposes it.

import { type Clock, messageOf, QuorateError } from "@quorate/contracts";
import { busy, failureOf } from "../../errors.ts";
import type { Batch } from "../format/batch.ts";
import { type BatchName, encodeEntry, isSameName } from "../format/entries.ts";
import { nextLoggingMs } from "./idle-time.ts";
import type { Log } from "../log.ts";
import { BatchProposer, type WaitingCallers } from "./sealed-batches.ts";
import { Pipeline, type PipelineDependencies } from "./pipeline.ts";
import { Retries } from "./retries.ts";
import { type Submission, SubmissionQueue } from "../submission.ts";
import { TIME_LIMIT_MS } from "./time-limit.ts";
import { TurnTimer } from "./turn-timer.ts";

export type LeaderDependencies = PipelineDependencies & {
  readonly log: Log;
  readonly clock: Clock;
  readonly callers: WaitingCallers;
  readonly onWarning: (warning: QuorateError) => void;
};

/**
 * At its start and after an undo, a leader cannot know which earlier batches will commit. Calls
 * would run on an outdated state, and their batches would be skipped. So it first proposes a
 * barrier.
 */
type Phase =
  | { readonly type: "needsBarrier" }
  | { readonly type: "awaitsBarrier"; readonly name: BatchName }
  | Running
  | { readonly type: "refusing"; readonly error: QuorateError }
  | { readonly type: "ended" };

type Running = {
  readonly type: "running";
  readonly pipeline: Pipeline;
  readonly proposer: BatchProposer;
};

/** After so much work, a turn lets the process handle other inputs. */
const TURN_BUDGET_MS = 10;
/** Covers a retry up to its time limit, and sealing or committing the largest batch. */
const EXPECTED_PAUSE_MS = 2 * TIME_LIMIT_MS;
/** The pause before a rejected barrier is proposed again, unless a request arrives. */
const BARRIER_RETRY_MS = 1000;
/** Keys are forgotten in steps of this length, so that each key does not cost a batch. */
const KEY_EXPIRY_STEP_MS = 1000;

export class Leader {
  readonly term: number;
  readonly #dependencies: LeaderDependencies;
  readonly #turns: TurnTimer;
  readonly #queue = new SubmissionQueue();
  readonly #retries = new Retries();
  #phase: Phase = { type: "needsBarrier" };
  /** The counter of the next batch or barrier. */
  #counter = 1;
  /** The two clocks at the first barrier of this term. Time without a leader does not count. */
  #origin: { readonly elapsedMs: number; readonly activeMs: number } | undefined;
  #timedOut: Submission | undefined;
  #expectsPause = false;

  constructor(dependencies: LeaderDependencies, term: number) {
    this.term = term;
    this.#dependencies = dependencies;
    this.#turns = new TurnTimer(dependencies.clock, () => this.#turn(), dependencies.log.fail);
    this.#turns.runSoon();
  }

  /** The time of the cluster; undefined until the first barrier is applied. */
  get elapsedMs(): number | undefined {
    if (this.#origin === undefined) return undefined;
    return (
      this.#origin.elapsedMs + Math.floor(this.#dependencies.log.activeMs() - this.#origin.activeMs)
    );
  }

  /** The reason for which this leader refuses all writes, if there is one. */
  get refusal(): QuorateError | undefined {
    return this.#phase.type === "refusing" ? this.#phase.error : undefined;
  }

  submit(submission: Submission): void {
    const { maxUncommittedBytes } = this.#dependencies.log;
    // A flood of calls may be waiting for the very memory that an acknowledgement would free.
    const limitBytes = (submission.request.type === "call" ? 1 : 2) * maxUncommittedBytes;
    if (this.#queue.sizeBytes + this.#retries.sizeBytes >= limitBytes) {
      submission.onFailure(busy("calls"));
      return;
    }
    this.#queue.add(submission);
    this.#turns.runSoon();
  }

  onBarrier(name: BatchName): void {
    if (this.#phase.type !== "awaitsBarrier" || !isSameName(name, this.#phase.name)) return;
    const { committed, log, callers } = this.#dependencies;
    this.#origin ??= { elapsedMs: committed.elapsedMs, activeMs: log.activeMs() };
    const pipeline = new Pipeline(this.#dependencies, this.term);
    const proposer = new BatchProposer(log, callers, () => this.undo());
    this.#phase = { type: "running", pipeline, proposer };
    if (committed.restoredAt !== undefined) this.#runRestore(pipeline, committed.restoredAt);
    this.#turns.runSoon();
  }

  /** Returns the batch with this name if it is the next one whose writes are pending. */
  pendingBatch(name: BatchName): Batch | undefined {
    return this.#phase.type === "running" ? this.#phase.pipeline.oldestNamed(name) : undefined;
  }

  /** The batch of `pendingBatch` is committed. */
  onConfirmed({ counter }: BatchName): void {
    if (this.#phase.type === "running") this.#phase.pipeline.confirm();
    this.#retries.onConfirmed(counter);
    this.#turns.runSoon();
  }

  /** Drops all pending writes. A batch is never proposed again: its callers repeat their calls. */
  undo(): void {
    const phase = this.#phase;
    if (phase.type !== "running") return;
    this.#phase = { type: "needsBarrier" };
    for (const engine of this.#dependencies.committed.engines) engine.undo();
    this.#queue.putBack([...phase.pipeline.unsealed, ...this.#retries.takeAll()]);
    phase.proposer.close();
    this.#turns.runSoon();
  }

  /** Ends the term. Requests that were not proposed fail with `error`. */
  end(error: QuorateError): void {
    this.undo();
    this.#phase = { type: "ended" };
    this.#turns.stop();
    this.#failWaiting(error);
  }

  #turn(): void {
    const phase = this.#phase;
    if (phase.type === "needsBarrier") this.#proposeBarrier();
    if (phase.type === "refusing") this.#failWaiting(phase.error);
    if (phase.type !== "running") return this.#expectPause(false);
    const { pipeline } = phase;
    // All requests of this turn have arrived before, so none sees a time from before it was sent.
    const elapsedMs = this.#now();
    if (pipeline.hasRoom) this.#runDue(pipeline, elapsedMs);
    if (!this.#runWaiting(pipeline, elapsedMs)) return;
    this.#retries.startNext(this.#counter, this.#dependencies.clock.now(), (submission) =>
      pipeline.start(submission, elapsedMs),
    );
    if (pipeline.canSeal) this.#seal(phase);
    // Otherwise the next turn follows when a batch is confirmed.
    if (pipeline.hasRoom) this.#planNextTurn(pipeline);
    this.#expectPause(this.#retries.isStarting || pipeline.hasLargeBatch);
  }

  /** Returns false if it has ended with an undo. */
  #runWaiting(pipeline: Pipeline, elapsedMs: number): boolean {
    const { clock } = this.#dependencies;
    const endMs = clock.now() + TURN_BUDGET_MS;
    while (pipeline.hasRoom && clock.now() < endMs) {
      if (pipeline.isInBundle) {
        pipeline.continueBundle(elapsedMs);
        continue;
      }
      const submission = this.#retries.takeStarted() ?? this.#queue.take();
      if (submission === undefined) break;
      // An unrecorded timeout would cost every repetition another second.
      const hasTimedOut = submission === this.#timedOut;
      if (submission.isAbandoned && !hasTimedOut) continue;
      const end = pipeline.run(submission, elapsedMs, hasTimedOut);
      if (end === "needsStart") this.#retries.add(submission, clock.now());
      if (end === "timedOut") {
        this.undo();
        this.#timedOut = submission;
        this.#queue.putBack([submission]);
        return false;
      }
    }
    return true;
  }

  #runDue(pipeline: Pipeline, elapsedMs: number): void {
    pipeline.runDue(elapsedMs);
    if (
      elapsedMs >= pipeline.deduplicator.nextExpiryMs &&
      pipeline.deduplicator.expireSessions(elapsedMs)
    ) {
      pipeline.mustSeal = true;
    }
    if (pipeline.isIdle && elapsedMs >= this.#nextEmptyBatchMs()) pipeline.mustSeal = true;
  }

  #planNextTurn(pipeline: Pipeline): void {
    const hasWork = pipeline.isInBundle || this.#queue.size > 0 || this.#retries.hasStarted;
    if (hasWork) return this.#turns.runSoon();
    const emptyBatchMs = pipeline.isIdle ? this.#nextEmptyBatchMs() : Infinity;
    const dueMs = Math.min(
      this.#nextDeadlineMs(),
      pipeline.deduplicator.nextExpiryMs,
      emptyBatchMs,
    );
    this.#turns.runAfter(dueMs - this.#now());
  }

  #nextDeadlineMs(): number {
    let deadlineMs = Infinity;
    for (const { nextDueMs } of this.#dependencies.committed.engines) {
      deadlineMs = Math.min(deadlineMs, nextDueMs);
    }
    return deadlineMs;
  }

  /** A batch without calls logs the time, and so lets every member forget expired keys. */
  #nextEmptyBatchMs(): number {
    const { answers, elapsedMs } = this.#dependencies.committed;
    const loggingMs = nextLoggingMs({
      termBeganMs: this.#origin?.elapsedMs ?? elapsedMs,
      loggedMs: elapsedMs,
      deadlineMs: this.#nextDeadlineMs(),
      hasAnswers: answers.sessions.size + answers.keys.size > 0,
    });
    const keysMs = Math.ceil(answers.keys.nextExpiryMs / KEY_EXPIRY_STEP_MS) * KEY_EXPIRY_STEP_MS;
    return Math.min(loggingMs, keysMs);
  }

  #seal({ pipeline, proposer }: Running): void {
    const { batch, callers } = pipeline.seal(this.#counter, this.#now());
    this.#counter += 1;
    this.#dependencies.callers.add(batch.name, callers);
    proposer.send(batch);
  }

  #expectPause(isExpected: boolean): void {
    if (isExpected === this.#expectsPause) return;
    this.#expectsPause = isExpected;
    this.#dependencies.log.expectPause(isExpected ? EXPECTED_PAUSE_MS : 0);
  }

  #proposeBarrier(): void {
    const phase = {
      type: "awaitsBarrier",
      name: { term: this.term, counter: this.#counter },
    } as const;
    this.#counter += 1;
    this.#phase = phase;
    this.#dependencies.log
      .propose(encodeEntry({ type: "barrier", name: phase.name }))
      .catch((error) => {
        if (this.#phase !== phase) return;
        this.#phase = { type: "needsBarrier" };
        this.#turns.runAfter(BARRIER_RETRY_MS);
        this.#failWaiting(withoutEffect(failureOf(error, "QUORATE_INVARIANT_VIOLATED")));
      });
  }

  /** If `onRestore` fails, writes must not continue as if nothing was lost. Reads may. */
  #runRestore(pipeline: Pipeline, restoredAt: number): void {
    try {
      pipeline.runRestore(restoredAt, this.#now());
    } catch (cause) {
      const message = `onRestore threw an error, so writes are refused: ${messageOf(cause)}`;
      const error = new QuorateError({ code: "QUORATE_RESTORE_FAILED", message, cause });
      this.undo();
      this.#phase = { type: "refusing", error };
      this.#dependencies.onWarning(error);
    }
  }

  #failWaiting(error: QuorateError): void {
    for (const submission of this.#queue.takeAll()) submission.onFailure(error);
  }

  #now(): number {
    return this.elapsedMs ?? this.#dependencies.committed.elapsedMs;
  }
}

/** The barrier may commit, but the requests that have waited for it were never proposed. */
function withoutEffect(cause: QuorateError): QuorateError {
  if (cause.outcome === "none") return cause;
  const message = `the call did not run, because the leader cannot commit: ${cause.message}`;
  return new QuorateError({ code: "QUORATE_NO_LEADER", message, cause });
}
