// The archive of a running cluster, as `status` and `doctor` summarize it.

import { countText, durationText } from "../program/table.ts";
import type { ClusterHealth } from "./health.ts";

/** Returns the line that summarizes the archive, or no line for a cluster without one. */
export function archiveLinesOf({ view, statuses }: ClusterHealth): readonly string[] {
  const archives = statuses.flatMap((status) => status.archive ?? []);
  // If the leader lacks the option, only the other nodes measure the lag.
  const archive = view?.archive ?? archives[0];
  if (archive === undefined) return [];
  const { name, archivedIndex = "unknown", lagMs } = archive;
  const parts = [`archive ${name}`, `index ${archivedIndex}`, `lag ${durationText(lagMs)}`];
  const gaps = archives.reduce((sum, each) => sum + each.gaps, 0);
  if (gaps > 0) parts.push(countText(gaps, "gap"));
  return [parts.join("  ")];
}
