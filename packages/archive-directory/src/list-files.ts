// Lists the files below a folder in the order of their keys.
//
// A week of uploads puts 600,000 files into one folder, and a leader needs only the last few. So
// names are filtered first, and a file's size is read only shortly before the caller takes it.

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
    // Another process may have deleted the file meanwhile.
    const file = await inTurn(() => stat(path).catch(ignoreAbsence(root, key)), signal);
    // Skipping such a link could hide a cluster, and following it could lead in a circle.
    if (file?.isDirectory() === true) {
      throw Object.assign(new Error(`${path} is a link to a folder`), { code: "LINKED_FOLDER" });
    }
    if (file?.isFile() === true) yield { key, sizeBytes: file.size };
  }
}

/** Yields the keys in one folder. A subfolder ends with `/`, and so sorts like its keys. */
async function* keysIn(listing: Listing, folder: string): AsyncIterable<string> {
  const { after } = listing;
  for await (const entry of entriesOf(listing, folder)) {
    const key = folder + entry.name + (entry.isDirectory() ? "/" : "");
    const containsStart = entry.isDirectory() && after.startsWith(key);
    if (key <= after && !containsStart) continue;
    // This skips unfinished uploads, and foreign names such as `lost+found`.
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
    // A directory that vanishes while it is open ends early, without an error.
    await inTurn(() => checkDirectory(root), signal);
  } finally {
    await inTurn(() => directory.close());
  }
}
