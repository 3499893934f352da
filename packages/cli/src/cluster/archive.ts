// Summarizes a running cluster's archive for the `status` and `doctor` commands.

import { countText, durationText } from "../program/table.ts";
import type { ClusterHealth } from "./health.ts";

/** Returns a one-line summary of the archive, or an empty list if the cluster doesn't have one. */
export function archiveLinesOf({ view, statuses }: ClusterHealth): readonly string[] {
  const archives = statuses.flatMap((status) => status.archive ?? []);
  // If the leader doesn't have the `archive` option set, only the other nodes can report the lag.
  const archive = view?.archive ?? archives[0];
  if (archive === undefined) return [];
  const { name, keyId, archivedIndex = "unknown", lagMs } = archive;
  const parts = [`archive ${name}`, `index ${archivedIndex}`, `lag ${durationText(lagMs)}`];
  if (keyId !== undefined) parts.push(`encrypted with key ID ${keyId}`);
  const gaps = archives.reduce((sum, each) => sum + each.gaps, 0);
  if (gaps > 0) parts.push(countText(gaps, "gap"));
  return [parts.join("  ")];
}
