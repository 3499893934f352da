// Stands between a node and a state machine without `zeroCopy`, so that ordinary JavaScript cannot
// make the nodes diverge. The machine shares no bytes with the log or with a stored snapshot, and
// each of its methods has done all of its work when it ends.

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
import { snapshotChunks } from "./snapshot-content.ts";

type Commands = readonly CommittedCommand[];
type Calls<Q, A, R> = Pick<StateMachine<Q, A, R>, "apply" | "query">;

/** Separates a result from the state, before the next command changes that state. */
export type TakeResult = <Result>(result: Result, command: CommittedCommand) => Result;

/** Returns a machine that follows the rules of `zeroCopy`, whether or not `machine` does. */
export function guardMachine<Q, A, R>(
  machine: StateMachine<Q, A, R>,
  takeResult: TakeResult = copyCommandResult,
): StateMachine<Q, A, R> {
  if (machine.zeroCopy === true) return machine;
  return {
    ...guardCalls(machine, takeResult),
    snapshot: () => copyAtOnce(machine.snapshot()),
    restore: (chunks, last) => restoreWhole(chunks, (whole) => machine.restore(whole, last)),
  };
}

/** Guards the two methods that a `DurableStateMachine` has too. */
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
 * Batches have other boundaries on each node, so the machine must not see them. If it ran a batch
 * with `Promise.all`, each node would get another state. If it returned an object of its state,
 * each caller would get the result of the batch's last command.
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
 * The log keeps the original for followers that lag, so the machine must not be able to change it.
 * The copy has its own buffer. Otherwise `new DataView(data.buffer)` would read the bytes around
 * the command, which differ on each node.
 */
function copyCommand({ index, term, data }: CommittedCommand): CommittedCommand {
  return { index, term, data: new Uint8Array(data) };
}

/**
 * The node applies further commands while it writes a snapshot. If those reached the snapshot,
 * through a generator or an array of the state, a restart would apply them a second time.
 */
function copyAtOnce(content: SnapshotContent): readonly Uint8Array[] {
  const pool = new BytePool();
  return Array.from(snapshotChunks(content), (chunk) => pool.copy(chunk));
}

/**
 * Passes a copy of the snapshot to `restore` as one chunk. With several chunks, a machine that
 * decodes each chunk would pass its small tests, and later corrupt the characters at the cuts.
 */
async function restoreWhole(
  chunks: AsyncIterable<Uint8Array>,
  restore: (whole: AsyncIterable<Uint8Array>) => Promise<void>,
): Promise<void> {
  // The reading is not awaited here, so that it outlasts a `restore` that does not wait for it.
  const reading = readAll(chunks);
  ignoreRejection(reading);
  let isRead = false;
  await restore({
    async *[Symbol.asyncIterator]() {
      const bytes = await reading;
      isRead = true;
      if (bytes.byteLength > 0) yield bytes;
    },
  });
  if (isRead || (await reading).byteLength === 0) return;
  // The node would apply the next commands to the old state.
  throw new QuorateError({
    code: "QUORATE_SNAPSHOT_FAILED",
    message: "restore of the state machine ended before it had read the snapshot",
    hint: 'make restore async, and await its chunks, such as with buffer of "node:stream/consumers"',
  });
}

async function readAll(chunks: AsyncIterable<Uint8Array>): Promise<Uint8Array> {
  const parts: Uint8Array[] = [];
  for await (const chunk of chunks) parts.push(chunk);
  return concatBytes(parts);
}
