// The call layer during one term of leadership. In each turn, the leader runs the queued
// requests, seals their effects as one effect batch, and proposes that batch. If two batches are
// already in flight, the batch stays open for the next turn. Start at `#turn`. These turns have
// their own timer, and are separate from the turns of the driver.
//
//   pipeline.ts         runs requests, and holds the pending batches
//   deduplicator.ts     finds the first result of a duplicate call
//   sealed-batches.ts   proposes batches, and responds to their callers
//   blocked-calls.ts    keeps the calls that wait for an engine, for example for its write lock
//   ../poison-guard/    protects the leader from a call that may have stopped its predecessor

import { type Clock, type Condition, messageOf, QuorateError } from "@quorate/contracts";
import { conditionOf } from "@quorate/contracts/internal";
import { busy, failureOf } from "@quorate/raft/internal";
import type { EffectBatch } from "../format/effect-batch.ts";
import { type BatchName, encodeEntry, isSameName } from "../format/entries.ts";
import type { Log } from "../log.ts";
import { type GuardOptions, PoisonGuard } from "../poison-guard/poison-guard.ts";
import { type Submission, SubmissionQueue } from "../submission.ts";
import { BlockedCalls } from "./blocked-calls.ts";
import { nextLoggingMs } from "./idle-time.ts";
import { Pipeline, type PipelineDependencies } from "./pipeline.ts";
import { BatchProposer, type WaitingCallers } from "./sealed-batches.ts";
import { TurnTimer } from "./turn-timer.ts";

export type LeaderDependencies = PipelineDependencies &
  GuardOptions & {
    readonly log: Log;
    readonly clock: Clock;
    readonly callers: WaitingCallers;
    readonly onCondition: (condition: Condition) => void;
  };

/**
 * A leader begins with a barrier, a log entry without writes. It needs another barrier after each
 * undo.
 *
 * At those moments, earlier batches may still commit. Calls would run on a state that lacks the
 * writes of those batches, and their own batches would be skipped. When the barrier is applied,
 * every earlier batch is applied or lost, and the leader starts running.
 */
type Phase =
  | { readonly type: "needsBarrier" }
  | { readonly type: "awaitsBarrier"; readonly name: BatchName }
  | Running
  | { readonly type: "rejecting"; readonly error: QuorateError }
  | { readonly type: "ended" };

type Running = {
  readonly type: "running";
  readonly pipeline: Pipeline;
  readonly proposer: BatchProposer;
};

/** A turn runs requests for at most this long. Then the process can handle other inputs. */
const TURN_BUDGET_MS = 10;
/** Long enough for committing the largest batch. */
const LARGE_BATCH_PAUSE_MS = 2000;
/** The pause before a rejected barrier is proposed again, unless a request arrives. */
const BARRIER_RETRY_MS = 1000;
/** Keys expire in steps of this length. Otherwise each expiring key would need a batch. */
const KEY_EXPIRY_STEP_MS = 1000;

export class Leader {
  readonly term: number;
  readonly #dependencies: LeaderDependencies;
  readonly #turns: TurnTimer;
  readonly #queue = new SubmissionQueue();
  readonly #guard: PoisonGuard;
  readonly #blocked: BlockedCalls;
  #phase: Phase = { type: "needsBarrier" };
  /** The counter of the next batch or barrier. */
  #counter = 1;
  /**
   * The time of the cluster and the local clock at the first barrier of this term. The time
   * continues from here, so the time without a leader does not count.
   */
  #origin: { readonly elapsedMs: number; readonly activeMs: number } | undefined;
  #expectedPauseMs = 0;

  constructor(dependencies: LeaderDependencies, term: number) {
    this.term = term;
    this.#dependencies = dependencies;
    this.#guard = new PoisonGuard(dependencies, term);
    this.#blocked = new BlockedCalls(dependencies.committed.engines);
    this.#turns = new TurnTimer(dependencies.clock, () => this.#turn(), dependencies.log.fail);
    this.#turns.runSoon();
  }

