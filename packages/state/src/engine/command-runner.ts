// Runs a request's calls on the leader. Each call is atomic, so either all of its writes are kept
// or none are. The caller always gets a completion, because any error that a command throws is
// turned into a rejection.

import { messageOf } from "@quorate/contracts";
import { checkArgument, schema } from "@quorate/contracts/adapter-kit";
import { copyData } from "../data/plain-data.ts";
import { Encoder } from "../data/encoder.ts";
import type { Context } from "../definition/definition.ts";
import { isGuard } from "../definition/guard.ts";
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
  /** Called when a command or its schema throws an error. */
  readonly onCommandFailed?: ((failure: CommandFailure) => void) | undefined;
  /** Called each time a command is about to run. */
  readonly onStart?: ((path: string) => void) | undefined;
  /** Called after each command runs, with the combined size of its writes and completion. */
  readonly onRun?: ((path: string, effectBytes: number) => void) | undefined;
};

/** A call whose command has been looked up and whose input has been validated. */
type CheckedCall = {
  readonly path: string;
  readonly run: (transaction: Transaction, context: Context) => unknown;
};

/**
 * Tracks progress through a request. `revisions` and `effectBytes` are running totals for the calls
 * that have finished.
 */
type Progress = {
  readonly pending: PendingState;
  readonly context: EngineContext;
  revisions: number;
  effectBytes: number;
};

/** Once a batch's completions reach this size, its remaining calls are rejected. */
const MAX_BATCH_COMPLETION_BYTES = 1024 * 1024;
const batchFull = rejectedWith(
  "QUORATE_TOO_LARGE",
  "the results of earlier calls in this batch have reached the limit of " +
    `${MAX_BATCH_COMPLETION_BYTES} bytes`,
  { reason: "batch", maxBytes: MAX_BATCH_COMPLETION_BYTES },
);

export class CommandRunner {
  /** The state's size the last time a call was rejected because the state was full. */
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

  /**
   * Runs all the `onRestore` hooks as a single call, with no limits. Returns the number of
   * revisions used, or throws if a hook fails.
   */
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
        checkSynchronous(returned, "`onRestore`");
      }
      const writeBytes = pending.appendCallEffects(context.revision);
      pending.keepCall();
      return writeBytes > 0 ? 1 : 0;
    } catch (error) {
      this.#report({ path: "onRestore", error });
      throw error;
    } finally {
      pending.rollBackCall();
      this.closeTables();
    }
  }

  /**
   * Invalidates the last command's table handles. The engine also calls this from `undo`, because a
   * time limit can terminate a command without running any `finally` blocks.
   */
  closeTables(): void {
    if (this.#transaction === undefined) return;
    this.#transaction.isOpen = false;
    this.#transaction = undefined;
  }

  // Validates every call before running any of them, so that an invalid batch has no effect at all.
  #runBatch(batch: CallBatch<PlainCall>, progress: Progress): EngineRun {
    const calls: CheckedCall[] = [];
    for (const each of batch.calls) {
      const call = this.#check(each);
      if ("type" in call) return rejectedRun({ ...call, step: calls.length });
      const command = this.#release.commands.get(call.path);
      if (!batch.isAtomic && command !== undefined && isGuard(command.run)) {
        return rejectedRun({ ...guardNeedsAtomicBatch(call.path), step: calls.length });
      }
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
   * Runs the calls in a single transaction, so their writes appear as one item in the change feed.
   * Each call still gets its own revision, because commands may use the revision as a unique key.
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
      // The difference can be negative if this call overwrote a larger value written by an earlier
      // call.
      this.#options.onRun?.(call.path, Math.max(0, transaction.effectBytes - bytesBefore));
    }
  }

  #check({ path, input }: PlainCall): CheckedCall | Rejected {
    const { commands, steps } = this.#release;
    try {
      if (path === migratePath) {
        const name = typeof input === "string" ? input : "(unnamed)";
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

  /** Runs a single call, keeps or rolls back its writes, and returns its encoded completion. */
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

  /**
   * Rolls back the transaction after a command throws, and returns the rejection to send to the
   * caller.
   */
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
    this.#report(failure);
    return commandFailed(failure);
  }

  #report(failure: CommandFailure): void {
    try {
      this.#options.onCommandFailed?.(failure);
    } catch {
      // The callback might itself throw on an unusual error value, such as a revoked proxy. Ignore
      // that, because the caller still needs its completion.
    }
  }

  /** Creates a fresh context for each command, in case the command modifies it. */
  #contextOf({ revision, now, elapsedMs }: EngineContext, usedRevisions: number): Context {
    return { revision: revision + usedRevisions, now, elapsedMs };
  }
}

/** Builds the result for a request that was rejected in its entirety. */
export function rejectedRun(rejected: Rejected): EngineRun {
  const completion = encodeCompletion(rejected);
  return { completion, revisions: 0, dependsOnRelease: dependsOnRelease(rejected) };
}

function guardNeedsAtomicBatch(path: string): Rejected {
  const message =
    `"${path}" can only be used in an atomic batch, because otherwise the other steps would run ` +
    "even if it failed; set `atomic` to true";
  return rejectedWith("QUORATE_INPUT_INVALID", message);
}

function decodeOrReject(request: Uint8Array): PlainCall | CallBatch<PlainCall> | Rejected {
  try {
    return decodeBody(request);
  } catch (error) {
    return rejectedWith("QUORATE_INPUT_INVALID", messageOf(error), { reason: "malformedBytes" });
  }
}

/** Runs a command and returns a copy of its result or rejection. Any other error propagates. */
function completionOf(call: CheckedCall, transaction: Transaction, context: Context): Completion {
  const returned = resultOrRejection(() => {
    const result = call.run(transaction, context);
    checkSynchronous(result, "the command");
    return result;
  });
  if (isRejection(returned)) {
    // The command could have copied a rejection and replaced its code. A non-string code would make
    // the completion impossible to decode, which would stop the caller's node.
    const { code } = returned;
    checkArgument(schema.text, "the rejection code", code);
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
