// The data that a restore reads: a saved snapshot, or one point of an archive.

import { type ClusterData, clusterDataFromSnapshot } from "@quorate/raft";
import { openSnapshotFile } from "@quorate/server/snapshot-file/internal";

export type Source = ClusterData & {
  readonly cluster: string;
  readonly node: string;
  /** The time of the last entry, in ms since 1970. Only an archive has it. */
  readonly timeMs?: number;
  /** Aborted by Ctrl-C. */
  readonly signal: AbortSignal | undefined;
  /** Called before the check of a new directory, which takes a while for a large state. */
  readonly onWritten?: () => void;
};

export async function readBackup(file: string, signal: AbortSignal | undefined): Promise<Source> {
  const opened = await openSnapshotFile(file);
  const { cluster, node } = opened.saved;
  return { ...abortable(clusterDataFromSnapshot(opened), signal), cluster, node, signal };
}

/** Returns the same data, whose streams throw after `signal` is aborted. */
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
