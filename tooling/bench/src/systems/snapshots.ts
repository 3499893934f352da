// Helpers for observing and triggering snapshots on a Quorate node.
import { readdirSync } from "node:fs";

/**
 * Returns the index of the latest snapshot in a data directory, or 0 if there isn't one. This looks
 * at file names because the node's status doesn't include the index.
 */
export function latestSnapshotIn(directory: string): number {
  const indexOf = (name: string) => Number(/^snapshot-(\d+)\.bin$/.exec(name)?.[1] ?? 0);
  return Math.max(0, ...readdirSync(directory).map(indexOf));
}

/**
 * Asks the node on the given HTTP port to take a snapshot, and resolves once the snapshot is
 * stored.
 */
export async function requestSnapshot(port: number): Promise<void> {
  const response = await fetch(`http://127.0.0.1:${port}/v1/cluster/snapshot`, {
    method: "POST",
    headers: { "content-type": "application/json" },
    body: "{}",
  });
  const body = await response.text();
  if (!response.ok) throw new Error(`the node on port ${port} failed to take a snapshot: ${body}`);
}
