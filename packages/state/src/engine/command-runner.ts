// Runs the calls of a request on the leader. A call keeps all of its writes or none. However a
// command ends, the caller gets a completion: an error of the command becomes a rejection.

import { messageOf } from "@quorate/contracts";
import { checkArgument, schema } from "@quorate/contracts/adapter-kit";
import { copyData } from "../data/plain-data.ts";
import { Encoder } from "../data/encoder.ts";
import type { Context } from "../definition/definition.ts";
import { resultOrRejection, isRejection } from "../definition/rejection.ts";
import type { StateLimits } from "../limits.ts";
import { type CallBatch, decodeBody, type PlainCall } from "../protocol/call.ts";
import {
  type Completion,
  dependsOnRelease,
  encodeCompletion,
  type Rejected,
  rejectedWith,
  writeCompletion,
} from "../protocol/completion.ts";
import type { EngineContext, EngineRun } from "./engine.ts";
import type { CommandFailure } from "./failures.ts";
import { checkSynchronous, commandFailed, RejectionError, unknownName } from "./failures.ts";
import { checkInput } from "./input.ts";
import { migratePath, runSlice } from "./migrations.ts";
import type { PendingState } from "./pending-state.ts";
import type { OpenTables, Release, UserFunction } from "./release.ts";
import { BorrowedTable, CommandTable } from "./table-handle.ts";
import { Transaction, unlimited } from "./transaction.ts";

export type RunnerOptions = {
  readonly limits: StateLimits;
  /** Called with the error that a command or its schema threw. */
  readonly onCommandFailed?: ((failure: CommandFailure) => void) | undefined;
  /** Called before each run of a command. */
  readonly onStart?: ((path: string) => void) | undefined;
  /** Called after each run of a command, with the size of its writes and its completion. */
  readonly onRun?: ((path: string, effectBytes: number) => void) | undefined;
};

/** A call whose command exists and whose input is valid. */
type CheckedCall = {
  readonly path: string;
  readonly run: (transaction: Transaction, context: Context) => unknown;
};

/**
 * The progress of one request. `revisions` and `effectBytes` are the sums over its finished calls.
 */
type Progress = {
  readonly pending: PendingState;
  readonly context: EngineContext;
  revisions: number;
  effectBytes: number;
};

/** Once the completions of a batch have this size, its remaining calls are rejected. */
const MAX_BATCH_COMPLETION_BYTES = 1024 * 1024;
const batchFull = rejectedWith(
  "QUORATE_TOO_LARGE",
  `the earlier results of the batch have reached ${MAX_BATCH_COMPLETION_BYTES} bytes`,
  { reason: "batch", maxBytes: MAX_BATCH_COMPLETION_BYTES },
);

export class CommandRunner {
  /** The size of the state when a call was last rejected for lack of space. */
  sizeBytesAtRejection: number | undefined;
  readonly #release: Release;
  readonly #options: RunnerOptions;
  #transaction: Transaction | undefined;

  constructor(release: Release, options: RunnerOptions) {
    this.#release = release;
    this.#options = options;
  }

  run(request: Uint8Array, pending: PendingState, context: EngineContext): EngineRun {
    const body = decodeOrReject(request);
    if ("type" in body) return rejectedRun(body);
    const progress = { pending, context, revisions: 0, effectBytes: 0 };
    if (!("path" in body)) return this.#runBatch(body, progress);
    const call = this.#check(body);
    if ("type" in call) return rejectedRun(call);
    const completion = this.#runCall(call, progress);
    return { completion, revisions: progress.revisions };
  }

  /** Runs every `onRestore` as one call without limits. Returns the revisions used, or throws. */
  runRestore(restoredAt: number, pending: PendingState, context: EngineContext): number {
    const transaction = new Transaction(pending, context.elapsedMs, unlimited);
    this.#transaction = transaction;
    try {
      for (const { run, tables } of this.#release.restoreHooks) {
        const returned = run(
          openTables(tables, transaction),
          restoredAt,
          this.#contextOf(context, 0),
        );
        checkSynchronous(returned, "onRestore");
      }
      const writeBytes = pending.appendCallEffects(context.revision);
      pending.keepCall();
      return writeBytes > 0 ? 1 : 0;
    } finally {
      pending.rollBackCall();
      this.closeTables();
    }
  }

