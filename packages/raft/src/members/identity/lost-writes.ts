// Detects that the leader lacks acknowledged writes, and keeps those writes on this node's disk.
//
// An older copy of a store that no peer detects can help to elect a leader that lacks committed
// entries. A node that still has those entries stops instead of deleting them, so that an operator
// can recover them.
//
// The core compares a leader's entries with its commit index, but forgets that index at a restart.
// So the metadata stores the index at each new generation and at `close()`.

import type { NodeId, Raft, RaftEvent } from "@quorate/core";
import { writesLost } from "../../errors.ts";
import type { MetadataStore, Metadata } from "./metadata.ts";

/** Returns `metadata` itself if the commit index has not advanced. */
export function withCommittedIndex(metadata: Metadata, raft: Raft): Metadata {
  const { commitIndex, durableIndex } = raft.status();
  // Beyond the durable index, a crash can bring back old entries that were never committed.
  const committedIndex = Math.min(commitIndex, durableIndex);
  return committedIndex > (metadata.committedIndex ?? 0)
    ? { ...metadata, committedIndex }
    : metadata;
}

/** Throws `QUORATE_WRITES_LOST` if the core is about to delete committed entries. */
export function checkTruncation(metadataStore: MetadataStore, event: RaftEvent): void {
  const { committedIndex = 0 } = metadataStore.latest;
  if (event.type !== "entriesTruncated" || event.fromIndex > committedIndex) return;
  stopForLostWrites(metadataStore, { leaderId: event.leaderId, commitIndex: committedIndex });
}

/** Throws `QUORATE_WRITES_LOST`, and stores that error so that a restart fails with it too. */
export function stopForLostWrites(
  metadataStore: MetadataStore,
  lostWrites: { readonly leaderId: NodeId; readonly commitIndex: number },
): never {
  metadataStore.changeBeforeStop({ ...metadataStore.latest, lostWrites });
  throw writesLost(lostWrites);
}
