// Reads the effects for the database from a snapshot and a log, without a node. It skips the same
// batches as `CallLayer.apply`, and keeps no tables.

import type { ClusterData } from "@quorate/raft";
import type { Engine } from "@quorate/state";
import { decodeEffectBatch } from "../format/effect-batch.ts";
import { decodeEntry } from "../format/entries.ts";
import { join } from "../format/fragments.ts";
import { loadSnapshot } from "../format/snapshot.ts";
import { CommittedState, type CopyingEngine } from "./committed-state.ts";

type Replayed = Pick<ClusterData, "entries"> & {
  /** The bytes of the snapshot, without the pages in front of them. */
  readonly snapshot: AsyncIterable<Uint8Array> | undefined;
};

const ignoringEngine: CopyingEngine = {
  apply() {},
  confirm() {},
  async restore(chunks) {
    // The next section begins where this section ends.
    for await (const _ of chunks) continue;
  },
};

/**
 * Makes the calls that the engine of a follower would receive. Without an engine, it rejects with
 * `QUORATE_STORAGE_MISMATCH/database` if it finds a database.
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
