// Ensures that a `StateMachine` always starts with a call to `restore`. Its state could outlive the
// process, for example in a file, so restarting without a snapshot would apply every command to
// that state a second time.
//
// 1. A node that doesn't have a snapshot takes one after entry 1, which is never a command. It
//    doesn't apply any more entries until that snapshot is durable.
// 2. The node then compacts entry 1. This means that a node with an empty log but leftover state
//    has to fetch the leader's snapshot, which overwrites that state. It also means that an archive
//    always starts with a snapshot.
// 3. A node that starts without a snapshot calls `restore(snapshot())`. Otherwise a state machine
//    that misparses its own empty state would diverge from the others after its first restart. For
//    example, `"".split()` returns `[""]`.
//
// None of this is needed for a `DurableStateMachine`, which stores its log position with its state.

import type { Clock, StateMachine } from "@quorate/contracts";
import { inEmptyContext } from "@quorate/contracts/internal";
import type { Loop } from "../loop/loop.ts";
import { restoreFailed, SnapshotChunks } from "./bytes.ts";

const FIRST_INDEX = 1;

/**
 * Takes care of rules 1 and 2 above, by holding back later entries until the first snapshot has
 * been stored.
 */
export class FirstSnapshot {
  readonly #loop: Loop;
  #isPending: boolean;

  constructor(loop: Loop) {
    this.#loop = loop;
    this.#isPending = loop.raft.status().firstIndex === FIRST_INDEX;
  }

  /** True until entry 1 has been compacted into a snapshot. */
  get isPending(): boolean {
    return this.#isPending;
  }

  /** The highest index that can be applied right now. */
  get applyLimit(): number {
    return this.#isPending ? FIRST_INDEX : Infinity;
  }

  /**
   * Compacts entry 1 once a snapshot is durable. This is checked on every turn because the snapshot
   * might have come from the leader, or from an earlier process that crashed before it could
   * compact the log.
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
 * Restores a state machine from its own snapshot (rule 3), and resolves with how long `snapshot`
 * took in milliseconds. Rejects with `QUORATE_SNAPSHOT_FAILED` if either `snapshot` or `restore`
 * fails.
 */
export async function restoreOwnSnapshot(
  machine: StateMachine<never, unknown, unknown>,
  clock: Clock,
): Promise<number> {
  const startMs = clock.now();
  // Read all the chunks up front, because `restore` overwrites the state that they're generated
  // from.
  const content = inEmptyContext(() => [...new SnapshotChunks(() => machine.snapshot())]);
  const snapshotMs = clock.now() - startMs;
  async function* chunks(): AsyncIterable<Uint8Array> {
    if (content.length === 0) yield new Uint8Array(0);
    yield* content;
  }
  try {
    await inEmptyContext(() => machine.restore(chunks(), { index: 0, term: 0 }));
  } catch (cause) {
    throw restoreFailed(cause);
  }
  return snapshotMs;
}
