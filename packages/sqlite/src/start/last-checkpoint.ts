// Completes the database file when a node closes. People copy or open that file after a stop, and
// would silently miss the writes that are only in the log.

import { codeOf, messageOf, QuorateError } from "@quorate/contracts";
import { conditionOf } from "@quorate/contracts/internal";
import type { DatabaseNode } from "../calls/leader-link.ts";
import type { SqlEngine } from "../engine/sql-engine.ts";

/** The other nodes may have stopped already. */
const CATCH_UP_MS = 500;

/** The first step. Without a majority, the hand-over leaves little time for the second step. */
export async function checkpointBeforeLeaving(
  node: DatabaseNode,
  engine: SqlEngine,
): Promise<void> {
  if (node.raft.currentStatus().leaderId !== undefined) {
    await node.catchUp({ timeoutMs: CATCH_UP_MS }).catch(() => {});
  }
  await checkpoint(node, engine);
}

/** The second step, for the writes of close hooks and of requests that were in flight. */
export async function checkpointBeforeStop(node: DatabaseNode, engine: SqlEngine): Promise<void> {
  engine.blockWrites();
  let isStored = await checkpoint(node, engine);
  // A leader may have acknowledged its last effect batches during that checkpoint.
  while (isStored && node.raft.currentStatus().role === "leader") {
    isStored = await checkpoint(node, engine);
  }
}

/** Returns true if it has stored pages. Never rejects. */
async function checkpoint(node: DatabaseNode, engine: SqlEngine): Promise<boolean> {
  if (node.signal.aborted || engine.unstoredFrames === 0) return false;
  try {
    if (engine.isWaitingForSpace) throw new Error("the disk is full");
    engine.noticeOutsideWrites();
    if (engine.isSuspended) throw new Error("it may be corrupted");
    return (await node.raft.takeSnapshot()) !== undefined;
  } catch (cause) {
    // The advice to keep the directory would contradict the remedy for lost files.
    if (codeOf(cause) === "QUORATE_STORAGE_LOST") return false;
    node.reportIncident(conditionOf(incomplete(cause)));
    return false;
  }
}

function incomplete(cause: unknown): QuorateError {
  return new QuorateError({
    code: "QUORATE_SNAPSHOT_FAILED",
    message: `the database file of this closing node lacks the last writes: ${messageOf(cause)}`,
    hint: "keep the whole data directory: the next start takes those writes from the log",
  });
}
