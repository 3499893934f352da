// Detects that acknowledged writes were lost, and saves what is left of them.
//
// An older copy of a store that no peer detects can help to elect a leader that lacks committed
// entries. A node that still has those entries stops instead of deleting them, so that an operator
// can recover them.
//
// The core compares a leader's entries with its commit index, but forgets that index at a restart.
// So the notes store the index at each new generation and at `close()`.

import type { NodeId, Raft, RaftEvent } from "@quorate/core";
import { writesLost } from "../../errors.ts";
import type { Notebook, Notes } from "./notes.ts";

/** Returns the notes with the current commit index, or `notes` itself if that has not advanced. */
export function withCommittedIndex(notes: Notes, raft: Raft): Notes {
  const { commitIndex, durableIndex } = raft.status();
  // Beyond the durable index, a crash can bring back old entries that were never committed.
  const committedIndex = Math.min(commitIndex, durableIndex);
  return committedIndex > (notes.committedIndex ?? 0) ? { ...notes, committedIndex } : notes;
}

/** Throws `QUORATE_WRITES_LOST` if the core is about to delete committed entries. */
export function checkTruncation(notebook: Notebook, event: RaftEvent): void {
  const { committedIndex = 0 } = notebook.latest;
  if (event.type !== "entriesTruncated" || event.fromIndex > committedIndex) return;
  stopForLostWrites(notebook, { leaderId: event.leaderId, commitIndex: committedIndex });
}

/** Throws `QUORATE_WRITES_LOST`, and stores that error so that a restart fails with it too. */
export function stopForLostWrites(
  notebook: Notebook,
  lostWrites: { readonly leaderId: NodeId; readonly commitIndex: number },
): never {
  notebook.changeAtOnce({ ...notebook.latest, lostWrites });
  throw writesLost(lostWrites);
}
