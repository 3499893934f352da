// Measures the data directory of a node, and the file system that contains it.

import { lstat, readdir, statfs } from "node:fs/promises";
import { join } from "node:path";

export type DiskUsage = {
  /** The space that the files of the node occupy, including the space that they reserve. */
  readonly dataBytes: number;
  /** The space that the process may still use on the file system. */
  readonly freeBytes: number;
  readonly totalBytes: number;
};

/** The unit of `blocks` in the result of `stat`. */
const BLOCK_BYTES = 512;

/** Rejects if the directory cannot be read. */
export async function measureDisk(directory: string): Promise<DiskUsage> {
  const { bavail, blocks, bsize } = await statfs(directory);
  const dataBytes = await sizeOfFolder(directory);
  return { dataBytes, freeBytes: bavail * bsize, totalBytes: blocks * bsize };
}

/** Makes one call at a time, because the writes of the log need the same pool of threads. */
async function sizeOfFolder(folder: string): Promise<number> {
  let sizeBytes = 0;
  for (const name of await readdir(folder)) {
    // Compaction may remove a file meanwhile, and only root can read the folder `lost+found`.
    sizeBytes += await sizeOfEntry(join(folder, name)).catch(() => 0);
  }
  return sizeBytes;
}

async function sizeOfEntry(path: string): Promise<number> {
  const stats = await lstat(path);
  return stats.isDirectory() ? sizeOfFolder(path) : stats.blocks * BLOCK_BYTES;
}
