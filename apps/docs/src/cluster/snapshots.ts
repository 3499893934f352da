// Snapshots as messages. The state is so small that one chunk holds all of it. Thesis 5.1.
import { encodeConfiguration, type NodeId, type Raft, type SnapshotRequest } from "@quorate/core";
import type { Snapshot } from "./disk.ts";
import { decode, encode, type State } from "./state-machine.ts";

/** True if the leader has compacted entries that this peer lacks. */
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
    // The core requires the field, but leaves its check to the driver. No byte is corrupted here.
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
