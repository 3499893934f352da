// Measures the size of a node's data directory and the file system it's on.

import { lstat, readdir, statfs } from "node:fs/promises";
import { join } from "node:path";

export type DiskUsage = {
  /** Disk space used by the node's files, including space they've preallocated. */
  readonly dataBytes: number;
  /** File system space that's still available to this process. */
  readonly freeBytes: number;
  readonly totalBytes: number;
};

/** `stat` reports `blocks` in units of this size. */
const BLOCK_BYTES = 512;

/** Measures a directory's disk usage. Rejects if the directory can't be read. */
export async function measureDisk(directory: string): Promise<DiskUsage> {
  const { bavail, blocks, bsize } = await statfs(directory);
  const dataBytes = await sizeOfFolder(directory);
  return { dataBytes, freeBytes: bavail * bsize, totalBytes: blocks * bsize };
}

/** Stats files one at a time to avoid tying up the thread pool, which log writes also depend on. */
async function sizeOfFolder(folder: string): Promise<number> {
  let sizeBytes = 0;
  for (const name of await readdir(folder)) {
    // Ignore errors, because compaction may have just deleted the file and `lost+found` is only
    // readable by root.
    sizeBytes += await sizeOfEntry(join(folder, name)).catch(() => 0);
  }
  return sizeBytes;
}

async function sizeOfEntry(path: string): Promise<number> {
  const stats = await lstat(path);
  return stats.isDirectory() ? sizeOfFolder(path) : stats.blocks * BLOCK_BYTES;
}
