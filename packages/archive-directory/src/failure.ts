// Translates file system errors into archive errors.

import { codeOf } from "@quorate/contracts";
import { type ArchiveFailure, archiveFailed } from "@quorate/contracts/adapter-kit";

const grantAccess =
  "give the user running this process access to the directory and everything in it";
const freeSpace = "free up space on the archive's disk, or shorten the retention period";

/** Hints for errors that won't go away until an operator fixes them, keyed by error code. */
const remedies: Readonly<Record<string, string>> = {
  ENOENT:
    "mount the archive's volume or fix its path. For a new archive, create the directory first",
  BROKEN_LINK: "mount the symlink's target, or fix the symlink",
  LINKED_FOLDER:
    "replace the symlink with the directory it points to, or move it out of the archive",
  EACCES: grantAccess,
  EPERM: grantAccess,
  ERR_ACCESS_DENIED: "add the directory to `--allow-fs-read` and `--allow-fs-write`",
  EROFS: "mount the directory read-write; under systemd, add it to the unit's `ReadWritePaths`",
  ENOSPC: freeSpace,
  EDQUOT: freeSpace,
  ENOTDIR: "there's a file where a directory should be; move the file or fix the archive path",
};

/** Returns a `catch` handler that rethrows the error as `QUORATE_ARCHIVE_FAILED`. */
export function failedTo(
  call: Pick<ArchiveFailure, "archive" | "action" | "key">,
): (cause: unknown) => never {
  return (cause) => {
    const remedy = remedies[codeOf(cause) ?? ""];
    const reason = remedy === undefined ? "unreachable" : "denied";
    const hint = remedy ?? "check the disk or network share that the directory is on";
    throw archiveFailed({ ...call, reason, cause, hint });
  };
}
