// Lists the files below a folder in the order of their keys.
//
// A week of uploads puts 600,000 files into one folder, and a leader needs only the last few. So
// names are filtered first, and a file's size is read only shortly before the caller takes it.

import { opendir, stat } from "node:fs/promises";
import { join } from "node:path";
import type { ArchiveObject } from "@quorate/contracts";
import { archiveKey } from "@quorate/contracts/adapter-kit";
import { ignoreAbsence } from "./failure.ts";

type Listing = {
  readonly root: string;
  readonly after: string;
  readonly signal: AbortSignal | undefined;
};

/** A larger number would delay the log's writes, which wait for the same pool of threads. */
const STATS_AT_ONCE = 16;

export async function* listFiles(listing: Listing, folder: string): AsyncIterable<ArchiveObject> {
  const keys = await keysIn(listing, folder);
  for (let first = 0; first < keys.length; first += STATS_AT_ONCE) {
    listing.signal?.throwIfAborted();
    const group = keys.slice(first, first + STATS_AT_ONCE);
    // Another process may have deleted a file meanwhile.
    const reads = group.map((key) => stat(join(listing.root, key)).catch(ignoreAbsence));
    const stats = await Promise.all(reads);
    for (const [position, key] of group.entries()) {
      const file = stats[position];
      if (key.endsWith("/")) yield* listFiles(listing, key);
      else if (file?.isFile() === true) yield { key, sizeBytes: file.size };
    }
  }
}

/** Returns the sorted keys in one folder. A subfolder ends with `/`, and so sorts like its keys. */
async function keysIn({ root, after, signal }: Listing, folder: string): Promise<string[]> {
  const entries = await opendir(join(root, folder), { bufferSize: 1024 }).catch(ignoreAbsence);
  const keys: string[] = [];
  for await (const entry of entries ?? []) {
    signal?.throwIfAborted();
    const key = folder + entry.name + (entry.isDirectory() ? "/" : "");
    const containsStart = entry.isDirectory() && after.startsWith(key);
    if (key <= after && !containsStart) continue;
    // This skips unfinished uploads, and foreign names such as `lost+found`.
    const isKey = archiveKey(entry.name, "name") === undefined;
    if (isKey) keys.push(key);
  }
  return keys.toSorted();
}
