// Translates the errors of the file system into the errors of an archive.

import { codeOf } from "@quorate/contracts";
import { type ArchiveFailure, archiveFailed } from "@quorate/contracts/adapter-kit";
import { checkMounted } from "./mount-check.ts";

const grantAccess = "give the user of this process access to the directory and all its files";
const freeSpace = "free space on the disk of the archive, or shorten the retention";
const moveFile = "a file is in the place of a directory: move it, or correct the archive's path";

/** The remedies of the failures that only an operator can end. */
const remedies: Readonly<Record<string, string>> = {
  ENOENT: "mount the share of the archive, or create its directory if the archive is new",
  EACCES: grantAccess,
  EPERM: grantAccess,
  ERR_ACCESS_DENIED: "add the directory to --allow-fs-read and --allow-fs-write",
  EROFS: "mount the directory for writing; under systemd, add it to ReadWritePaths of the unit",
  ENOSPC: freeSpace,
  EDQUOT: freeSpace,
  ENOTDIR: moveFile,
  EEXIST: moveFile,
};

/** Returns a handler for a rejection, which throws `QUORATE_ARCHIVE_FAILED`. */
export function failedTo(
  call: Pick<ArchiveFailure, "archive" | "action" | "key">,
): (cause: unknown) => never {
  return (cause) => {
    const remedy = remedies[codeOf(cause) ?? ""];
    const reason = remedy === undefined ? "unreachable" : "denied";
    const hint = remedy ?? "check the disk or the network share that contains the directory";
    throw archiveFailed({ ...call, reason, cause, hint });
  };
}

/**
 * Returns a handler for a rejection, which throws the error unless a file or folder does not exist.
 * It also throws if the share of `root` is not mounted, which would look like an empty archive.
 */
export function ignoreAbsenceIn(root: string): (error: unknown) => Promise<undefined> {
  return async (error) => {
    if (codeOf(error) !== "ENOENT") throw error;
    await checkMounted(root);
    return undefined;
  };
}
