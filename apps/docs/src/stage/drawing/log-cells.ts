// Computes the cells for the table that shows every node's log.
import type { Node } from "../../cluster/cluster.ts";
import type { Moment } from "./moment.ts";
import { describeEntry } from "./words.ts";

/** The number of entries to show. Longer logs only show their most recent entries. */
const COLUMNS = 5;

export interface LogCell {
  readonly text: string;
  /** Undefined if the entry has been compacted into a snapshot. */
  readonly term?: number;
  readonly isUncommitted: boolean;
}

export function shownIndexes({ cluster }: Moment): readonly number[] {
  const lastIndex = Math.max(COLUMNS, ...cluster.nodes.map(({ disk }) => disk.lastIndex));
  return Array.from({ length: COLUMNS }, (_, at) => lastIndex - COLUMNS + 1 + at);
}

export function cellOf(node: Node, index: number, moment: Moment): LogCell | undefined {
  const { known, texts } = moment;
  if (index <= node.disk.snapshot.index) return { text: texts.inSnapshot, isUncommitted: false };
  const entry = node.disk.entryAt(index);
  if (entry === undefined) return undefined;
  const commitIndex = node.driver?.raft.status().commitIndex ?? node.commitIndexAtStop;
  const isUncommitted = known.includes("commit") && index > commitIndex;
  return { text: describeEntry(entry, moment), term: entry.term, isUncommitted };
}