  /**
   * Makes the tables of the latest command unusable. The engine calls this in an undo too, because
   * a time limit can interrupt a command without running its `finally` blocks.
   */
  closeTables(): void {
    if (this.#transaction === undefined) return;
    this.#transaction.isOpen = false;
    this.#transaction = undefined;
  }

  // Checks all calls first, so that an invalid batch has no effect at all.
  #runBatch(batch: CallBatch<PlainCall>, progress: Progress): EngineRun {
    const calls: CheckedCall[] = [];
    for (const each of batch.calls) {
      const call = this.#check(each);
      if ("type" in call) return rejectedRun({ ...call, step: calls.length });
      calls.push(call);
    }
    if (batch.isAtomic) return this.#runAtomically(calls, progress);
    const completions = new Encoder();
    for (const call of calls) {
      const isFull = completions.length >= MAX_BATCH_COMPLETION_BYTES;
      completions.raw(isFull ? encodeCompletion(batchFull) : this.#runCall(call, progress));
    }
    const completion = encodeCompletion({ type: "ok", value: completions.takePooled() });
    return { completion, revisions: progress.revisions };
  }

  /**
   * Runs the calls in one transaction, so the change feed gets their writes as one item. Each call
   * still has its own revision, because commands may use the revision as a unique key.
   */
  #runAtomically(calls: readonly CheckedCall[], progress: Progress): EngineRun {
    const { pending, context } = progress;
    const transaction = this.#begin(progress);
    const completions = new Encoder();
    try {
      for (const [step, call] of calls.entries()) {
        const isFull = completions.length >= MAX_BATCH_COMPLETION_BYTES;
        if (isFull) return rejectedRun({ ...batchFull, step });
        const completion = this.#runStep(call, transaction, this.#contextOf(context, step));
        if (completion.type === "rejected") {
          const run = rejectedRun({ ...completion, step });
          transaction.checkEffectBytes(run.completion.length);
          return run;
        }
        writeCompletion(completions, completion);
      }
      const completion = encodeCompletion({ type: "ok", value: completions.takePooled() });
      const writeBytes = pending.appendCallEffects(context.revision + calls.length - 1);
      transaction.checkEffectBytes(writeBytes + completion.length);
      pending.keepCall();
      return { completion, revisions: writeBytes > 0 ? calls.length : 0 };
    } catch (error) {
      return rejectedRun(this.#rejectionFor({ path: "batch", error }));
    } finally {
      this.closeTables();
      pending.rollBackCall();
    }
  }

  #runStep(call: CheckedCall, transaction: Transaction, context: Context): Completion {
    const bytesBefore = transaction.effectBytes;
    this.#options.onStart?.(call.path);
    try {
      return completionOf(call, transaction, context);
    } catch (error) {
      return this.#undoFailed({ path: call.path, error }, transaction.pending);
    } finally {
      // The effects shrink if a call overwrites a larger value of an earlier call.
      this.#options.onRun?.(call.path, Math.max(0, transaction.effectBytes - bytesBefore));
    }
  }

