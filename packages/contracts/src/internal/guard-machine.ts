// Wraps state machines that don't use `zeroCopy`, so that ordinary JavaScript mistakes can't make
// nodes diverge. The wrapper ensures that the state machine never shares memory with the log or a
// stored snapshot, and that each method has finished all of its work by the time it completes.

import type { EntryId } from "@quorate/core";
import { BytePool } from "../adapter-kit/byte-pool.ts";
import { QuorateError } from "../errors.ts";
import type { CommittedCommand, SnapshotContent, StateMachine } from "../state-machine.ts";
import { applyCommands } from "./apply-commands.ts";
import { concatBytes } from "../adapter-kit/bytes.ts";
import {
  checkFinished,
  copyCommandResult,
  copyQueryResult,
  ignoreRejection,
} from "./machine-results.ts";
import { snapshotBytes, snapshotChunks } from "./snapshot-content.ts";

type Commands = readonly CommittedCommand[];
type Calls<Q, A, R> = Pick<StateMachine<Q, A, R>, "apply" | "query">;

/** Detaches a command's result from the state, so that later commands can't change it. */
export type TakeResult = <Result>(result: Result, command: CommittedCommand) => Result;

/**
 * Wraps `machine` so that it satisfies the `zeroCopy` rules, even if it wasn't written to follow
 * them.
 */
export function guardMachine<Q, A, R>(
  machine: StateMachine<Q, A, R>,
  takeResult: TakeResult = copyCommandResult,
): StateMachine<Q, A, R> {
  if (machine.zeroCopy === true) return machine;
  return {
    ...guardCalls(machine, takeResult),
    snapshot: () => copyAtOnce(machine.snapshot()),
    restore: (chunks, last) => restoreWhole(machine, chunks, last),
  };
}

/** Wraps just `apply` and `query`, the two methods shared with `DurableStateMachine`. */
export function guardCalls<Q, A, R>(
  machine: Calls<Q, A, R>,
  takeResult: TakeResult,
): Calls<Q, A, R> {
  const copying = { apply: (commands: Commands) => machine.apply(commands.map(copyCommand)) };
  const applyOne = (command: CommittedCommand) => applyCommands(copying, [command]);
  return {
    apply: (commands) => applyInTurn(commands, applyOne, takeResult),
    query: (query) => copyQueryResult(machine.query(query)),
  };
}

/**
 * Applies commands one at a time, because batch boundaries differ between nodes and must not affect
 * the outcome. For example, a state machine that ran a batch with `Promise.all` would diverge, and
 * one that returned part of its state would give every caller the result of the batch's last
 * command.
 */
function applyInTurn<Result>(
  commands: Commands,
  applyOne: (command: CommittedCommand) => readonly Result[] | Promise<readonly Result[]>,
  takeResult: TakeResult,
): readonly Result[] | Promise<readonly Result[]> {
  const results: Result[] = [];
  const keep = (command: CommittedCommand, applied: readonly Result[]) => {
    for (const result of applied) {
      checkFinished(result);
      results.push(takeResult(result, command));
    }
  };
  const continueAfter = async (first: CommittedCommand, applying: Promise<readonly Result[]>) => {
    keep(first, await applying);
    for (const command of commands.slice(results.length)) keep(command, await applyOne(command));
    return results;
  };
  for (const command of commands) {
    const applied = applyOne(command);
    if (applied instanceof Promise) return continueAfter(command, applied);
    keep(command, applied);
  }
  return results;
}

/**
 * Copies a command so that the state machine can't modify the original, which the log still needs
 * for lagging followers. The copy gets its own buffer, because otherwise `new
 * DataView(data.buffer)` would expose the surrounding bytes, which differ between nodes.
 */
function copyCommand({ index, term, data }: CommittedCommand): CommittedCommand {
  return { index, term, data: new Uint8Array(data) };
}

/**
 * Copies the entire snapshot up front, because the node keeps applying commands while the snapshot
 * is written. If those commands leaked in through a lazy generator or a shared array, they would be
 * applied twice after a restart.
 */
function copyAtOnce(content: SnapshotContent): readonly Uint8Array[] {
  const pool = new BytePool();
  return Array.from(snapshotChunks(content), (chunk) => pool.copy(chunk));
}

/**
 * Passes the snapshot to `restore` as a single copied chunk. Otherwise a state machine that decodes
 * each chunk separately would pass small tests, but corrupt multi-byte characters at chunk
 * boundaries once its state grew. An empty snapshot is passed as one empty chunk, because such a
 * state machine would keep its old state if it didn't receive any chunks.
 */
async function restoreWhole(
  machine: Pick<StateMachine<never, unknown, unknown>, "snapshot" | "restore">,
  chunks: AsyncIterable<Uint8Array>,
  last: EntryId,
): Promise<void> {
  // Start reading without awaiting, so that we can detect a `restore` that returns before the data
  // is ready.
  const reading = readAll(chunks);
  ignoreRejection(reading);
  let isRead = false;
  const whole = {
    async *[Symbol.asyncIterator]() {
      const bytes = await reading;
      isRead = true;
      yield bytes;
    },
  };
  await machine.restore(whole, last);
  if (isRead) return;
  // `restore` may skip reading an empty snapshot, as long as the resulting state is empty too.
  const isSnapshotEmpty = (await reading).byteLength === 0;
  if (isSnapshotEmpty && snapshotBytes(machine.snapshot()).byteLength === 0) return;
  // Fail here, or the node would apply the next commands to the old state.
  throw new QuorateError({
    code: "QUORATE_SNAPSHOT_FAILED",
    message: "the state machine's `restore()` finished without reading the snapshot",
    hint:
      "make `restore()` async and await its chunks, for example with `buffer()` from " +
      '"node:stream/consumers"',
  });
}

async function readAll(chunks: AsyncIterable<Uint8Array>): Promise<Uint8Array> {
  const parts: Uint8Array[] = [];
  for await (const chunk of chunks) parts.push(chunk);
  return concatBytes(parts);
}
