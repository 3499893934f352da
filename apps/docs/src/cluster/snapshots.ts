// Converts snapshots to and from messages (thesis 5.1). The state is small enough that it always
// fits in a single chunk.
import { encodeConfiguration, type NodeId, type Raft, type SnapshotRequest } from "@quorate/core";
import type { Snapshot } from "./disk.ts";
import { decode, encode, type State } from "./state-machine.ts";

/** Returns true if the leader has already compacted entries that the peer still needs. */
export function needsSnapshot(leader: Raft, peer: NodeId): boolean {
  return leader.status().peers.some(({ id, mode }) => id === peer && mode === "snapshot");
}

export function snapshotRequest(leader: Raft, to: NodeId, snapshot: Snapshot): SnapshotRequest {
  const { id: from, term, configuration } = leader.status();
  const data = encode(snapshot.state);
  return {
    type: "snapshotRequest",
    from,
    to,
    term,
    lastIncludedIndex: snapshot.index,
    lastIncludedTerm: snapshot.term,
    configuration: encodeConfiguration(configuration),
    sizeBytes: data.length,
    // The core leaves checksum verification to the driver. We can skip it, because the simulated
    // network never corrupts data.
    checksum: 0,
    offsetBytes: 0,
    data,
    sequence: 1,
  };
}

export function snapshotIn(request: SnapshotRequest): Snapshot {
  const state = decode(request.data) as State;
  return { index: request.lastIncludedIndex, term: request.lastIncludedTerm, state };
}
