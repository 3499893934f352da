// Snapshots and log compaction. The core decides when a snapshot is sent and what a received one replaces. The driver reads,
// sends, receives and stores the data. Thesis chapter 5.

import { accept, recognizeLeader } from "./follower.ts";
import type { SnapshotRequest, SnapshotResponse } from "../data/message.ts";
import type { Progress } from "../state/progress.ts";
import type { IgnoredReason } from "../data/ready.ts";
import type { Server } from "../state/server.ts";
import type { Configuration, EntryId } from "../data/types.ts";

/** The last entry that a snapshot includes, with the configuration as of that entry. */
export type SnapshotPosition = EntryId & { readonly configuration: Configuration };

/** Handles a snapshot chunk: follows the leader, and passes a useful chunk on to the driver. */
export function onSnapshotRequest(
  server: Server,
  message: SnapshotRequest,
): IgnoredReason | undefined {
  const refusal = recognizeLeader(server, message);
  const { from, lastIncludedIndex } = message;
  if (refusal === "olderTerm") {
    server.send({
      type: "snapshotResponse",
      ...server.headerTo(from),
      lastIncludedIndex,
      receivedBytes: 0,
      sequence: message.sequence,
    });
  }
  if (refusal !== undefined) return refusal;
  if (message.lastIncludedIndex <= server.commitIndex) {
    // This server already has all entries of the snapshot, so the leader can continue with the log.
    accept(server, message, server.commitIndex);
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
  server.output.snapshotAnswers.push(message);
  return undefined;
}

/**
 * Adopts a received snapshot. Keeps the entries after it if the log contains its last entry, else discards the whole log.
 * Returns false if the snapshot is outdated. Thesis figure 5.3, steps 6 to 8.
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
  server.handedOver = position.index;
  server.fetchedForApply = [];
  // A campaign counts votes by the configuration that was just replaced. In the new one, even its own may not count.
  const { name } = server.role;
  if (name === "candidate" || name === "preCandidate") server.becomeFollower(undefined);
  server.emit({ type: "snapshotInstalled", index: position.index, term: position.term });
  const { leaderId } = server;
  if (leaderId !== undefined) accept(server, { from: leaderId }, position.index);
  return true;
}

/** Compacts the log up to `index`, which a durable snapshot must contain. Returns the new base of the log. */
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
