// Deletes the objects that only a restore to an expired moment would need.
//
// No wall clock takes part, because a clock that is a year ahead would expire the whole history.
// Each leader continues the `elapsedMs` of the latest object with its monotonic clock. That count
// omits some time at each election, so an object may expire late, but never early.

import type { Archive } from "@quorate/contracts";
import { type Listed, listFolder } from "../format/keys.ts";
import { readBody } from "../format/object.ts";

export const DEFAULT_RETENTION_MS: number = 7 * 86_400_000;

/**
 * Keeps the latest snapshot whose `elapsedMs` is at most `expiredMs`, and everything after it.
 * `snapshots` are all snapshots of one cluster, ascending by index.
 */
export async function deleteExpired(
  archive: Archive,
  snapshots: readonly Listed[],
  expiredMs: number,
): Promise<void> {
  const kept = snapshots.findLast(({ elapsedMs }) => elapsedMs <= expiredMs);
  if (kept === undefined) return;
  const { clusterId, index } = kept;
  const segments = await listFolder(archive, { clusterId, folder: "log", index: 0 }, index - 1);
  const expired = [...segments, ...snapshots.filter((snapshot) => snapshot.index < index)];
  if (expired.length === 0) return;
  // If that snapshot is corrupted, the expired objects are the only way to the entries after it.
  for await (const _ of readBody(archive, kept.key));
  // The oldest go first. A crash then shortens the history, and leaves no hole in it.
  expired.sort((one, other) => one.index - other.index);
  for (const { key } of expired) await archive.delete(key);
}