  #check({ path, input }: PlainCall): CheckedCall | Rejected {
    const { commands, steps } = this.#release;
    try {
      if (path === migratePath) {
        const name = typeof input === "string" ? input : "without a name";
        const step = steps.get(name);
        if (step === undefined) throw unknownName("migration", name, steps.keys());
        return { path, run: (transaction) => runSlice(step, this.#release, transaction) };
      }
      const command = commands.get(path);
      if (command === undefined) throw unknownName("command", path, commands.keys());
      const { run, tables } = command;
      const valid = checkInput(path, run, input);
      return {
        path,
        run: (transaction, context) => run(openTables(tables, transaction), valid, context),
      };
    } catch (error) {
      return this.#rejectionFor({ path, error });
    }
  }

  /** Runs one call, and keeps or rolls back its writes. Returns the bytes of its completion. */
  #runCall(call: CheckedCall, progress: Progress): Uint8Array {
    const { pending } = progress;
    const transaction = this.#begin(progress);
    const revision = progress.context.revision + progress.revisions;
    this.#options.onStart?.(call.path);
    let bytes: Uint8Array;
    let writeBytes = 0;
    try {
      const completion = completionOf(
        call,
        transaction,
        this.#contextOf(progress.context, progress.revisions),
      );
      this.closeTables();
      if (completion.type === "rejected") {
        pending.rollBackCall();
      }
      bytes = encodeCompletion(completion);
      writeBytes = pending.appendCallEffects(revision);
      transaction.checkEffectBytes(writeBytes + bytes.length);
      pending.keepCall();
    } catch (error) {
      const rejected = this.#undoFailed({ path: call.path, error }, pending);
      bytes = encodeCompletion(rejected);
      writeBytes = 0;
    }
    progress.revisions += writeBytes > 0 ? 1 : 0;
    progress.effectBytes += writeBytes + bytes.length;
    this.#options.onRun?.(call.path, writeBytes + bytes.length);
    return bytes;
  }

  #begin({ pending, context, effectBytes }: Progress): Transaction {
    const { maxStateBytes, maxEffectBytes } = this.#options.limits;
    const allowance = { maxStateBytes, maxEffectBytes, usedEffectBytes: effectBytes };
    this.#transaction = new Transaction(pending, context.elapsedMs, allowance);
    return this.#transaction;
  }

  /** Rolls back the transaction of a command that has thrown, and returns its rejection. */
  #undoFailed(failure: CommandFailure, pending: PendingState): Rejected {
    this.closeTables();
    pending.rollBackCall();
    const rejected = this.#rejectionFor(failure);
    if (rejected.code === "QUORATE_STATE_FULL") {
      this.sizeBytesAtRejection = pending.sizeBytes;
    }
    return rejected;
  }

  #rejectionFor(failure: CommandFailure): Rejected {
    const rejected = RejectionError.completionOf(failure.error);
    if (rejected !== undefined) return rejected;
    try {
      this.#options.onCommandFailed?.(failure);
    } catch {
      // The callback may fail on an unusual error, such as a revoked proxy. The caller must still
      // get its completion.
    }
    return commandFailed(failure);
  }

  /** Returns a new context for each command, because a command could modify it. */
  #contextOf({ revision, now, elapsedMs }: EngineContext, usedRevisions: number): Context {
    return { revision: revision + usedRevisions, now, elapsedMs };
  }
}

/** Returns the result for a request that was rejected as a whole. */
export function rejectedRun(rejected: Rejected): EngineRun {
  const completion = encodeCompletion(rejected);
  return { completion, revisions: 0, dependsOnRelease: dependsOnRelease(rejected) };
}

function decodeOrReject(request: Uint8Array): PlainCall | CallBatch<PlainCall> | Rejected {
  try {
    return decodeBody(request);
  } catch (error) {
    return rejectedWith("QUORATE_INPUT_INVALID", messageOf(error), { reason: "malformedBytes" });
  }
}

/** Runs the command, and returns a copy of its result or its rejection. Throws any other error. */
function completionOf(call: CheckedCall, transaction: Transaction, context: Context): Completion {
  const returned = resultOrRejection(() => {
    const result = call.run(transaction, context);
    checkSynchronous(result, "the command");
    return result;
  });
  if (isRejection(returned)) {
    // The command may have copied a rejection and changed its code. If the code were not a string,
    // the completion could not be decoded, and that would stop the caller's node.
    const { code } = returned;
    checkArgument(schema.text, "the code of the rejection", code);
    return { type: "rejected", code, details: copyData(returned.details) };
  }
  return { type: "ok", value: copyData(returned) };
}

function openTables(tables: UserFunction["tables"], transaction: Transaction): OpenTables {
  const opened: OpenTables = {};
  for (const { alias, name, isBorrowed } of tables) {
    const Handle = isBorrowed ? BorrowedTable : CommandTable;
    opened[alias] = new Handle(transaction.pending.table(name), transaction);
  }
  return opened;
}
