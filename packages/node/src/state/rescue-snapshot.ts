// Creates a backup from a node that has lost its files. The snapshot store is unusable, so the data
// comes from memory and from any files that the database still has open.

import { type ChecksummedSnapshot, type Clock, QuorateError } from "@quorate/contracts";
import { crc32 } from "@quorate/contracts/adapter-kit";
import type { SnapshotSource } from "@quorate/raft";
import { emptyQuery } from "@quorate/state/protocol";
import type { ReplicatedState } from "./replicated-state.ts";
import type { StateRaft } from "./state-raft.ts";

type Parts = { readonly raft: StateRaft; readonly machine: ReplicatedState; readonly clock: Clock };

/**
 * Builds a snapshot from the live state. Resolves with undefined if the node hasn't applied any
 * entries.
 */
export async function rescueSnapshot({
  raft,
  machine,
  clock,
}: Parts): Promise<SnapshotSource<ChecksummedSnapshot> | undefined> {
  const { index, term } = await raft.query(emptyQuery, { consistency: "stale" });
  const { clusterId, configuration, lastApplied } = raft.currentStatus();
  if (clusterId === undefined || index === 0) return undefined;
  if (lastApplied !== index || machine.isPartlyApplied) throw stillApplying();

  // The checksum has to be sent before the content, so we read the state twice. Buffering it
  // instead could exhaust the memory of the only process that still has the data.
  const { lastIndex } = machine.layer;
  async function* chunks(): AsyncGenerator<Uint8Array> {
    yield* machine.database?.readOpenFiles?.() ?? [];
    if (machine.layer.lastIndex !== lastIndex || machine.isPartlyApplied) throw stillApplying();
    yield* machine.snapshot();
  }
  let sizeBytes = 0;
  let checksum = 0;
  for await (const chunk of chunks()) {
    sizeBytes += chunk.length;
    checksum = crc32(chunk, checksum);
    // Yield to the event loop. Otherwise the process could fail its liveness probe and be
    // restarted.
    await new Promise<void>((resolve) => clock.defer(resolve));
  }
  return { snapshot: { clusterId, index, term, configuration, sizeBytes, checksum }, chunks };
}

function stillApplying(): QuorateError {
  const message = "this node is still applying its last entries";
  return new QuorateError({ code: "QUORATE_BUSY", message, hint: "retry after a moment" });
}
