// Stops a node when its leader is missing committed writes, so that they survive on this disk.
//
// If an older copy goes undetected, it can help to elect a leader that doesn't have every committed
// entry. A node that still has those entries stops rather than deleting them, which gives an
// operator the chance to recover them.
//
// The core already checks a leader's entries against its commit index, but it forgets that index on
// restart. We therefore save it in the metadata with each new generation and on shutdown.

import type { NodeId, Raft, RaftEvent } from "@quorate/core";
import { writesLost } from "../../errors.ts";
import type { MetadataStore, Metadata } from "./metadata.ts";

/** Records the commit index, or returns the same `metadata` object if it hasn't advanced. */
export function withCommittedIndex(metadata: Metadata, raft: Raft): Metadata {
  const { commitIndex, durableIndex } = raft.status();
  // Stop at the durable index, because a crash could bring back old, uncommitted entries beyond it.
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

/** Throws `QUORATE_WRITES_LOST` and saves the error, so that restarting fails in the same way. */
export function stopForLostWrites(
  metadataStore: MetadataStore,
  lostWrites: { readonly leaderId: NodeId; readonly commitIndex: number },
): never {
  metadataStore.markUnusable({ lostWrites });
  throw writesLost(lostWrites);
}
