// The input to a restore, which is either a backup file or a restore point in an archive.

import { type ClusterData, clusterDataFromSnapshot } from "@quorate/raft";
import { openSnapshotFile } from "@quorate/server/snapshot-file/internal";

export type Source = ClusterData & {
  readonly cluster: string;
  readonly node: string;
  /**
   * The last entry's timestamp, in milliseconds since the Unix epoch. Only available for archives.
   */
  readonly timeMs?: number;
  /** Aborts when the user presses Ctrl-C. */
  readonly signal: AbortSignal | undefined;
  /**
   * Called after the new directory is written but before it's checked, which can take a while if
   * the state is large.
   */
  readonly onWritten?: () => void;
};

export async function readBackup(file: string, signal: AbortSignal | undefined): Promise<Source> {
  const opened = await openSnapshotFile(file);
  const { cluster, node } = opened.saved;
  const data = abortable(clusterDataFromSnapshot(opened), signal);
  // Only Quorate's own HTTP API writes this file format.
  return { ...data, owner: "quorate", cluster, node, signal };
}

/** Wraps the data so that its streams throw once `signal` is aborted. */
export function abortable(data: ClusterData, signal: AbortSignal | undefined): ClusterData {
  async function* untilAborted<Item>(items: AsyncIterable<Item>): AsyncIterable<Item> {
    for await (const item of items) {
      signal?.throwIfAborted();
      yield item;
    }
  }
  const { source, entries } = data;
  return {
    ...data,
    source: source && { ...source, chunks: () => untilAborted(source.chunks()) },
    entries: () => untilAborted(entries()),
  };
}
