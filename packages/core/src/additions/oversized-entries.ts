// Handles entries that are too large for the transport. This extension isn't part of the Raft
// thesis.
//
// A leader only accepts commands that it can send, but its log may contain entries from a time when
// the limit was higher. A peer that's missing one of those could never get past it.
//
// - If the entry is committed, the leader sends a snapshot that covers it.
// - If it isn't, the leader waits for the voters that already have it to commit it.
// - If a majority is missing it, it can never commit. The leader steps down, so that one of them is
//   elected and overwrites it. A leader may do that at any time, so this doesn't affect safety.

import type { Entry, NodeId } from "../data/types.ts";
import { sizeOf } from "../state/log.ts";
import type { Progress } from "../state/progress.ts";
import type { Server } from "../state/server.ts";
import { isReplaced } from "./incarnations.ts";
import { canElect, type Peers } from "./majority.ts";
import type { ServerView } from "./server-view.ts";

/**
 * Asks the driver for a snapshot and returns true if one has to take the place of the peer's next
 * entry. An oversized entry that no snapshot can cover is still sent, so that the transport reports
 * the problem.
 */
export function requestSnapshotIfOversized(
  server: Server,
  peer: NodeId,
  progress: Progress,
  entry: Entry | undefined,
): boolean {
  const { limits, fitsInMessage, hasSnapshots } = server.options;
  if (entry === undefined || sizeOf(entry) <= limits.maxAppendBytes) return false;
  if (fitsInMessage === undefined || fitsInMessage(entry, peer)) return false;
  const { index, data } = entry;
  progress.oversizedIndex = index;
  if (index > server.commitIndex || !hasSnapshots) return false;
  server.emit({ type: "entryTooLarge", peer, index, sizeBytes: data.byteLength });
  server.output.snapshotNeeded.push(peer);
  progress.awaitSnapshot();
  return true;
}

/** Returns true if a majority is stuck at an uncommitted entry, and could elect another leader. */
export function isBlockedByOversizedEntry(server: ServerView, peers: Peers): boolean {
  return canElect(server, peers, (peer) => {
    const isStuck = peer.lacksOversizedEntryAfter(server.commitIndex);
    return isStuck && peer.isResponsive(server) && !isReplaced(peer);
  });
}
