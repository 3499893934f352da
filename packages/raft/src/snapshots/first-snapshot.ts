// Lets every start of a `StateMachine` begin with `restore`. Its state may outlive the process, for
// example in a file. A restart without a snapshot would apply each command to it a second time.
//
// 1. A node without a snapshot takes one after entry 1, which is never a command. It applies no
//    further entry until that snapshot is durable.
// 2. It then compacts entry 1. So a node with a new log and an old state gets the leader's
//    snapshot, which replaces that state. An archive begins with a snapshot too.
// 3. A start without a snapshot calls `restore(snapshot())`. Otherwise a machine that misreads its
//    empty state would differ from the others after its first restart: `"".split()` returns `[""]`.
//
// A `DurableStateMachine` needs none of this, because it stores its position with its state.

import type { Clock, StateMachine } from "@quorate/contracts";
import { inEmptyContext } from "@quorate/contracts/internal";
import type { Loop } from "../loop/loop.ts";
import { restoreFailed, SnapshotChunks } from "./bytes.ts";

const FIRST_INDEX = 1;

/** Rules 1 and 2. */
export class FirstSnapshot {
  readonly #loop: Loop;
  #isPending: boolean;

  constructor(loop: Loop) {
    this.#loop = loop;
    this.#isPending = loop.raft.status().firstIndex === FIRST_INDEX;
  }

  /** True until a snapshot has replaced entry 1. */
  get isPending(): boolean {
    return this.#isPending;
  }

  /** The last index that may be applied now. */
  get applyLimit(): number {
    return this.#isPending ? FIRST_INDEX : Infinity;
  }

  /**
   * Compacts entry 1 once a snapshot is durable. It runs in each turn, because that snapshot may
   * also come from the leader, or from a process that crashed before the compaction.
   */
  compact(snapshotIndex: number): void {
    if (!this.#isPending || snapshotIndex < FIRST_INDEX) return;
    const base = this.#loop.raft.compact(FIRST_INDEX);
    if (base.index < FIRST_INDEX) return;
    this.#isPending = false;
    this.#loop.scheduleTurn();
  }
}

/**
 * Rule 3. Resolves with the duration of `snapshot` in ms. Rejects with `QUORATE_SNAPSHOT_FAILED` if
 * `snapshot` or `restore` fails.
 */
export async function restoreOwnSnapshot(
  machine: StateMachine<never, unknown, unknown>,
  clock: Clock,
): Promise<number> {
  const startMs = clock.now();
  // All chunks are read first, because `restore` replaces the state from which they come.
  const content = inEmptyContext(() => [...new SnapshotChunks(() => machine.snapshot())]);
  const snapshotMs = clock.now() - startMs;
  async function* chunks(): AsyncIterable<Uint8Array> {
    yield* content;
  }
  try {
    await inEmptyContext(() => machine.restore(chunks(), { index: 0, term: 0 }));
  } catch (cause) {
    throw restoreFailed(cause);
  }
  return snapshotMs;
}
