// Checkpoints the database when a node shuts down. People often copy or open the database file
// after stopping a node, and they would silently miss any writes that were only in the Raft log.

import { codeOf, messageOf, QuorateError } from "@quorate/contracts";
import { conditionOf } from "@quorate/contracts/internal";
import type { DatabaseNode } from "../calls/leader-link.ts";
import type { SqlEngine } from "../engine/sql-engine.ts";

/** Keep the wait short, since the other nodes may already have stopped. */
const CATCH_UP_MS = 500;

/**
 * Takes the first of two shutdown checkpoints, before leadership is transferred. If there's no
 * quorum, the transfer uses up most of the time that the second checkpoint would have had.
 */
export async function checkpointBeforeLeaving(
  node: DatabaseNode,
  engine: SqlEngine,
): Promise<void> {
  if (node.raft.currentStatus().leaderId !== undefined) {
    await node.catchUp({ timeoutMs: CATCH_UP_MS }).catch(() => {});
  }
  await checkpoint(node, engine);
}

/**
 * Takes the second shutdown checkpoint, which covers writes made by close hooks and by requests
 * that were still in flight.
 */
export async function checkpointBeforeStop(node: DatabaseNode, engine: SqlEngine): Promise<void> {
  engine.blockWrites();
  let isStored = await checkpoint(node, engine);
  // Repeat until there's nothing left to store, because a leader may have acknowledged its last
  // batches of writes while the checkpoint was running.
  while (isStored && node.raft.currentStatus().role === "leader") {
    isStored = await checkpoint(node, engine);
  }
}

/** Returns true if the checkpoint stored any pages. Never rejects. */
async function checkpoint(node: DatabaseNode, engine: SqlEngine): Promise<boolean> {
  if (node.signal.aborted || engine.unstoredFrames === 0) return false;
  try {
    if (engine.isWaitingForSpace) throw new Error("the disk is full");
    engine.noticeOutsideWrites();
    if (engine.isSuspended) throw new Error("the database may be corrupted");
    return (await node.raft.takeSnapshot()) !== undefined;
  } catch (cause) {
    // Don't report this one, because the advice to keep the data directory would contradict the
    // hint for lost files.
    if (codeOf(cause) === "QUORATE_STORAGE_LOST") return false;
    node.reportIncident(conditionOf(incomplete(cause)));
    return false;
  }
}

function incomplete(cause: unknown): QuorateError {
  return new QuorateError({
    code: "QUORATE_SNAPSHOT_FAILED",
    message:
      "this node is shutting down, but its database file is missing the latest " +
      `writes: ${messageOf(cause)}`,
    hint:
      "keep the whole data directory, and the node will recover those writes from the Raft log " +
      "when it next starts",
  });
}
