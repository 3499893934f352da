// Recognizes a single file that was copied out of a data directory or an archive, which is easy to
// mistake for a backup. Such a file may belong to an application's own state machine, and some of
// them are valid SQLite files, which `restore` would otherwise import as the user's database.

import { createReadStream, statSync } from "node:fs";
import { UsageError } from "../program/cli.ts";

/** The number of bytes to read, which is enough to match any of the signatures below. */
const START_BYTES = 72;

/**
 * Matches the file storage's snapshots, and the SQLite storage's log and snapshot databases by the
 * application ID at offset 68.
 */
const storeSignature = /^(QUOSNAP\n|SQLite format 3.{53}Qrt[LS])/s;

/** Matches the start of an archive object's header, which follows its length and checksum. */
const archiveSignature = /^.{8}\{"version":\d+,"key":/s;

/** Throws if `path` is one part of a data directory or an archive, whatever it has been named. */
export async function rejectStoreFile(path: string): Promise<void> {
  if (statSync(path, { throwIfNoEntry: false })?.isFile() !== true) return;
  const chunks = await createReadStream(path, { end: START_BYTES - 1 }).toArray();
  const start = Buffer.concat(chunks).toString("latin1");
  if (storeSignature.test(start)) {
    throw new UsageError(
      `"${path}" is one file from a node's data directory, not a backup`,
      "Pass the whole directory to `quorate recover`. If the node has its own state machine, " +
        'pass it to `recoverCluster()` from "@quorate/raft" instead.',
    );
  }
  if (archiveSignature.test(start)) {
    throw new UsageError(
      `"${path}" is one object from an archive, not a backup`,
      "Pass the whole archive to `quorate restore`. If the cluster has its own state machine, " +
        'pass it to `restoreCluster()` from "@quorate/raft" instead.',
    );
  }
}
