// Log compaction and snapshots. See thesis chapter 5.
//
// To stop its log from growing forever, a server discards entries once they're covered by a
// snapshot of its state machine. If a peer needs entries that have been discarded, the leader sends
// it the snapshot instead. The core decides when to send a snapshot and which entries a received
// snapshot replaces, while the driver transfers and stores the actual data.

import type { SnapshotRequest, SnapshotResponse } from "../data/message.ts";
import type { IgnoredReason } from "../data/ready.ts";
import type { EntryId, SnapshotPosition } from "../data/types.ts";
import type { Progress } from "../state/progress.ts";
import type { Server } from "../state/server.ts";
import { acknowledge, recognizeLeader } from "./replication.ts";

/**
 * Compacts the log up to `index`, which must be covered by a durable snapshot. Returns the log's
 * new base.
 */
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

/**
 * Accepts the sender as leader and passes the chunk to the driver, unless the snapshot is out of
 * date.
 */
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
    // This server already has everything in the snapshot, so tell the leader to go back to sending
    // log entries.
    acknowledge(server, from, server.commitIndex);
    return "staleResponse";
  }
  server.output.snapshotChunks.push(message);
  return undefined;
}

/**
 * Forwards a peer's snapshot response to the driver, which is responsible for sending the chunks.
 */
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
 * Updates the log after a snapshot has been received (thesis figure 5.3, steps 6 to 8). If the log
 * contains the snapshot's last entry, the entries after it are kept. Otherwise the entire log is
 * discarded. Returns false if the snapshot is out of date, since restoring it would roll back the
 * state machine.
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
  // Abandon any campaign, because it was based on the configuration that the snapshot replaced.
  // This server may not even be a voter any more.
  server.endCampaign();
  server.emit({ type: "snapshotInstalled", index: position.index, term: position.term });
  server.removal.onConfigurationCommitted(server);
  const { leaderId } = server;
  if (leaderId !== undefined) acknowledge(server, leaderId, position.index);
  return true;
}
