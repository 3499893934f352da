// Saves all intact data to a regular SQLite file before a node shuts down with corruption that no
// peer can repair. This matters because, after a crash, the most recent writes are only in the Raft
// log, which other tools can't read.
//
// A checkpoint would also capture those writes, but it would modify the database file. An operator
// who still had an intact copy of that file could then no longer put it back.

import { copyFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { messageOf } from "@quorate/contracts";
import { nodeFileSystem } from "@quorate/storage-file/internal";
import { databasePath } from "../pages/file-names.ts";
import { PAGE_BYTES } from "../pages/page.ts";
import type { ReplicatedPages } from "../replication/replicated-pages.ts";
import type { Versions } from "../replication/versions.ts";
import { checkFits } from "../space/disk.ts";
import { OpenFile } from "../wal/open-file.ts";

/**
 * Returns the path of the most complete copy of the database, for use in an error hint. The node's
 * own files are never modified.
 */
export async function salvage({ versions, checkpoints }: ReplicatedPages): Promise<string> {
  const { name } = versions.files;
  if (checkpoints.unstoredFrames === 0) return databasePath(name);
  const path = join(name.directory, "salvaged.db");
  try {
    rmSync(path, { force: true });
    const sizeBytes = versions.committed.summary.pageCount * PAGE_BYTES;
    checkFits({ work: "a complete copy", directory: name.directory, sizeBytes });
    copyFileSync(databasePath(name), path);
    addCommittedFrames(versions, path);
    await nodeFileSystem.syncDirectory(name.directory);
    return path;
  } catch (error) {
    rmSync(path, { force: true });
    return `${databasePath(name)} (which is missing the most recent writes: ${messageOf(error)})`;
  }
}

function addCommittedFrames({ files, committed }: Versions, path: string): void {
  const page = new Uint8Array(PAGE_BYTES);
  const copy = new OpenFile(path, "existing");
  try {
    for (const version of committed.pages.values()) {
      files.read(version, page);
      copy.write(page, (version.pageNumber - 1) * PAGE_BYTES);
    }
    copy.sync();
  } finally {
    copy.close();
  }
}