  /**
   * The time of the cluster: the milliseconds during which it has had a running leader. Undefined
   * until the first barrier of this term is applied.
   */
  get elapsedMs(): number | undefined {
    if (this.#origin === undefined) return undefined;
    const ledMs = this.#dependencies.log.activeMs() - this.#origin.activeMs;
    return this.#origin.elapsedMs + Math.floor(ledMs);
  }

  /** The error with which this leader rejects all writes after `onRestore` has failed. */
  get rejection(): QuorateError | undefined {
    return this.#phase.type === "rejecting" ? this.#phase.error : undefined;
  }

  get blockedCalls(): number {
    return this.#blocked.size;
  }

  /** Queues a request for the next turn. It fails with `QUORATE_BUSY` if the queue is full. */
  submit(submission: Submission): void {
    const { maxUncommittedBytes } = this.#dependencies.log;
    // Requests about sessions have a higher limit. The calls that fill the queue may be waiting for
    // the memory that an acknowledgement frees. They may likewise wait for the holder of a lock.
    const { request } = submission;
    const isOrdinary = request.type === "call" && request.holdsLock !== true;
    const limitBytes = isOrdinary ? maxUncommittedBytes : 2 * maxUncommittedBytes;
    if (this.#queue.sizeBytes + this.#guard.sizeBytes >= limitBytes) {
      submission.onFailure(busy("calls"));
      return;
    }
    this.#queue.add(submission);
    this.#turns.runSoon();
  }

  /** See `Destination.withdraw`. */
  withdraw(submission: Submission): boolean {
    return this.#blocked.remove(submission) || this.#queue.remove(submission);
  }

  /** Runs a turn, because an engine may no longer block its calls. */
  wake(): void {
    this.#turns.runSoon();
  }

  /** Starts running calls if the applied barrier is the one that this leader waits for. */
  onBarrier(name: BatchName): void {
    if (this.#phase.type !== "awaitsBarrier" || !isSameName(name, this.#phase.name)) return;
    const { committed, log, callers } = this.#dependencies;
    this.#origin ??= { elapsedMs: committed.elapsedMs, activeMs: log.activeMs() };
    const pipeline = new Pipeline(this.#dependencies, this.term, this.#guard);
    const proposer = new BatchProposer(log, callers, () => this.undo());
    this.#phase = { type: "running", pipeline, proposer };
    if (committed.restoredAt !== undefined) this.#runRestore(pipeline, committed.restoredAt);
    this.#turns.runSoon();
  }

  /** Returns the oldest pending batch if it has this name. */
  pendingBatch(name: BatchName): EffectBatch | undefined {
    return this.#phase.type === "running" ? this.#phase.pipeline.oldestNamed(name) : undefined;
  }

  /** Called when the batch that `pendingBatch` returned is committed. */
  onConfirmed({ counter }: BatchName): void {
    if (this.#phase.type === "running") this.#phase.pipeline.confirm();
    this.#guard.onConfirmed(counter);
    this.#turns.runSoon();
  }

  /**
   * Drops all pending writes, and queues the unsealed requests again. A sealed batch is never
   * proposed a second time: if it is lost, its callers retry their calls.
   */
  undo(): void {
    const phase = this.#phase;
    if (phase.type !== "running") return;
    this.#phase = { type: "needsBarrier" };
    for (const engine of this.#dependencies.committed.engines) engine.undo();
    const waiting = [...this.#guard.takeAll(), ...this.#blocked.takeAll()];
    this.#queue.putBack([...phase.pipeline.unsealed, ...waiting]);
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
    if (phase.type === "rejecting") this.#failWaiting(phase.error);
    if (phase.type !== "running") {
      this.#expectPause(0);
      return;
    }
    const { pipeline } = phase;
    // One reading serves the whole turn. Its requests arrived earlier, so no call sees a time from
    // before it was sent.
    const elapsedMs = this.#now();
    if (pipeline.hasRoom) this.#runDue(pipeline, elapsedMs);
    this.#runQueued(pipeline, elapsedMs);
    // An interrupted call causes an undo.
    if (this.#phase !== phase) return;
    this.#guard.startNext(this.#counter, (submission) => pipeline.logStart(submission, elapsedMs));
    if (pipeline.canSeal) this.#seal(phase);
    // An engine that rejects its pending writes causes an undo too.
    if (this.#phase !== phase) return;
    // If the pipeline is full, `onConfirmed` plans the next turn.
    if (pipeline.hasRoom) this.#planNextTurn(pipeline);
    // Keep the followers from starting an election while a slow step blocks this event loop.
    const batchPauseMs = pipeline.hasLargeBatch ? LARGE_BATCH_PAUSE_MS : 0;
    this.#expectPause(Math.max(batchPauseMs, this.#guard.expectedPauseMs));
  }

  /** Runs requests until the queue is empty, the batch is full, or the turn's budget is spent. */
  #runQueued(pipeline: Pipeline, elapsedMs: number): void {
    const { clock } = this.#dependencies;
    const endMs = clock.now() + TURN_BUDGET_MS;
    while (pipeline.hasRoom && clock.now() < endMs) {
      if (pipeline.isInBundle) {
        pipeline.continueBundle(elapsedMs);
        continue;
      }
      const submission = this.#guard.take() ?? this.#blocked.take() ?? this.#queue.take();
      if (submission === undefined) return;
      if (submission.isCancelled) {
        submission.onDropped?.();
        continue;
      }
      const result = pipeline.run(submission, elapsedMs);
      if (result === "blocked") this.#block(submission);
      if (result === "interrupted") {
        this.undo();
        this.#queue.putBack([this.#guard.afterInterruption(submission)]);
        return;
      }
    }
  }

  /**
   * Blocked calls have a limit of their own. If they filled the queue, the leader would reject the
   * call that ends their wait.
   */
  #block(submission: Submission): void {
    const { log, clock } = this.#dependencies;
    const isFull = () => this.#blocked.sizeBytes >= log.maxUncommittedBytes;
    if (isFull()) this.#blocked.sweep(clock.now());
    if (isFull()) submission.onFailure(busy("calls"));
    else this.#blocked.add(submission);
  }

  /** Runs the work that time alone causes: the expiry of records, sessions and keys. */
  #runDue(pipeline: Pipeline, elapsedMs: number): void {
    const { deduplicator } = pipeline;
    pipeline.runDue(elapsedMs);
    if (elapsedMs >= deduplicator.nextExpiryMs) {
      const haveExpired = deduplicator.expireSessions(elapsedMs);
      if (haveExpired) pipeline.mustSeal = true;
    }
    if (pipeline.isIdle && elapsedMs >= this.#nextEmptyBatchMs()) pipeline.mustSeal = true;
  }

  #planNextTurn(pipeline: Pipeline): void {
    const hasCalls = this.#queue.size > 0 || this.#guard.canContinue || this.#blocked.canContinue;
    if (hasCalls || pipeline.isInBundle || pipeline.canSeal) {
      this.#turns.runSoon();
      return;
    }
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

  /** Returns when an empty batch is due. It logs the time, so that expired keys are deleted. */
  #nextEmptyBatchMs(): number {
    const { results, elapsedMs } = this.#dependencies.committed;
    const loggingMs = nextLoggingMs({
      termBeganMs: this.#origin?.elapsedMs ?? elapsedMs,
      loggedMs: elapsedMs,
      deadlineMs: this.#nextDeadlineMs(),
      hasResults: results.sessions.size + results.keys.size > 0,
    });
    const keysMs = Math.ceil(results.keys.nextExpiryMs / KEY_EXPIRY_STEP_MS) * KEY_EXPIRY_STEP_MS;
    return Math.min(loggingMs, keysMs);
  }

  #seal({ pipeline, proposer }: Running): void {
    const sealed = pipeline.seal(this.#counter, this.#now());
    if (sealed === undefined) {
      this.undo();
      return;
    }
    const { batch, callers } = sealed;
    this.#counter += 1;
    this.#dependencies.callers.add(batch.name, callers);
    proposer.send(batch);
  }

  #expectPause(pauseMs: number): void {
    if (pauseMs === this.#expectedPauseMs) return;
    this.#expectedPauseMs = pauseMs;
    this.#dependencies.log.expectPause(pauseMs);
  }

  #proposeBarrier(): void {
    const phase = {
      type: "awaitsBarrier",
      name: { term: this.term, counter: this.#counter },
    } as const;
    this.#counter += 1;
    this.#phase = phase;
    const entry = encodeEntry({ type: "barrier", name: phase.name });
    this.#dependencies.log.propose(entry).catch((error) => {
      if (this.#phase !== phase) return;
      this.#phase = { type: "needsBarrier" };
      this.#turns.runAfter(BARRIER_RETRY_MS);
      const failure = failureOf(error, "QUORATE_INVARIANT_VIOLATED");
      this.#failWaiting(withoutEffect(failure));
    });
  }

  /**
   * Runs `onRestore`. If it throws, this leader rejects all writes, because they would continue as
   * if no data had been lost. Reads continue.
   */
  #runRestore(pipeline: Pipeline, restoredAt: number): void {
    try {
      pipeline.runRestore(restoredAt, this.#now());
    } catch (cause) {
      const message = `onRestore threw an error, so writes are rejected: ${messageOf(cause)}`;
      const error = new QuorateError({
        code: "QUORATE_COMMAND_FAILED",
        reason: "onRestore",
        message,
        cause,
      });
      this.undo();
      this.#phase = { type: "rejecting", error };
      this.#dependencies.onCondition(conditionOf(error));
    }
  }

  #failWaiting(error: QuorateError): void {
    for (const submission of this.#queue.takeAll()) submission.onFailure(error);
  }

  #now(): number {
    return this.elapsedMs ?? this.#dependencies.committed.elapsedMs;
  }
}

/**
 * Turns the error of a barrier into an error for the queued requests. The outcome of the barrier
 * may be unknown, but these requests were never proposed, so they have no effect.
 */
function withoutEffect(cause: QuorateError): QuorateError {
  if (cause.outcome === "none") return cause;
  const message = `the call did not run, because the leader cannot commit: ${cause.message}`;
  return new QuorateError({ code: "QUORATE_NO_LEADER", message, cause });
}
