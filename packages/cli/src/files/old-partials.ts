// Recognizes the partial files that an interrupted `backup` or `snapshot save` of an earlier release
// left behind. A user could have chosen some of those names too, so we also look at the content.

import { createReadStream } from "node:fs";
import { lstat } from "node:fs/promises";
import { basename } from "node:path";
import { codeOf } from "@quorate/contracts";
import { verifySnapshotFile } from "@quorate/server/snapshot-file/internal";

const BACKUP_START = '{"format":"quorate-snapshot"';

/** `backup` downloaded to UUID.partial.PID.partial, and renamed it to UUID.partial to verify it. */
const downloadName = /^[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}\.partial\.\d+\.partial$/;
const unverifiedName = /^[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}\.partial$/;
/** `snapshot save FILE` downloaded to FILE.PID.partial. */
const savedName = /^(?<file>.+)\.\d+\.partial$/;

/** Returns true if `path` is such a file. `target` is the file that's being written now. */
export async function isOldPartial({
  path,
  target,
}: {
  path: string;
  target: string;
}): Promise<boolean> {
  const name = basename(path);
  if (name === basename(target)) return false;
  if (downloadName.test(name)) return true;
  const savedFile = savedName.exec(name)?.groups?.["file"];
  if (savedFile === undefined && !unverifiedName.test(name)) return false;
  if (!(await lstat(path)).isFile()) return false;

  const chunks = await createReadStream(path, { end: BACKUP_START.length - 1 }).toArray();
  const start = Buffer.concat(chunks).toString();
  if (savedFile === undefined) return start === BACKUP_START;
  if (savedFile === basename(target)) return BACKUP_START.startsWith(start);
  // If the backup is intact, the user may have saved it under this name on purpose.
  return start === BACKUP_START && isCorrupted(path);
}

function isCorrupted(backup: string): Promise<boolean> {
  return verifySnapshotFile(backup).then(
    () => false,
    (error: unknown) => codeOf(error) === "QUORATE_SNAPSHOT_CORRUPT",
  );
}
