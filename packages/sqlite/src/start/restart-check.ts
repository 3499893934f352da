// Detects that a peer has restarted. Heartbeats can't reveal a quick restart, because the new
// process answers them.

import { callTypes } from "../call-types.ts";
import type { DatabaseNode } from "../calls/leader-link.ts";
import type { NodeProcess } from "../replication/summary.ts";

/**
 * Resolves with true if another process is now running the node. Resolves with false if the node
 * doesn't respond in time, which also happens while it's running a long statement.
 */
export async function hasRestarted(
  node: DatabaseNode,
  { nodeId, runId }: NodeProcess,
  timeoutMs: number,
): Promise<boolean> {
  const request = Uint8Array.of(callTypes.databaseRunId);
  const asking = node.raft.peerCalls.call(nodeId, request, { timeoutMs });
  const response = await asking.catch(() => undefined);
  return response !== undefined && new TextDecoder().decode(response) !== runId;
}
