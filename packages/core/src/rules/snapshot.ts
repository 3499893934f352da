// Log compaction and snapshots. Thesis chapter 5.
//
// A server discards the entries that a snapshot of its state machine covers, or its log would grow
// without limit. If a peer needs discarded entries, the leader sends it the snapshot instead. The
// core decides when to send a snapshot, and what a received snapshot replaces. The driver moves and
// stores the data.

import type { SnapshotRequest, SnapshotResponse } from "../data/message.ts";
import type { IgnoredReason } from "../data/ready.ts";
import type { EntryId, SnapshotPosition } from "../data/types.ts";
import type { Progress } from "../state/progress.ts";
import type { Server } from "../state/server.ts";
import { acknowledge, recognizeLeader } from "./replication.ts";

/** Compacts the log up to `index`, which a durable snapshot must contain. Returns the new base. */
export function compactTo(server: Server, index: number): EntryId {
  const upTo = Math.min(index, server.lastApplied, server.durability.durableIndex);
  const term = server.log.termAt(upTo);
  if (term === undefined || upTo <= server.log.base.index) return server.log.base;
  const { configuration } = server.configurations.asOf(upTo);
  server.log.rebase({ index: upTo, term });
  server.configurations.rebase({ index: upTo, configuration }, { keepsTail: true });
  server.output.compactTo = server.log.base;
  return server.log.base;
}

/** Follows the sender, and passes a chunk to the driver unless the snapshot is outdated. */
export function onSnapshotRequest(
  server: Server,
  message: SnapshotRequest,
): IgnoredReason | undefined {
  const rejection = recognizeLeader(server, message);
  const { from, lastIncludedIndex } = message;
  if (rejection === "olderTerm") {
    server.send({
      type: "snapshotResponse",
      ...server.headerTo(from),
      lastIncludedIndex,
      receivedBytes: 0,
      sequence: message.sequence,
    });
  }
  if (rejection !== undefined) return rejection;
  if (message.lastIncludedIndex <= server.commitIndex) {
    // This server already has all entries of the snapshot, so the leader can continue with the log.
    acknowledge(server, from, server.commitIndex);
    return "staleResponse";
  }
  server.output.snapshotChunks.push(message);
  return undefined;
}

/** Passes a peer's response to a chunk on to the driver, which sends further chunks. */
export function onSnapshotResponse(
  server: Server,
  progress: Progress,
  message: SnapshotResponse,
): IgnoredReason | undefined {
  if (progress.mode !== "snapshot") return "staleResponse";
  server.output.snapshotResponses.push(message);
  return undefined;
}

/**
 * Adopts a received snapshot. Keeps the entries after it if the log contains its last entry, and
 * otherwise discards the whole log. Returns false for an outdated snapshot, which would roll the
 * state machine back. Thesis figure 5.3, steps 6 to 8.
 */
export function onSnapshotInstalled(server: Server, position: SnapshotPosition): boolean {
  if (position.index <= server.commitIndex) return false;
  const keepsTail = server.log.contains(position);
  server.durability.rebased(position.index, { keepsTail });
  server.log.rebase({ index: position.index, term: position.term });
  server.configurations.rebase(
    { index: position.index, configuration: position.configuration },
    { keepsTail },
  );
  server.output.compactTo = server.log.base;
  server.commitIndex = position.index;
  server.lastApplied = position.index;
  server.applyingIndex = position.index;
  server.fetchedForApply = [];
  // A campaign counts votes by the replaced configuration. This server may no longer be a voter.
  server.endCampaign();
  server.emit({ type: "snapshotInstalled", index: position.index, term: position.term });
  server.removal.onConfigurationCommitted(server);
  const { leaderId } = server;
  if (leaderId !== undefined) acknowledge(server, leaderId, position.index);
  return true;
}
