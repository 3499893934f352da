// Replays the database's effects from a snapshot and log without starting a node. It skips the same
// batches as `CallLayer.apply`, and ignores the tables.

import type { ClusterData } from "@quorate/raft";
import type { Engine } from "@quorate/state";
import { decodeEffectBatch } from "../format/effect-batch.ts";
import { decodeEntry } from "../format/entries.ts";
import { join } from "../format/fragments.ts";
import { loadSnapshot } from "../format/snapshot.ts";
import { CommittedState, type CopyingEngine } from "./committed-state.ts";

type Replayed = Pick<ClusterData, "entries"> & {
  /** The snapshot's contents, excluding the database pages at the start. */
  readonly snapshot: AsyncIterable<Uint8Array> | undefined;
};

const ignoringEngine: CopyingEngine = {
  apply() {},
  confirm() {},
  async restore(chunks) {
    // Drain this section so that the reader advances to the next one.
    for await (const _ of chunks) continue;
  },
};

/**
 * Feeds the snapshot and log to `engine` as if it were running on a follower. If no engine is given
 * and the data contains a database, rejects with `QUORATE_STORAGE_MISMATCH/database`.
 */
export async function replayDatabase(
  { snapshot, entries }: Replayed,
  engine?: Pick<Engine, "apply" | "restore">,
): Promise<void> {
  const engines = [ignoringEngine];
  if (engine !== undefined) engines.push({ ...ignoringEngine, ...engine });
  const state = new CommittedState(engines);
  if (snapshot !== undefined) await loadSnapshot(state, snapshot);
  for await (const some of entries()) {
    for (const { index, term, kind, data } of some) {
      const entry = kind === "command" ? decodeEntry(data) : undefined;
      if (entry?.type === "barrier") state.assembler.discard();
      if (entry?.type === "restore") state.restore(entry.restoredAt);
      if (entry?.type !== "fragment") continue;
      const fragments = state.assembler.add(entry);
      if (fragments === undefined) continue;
      const batch = decodeEffectBatch(entry.name, join(fragments));
      if (state.accepts(batch, { index, term })) await state.apply(batch, { index, term });
    }
  }
}
