// Recursively lists the files in a folder, in key order.
//
// A week of uploads can put 600,000 files in one folder, and the leader only needs the last few. To
// keep this fast, we filter by name first and only stat each file just before yielding it.

import { opendir, stat } from "node:fs/promises";
import { join } from "node:path";
import type { ArchiveObject } from "@quorate/contracts";
import { archiveKey } from "@quorate/contracts/adapter-kit";
import { checkDirectory, ignoreAbsence } from "./absence.ts";
import { inTurn } from "./in-turn.ts";
import { sortedKeys } from "./sorted-keys.ts";

type Listing = {
  readonly root: string;
  readonly after: string;
  readonly signal: AbortSignal | undefined;
};

export async function* listFiles(listing: Listing, folder: string): AsyncIterable<ArchiveObject> {
  const { root, signal } = listing;
  for await (const key of sortedKeys(() => keysIn(listing, folder))) {
    if (key.endsWith("/")) {
      yield* listFiles(listing, key);
      continue;
    }
    const path = join(root, key);
    // Another process may have deleted the file since we listed it.
    const file = await inTurn(() => stat(path).catch(ignoreAbsence(root, key)), signal);
    // Reject symlinks to directories. Skipping one could hide a cluster, and following it could
    // loop forever.
    if (file?.isDirectory() === true) {
      throw Object.assign(new Error(`"${path}" is a symlink to a directory`), {
        code: "LINKED_FOLDER",
      });
    }
    if (file?.isFile() === true) yield { key, sizeBytes: file.size };
  }
}

/**
 * Yields the keys directly inside a folder. Subfolders get a trailing `/` so that they sort in the
 * same position as the keys they contain.
 */
async function* keysIn(listing: Listing, folder: string): AsyncIterable<string> {
  const { after } = listing;
  for await (const entry of entriesOf(listing, folder)) {
    const key = folder + entry.name + (entry.isDirectory() ? "/" : "");
    const containsStart = entry.isDirectory() && after.startsWith(key);
    if (key <= after && !containsStart) continue;
    // Skip names that aren't valid keys, such as `lost+found` and the folder for unfinished
    // uploads.
    const isKey = archiveKey(entry.name, "name") === undefined;
    if (isKey) yield key;
  }
}

async function* entriesOf({ root, signal }: Listing, folder: string) {
  const path = join(root, folder);
  const open = () => opendir(path, { bufferSize: 1024 }).catch(ignoreAbsence(root, folder));
  const directory = await inTurn(open, signal);
  if (directory === undefined) return;
  try {
    const next = () => inTurn(() => directory.read(), signal);
    for (let entry = await next(); entry !== null; entry = await next()) yield entry;
    // If a directory disappears while we're reading it, the listing just ends early without an
    // error, so check that the archive is still there.
    await inTurn(() => checkDirectory(root), signal);
  } finally {
    await inTurn(() => directory.close());
  }
}
