// Reports the loss of acknowledged writes when it shows. An older copy of a store that no peer
// recognises can help to elect a leader that lacks committed entries. A node that still has those
// entries then stops, and keeps them for the operator.
//
// The core compares a leader's entries with its commit index, but forgets that index at a restart.
// So the notes keep it, as of the latest generation or of the last `close()`.

import type { NodeId, Raft, RaftEvent } from "@quorate/core";
import { writesLost } from "../../errors.ts";
import type { Notebook, Notes } from "./notes.ts";

export function withCommittedIndex(notes: Notes, raft: Raft): Notes {
  const { commitIndex, durableIndex } = raft.status();
  // Beyond the durable index, a crash can bring back entries that were never committed.
  const committedIndex = Math.min(commitIndex, durableIndex);
  return committedIndex > (notes.committedIndex ?? 0) ? { ...notes, committedIndex } : notes;
}

/** Throws `QUORATE_WRITES_LOST` if the core is about to delete committed entries. */
export function checkTruncation(notebook: Notebook, event: RaftEvent): void {
  const { committedIndex = 0 } = notebook.latest;
  if (event.type !== "entriesTruncated" || event.fromIndex > committedIndex) return;
  stopForLostWrites(notebook, { leaderId: event.leaderId, commitIndex: committedIndex });
}

/** Throws `QUORATE_WRITES_LOST`. A supervisor restarts the node, so the notes keep that error. */
export function stopForLostWrites(
  notebook: Notebook,
  lostWrites: { readonly leaderId: NodeId; readonly commitIndex: number },
): never {
  notebook.changeAtOnce({ ...notebook.latest, lostWrites });
  throw writesLost(lostWrites);
}
