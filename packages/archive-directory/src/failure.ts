// Translates file system errors into archive errors.

import { codeOf } from "@quorate/contracts";
import { type ArchiveFailure, archiveFailed } from "@quorate/contracts/adapter-kit";

const grantAccess = "give the user of this process access to the directory and all its files";
const freeSpace = "free space on the disk of the archive, or shorten the retention";

/** Hints for errors that won't go away until an operator fixes them, keyed by error code. */
const remedies: Readonly<Record<string, string>> = {
  ENOENT: "mount the archive's volume, or correct its path. If it is new, create its directory",
  BROKEN_LINK: "mount the target of the link, or correct the link",
  LINKED_FOLDER: "replace the link with its folder, or move the link out of the archive",
  EACCES: grantAccess,
  EPERM: grantAccess,
  ERR_ACCESS_DENIED: "add the directory to --allow-fs-read and --allow-fs-write",
  EROFS: "mount the directory for writing; under systemd, add it to ReadWritePaths of the unit",
  ENOSPC: freeSpace,
  EDQUOT: freeSpace,
  ENOTDIR: "a file is in the place of a directory: move it, or correct the archive's path",
};

/** Returns a `catch` handler that rethrows the error as `QUORATE_ARCHIVE_FAILED`. */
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
