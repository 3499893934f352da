// Reads the archive's encryption keys from the `archiveKeyFile` option. Errors never include the
// path, because an operator might have put the key itself there.

import { readFileSync } from "node:fs";
import { codeOf, type QuorateError } from "@quorate/contracts";
import { invalidOption } from "@quorate/contracts/adapter-kit";
import { checkPath, decodeFile } from "@quorate/contracts/internal";
import type { ArchiveKey } from "@quorate/raft";
import { checkHasNoKey, parseKeys } from "@quorate/raft/internal";

export type ArchiveKeyOptions = {
  readonly archive?: unknown;
  readonly archiveKey?: ArchiveKey | undefined;
  readonly archiveKeyFile?: string | undefined;
};

/**
 * Returns the keys for a node's archive, or undefined if the node doesn't have an archive. Throws
 * `QUORATE_OPTIONS_INVALID` if it only has one of the two. `RaftNode` checks this too, but it
 * doesn't know about key files or environment variables.
 */
export function requireArchiveKey(options: ArchiveKeyOptions): ArchiveKey | undefined {
  const key = readArchiveKey(options);
  if (options.archive === undefined) {
    const option = options.archiveKeyFile === undefined ? "archiveKey" : "archiveKeyFile";
    const hint =
      "set QUORATE_ARCHIVE or the `archive` option. To run without backups, unset " +
      "QUORATE_ARCHIVE_KEY and QUORATE_ARCHIVE_KEY_FILE, and remove the matching options";
    checkHasNoKey(key, { option, hint });
    return undefined;
  }
  if (key !== undefined) return key;
  const message = "this node has an archive, but neither `archiveKey` nor `archiveKeyFile` is set";
  const hint =
    "to encrypt the backups, run `age-keygen -o archive.key` and set " +
    "QUORATE_ARCHIVE_KEY_FILE=archive.key. To store them unencrypted, set QUORATE_ARCHIVE_KEY=none";
  throw invalidOption(message, hint, "archiveKey");
}

/** Returns the keys from whichever option is set. Throws `QUORATE_OPTIONS_INVALID`. */
export function readArchiveKey(options: ArchiveKeyOptions): ArchiveKey | undefined {
  const { archiveKey, archiveKeyFile } = options;
  if (archiveKeyFile === undefined) return archiveKey;
  if (archiveKey !== undefined) {
    throw invalid("`archiveKey` and `archiveKeyFile` can't both be set", "remove one of them");
  }
  const option = "archiveKeyFile";
  checkPath(option, archiveKeyFile);
  const subject = "the file in `archiveKeyFile`";
  return parseKeys(decodeFile(readKeyFile(archiveKeyFile), { subject, option }), option);
}

function readKeyFile(path: string): Uint8Array {
  try {
    return readFileSync(path);
  } catch (error) {
    const hint = "set it to the path of a file that contains the key, and that this user can read";
    throw invalid(`the file in \`archiveKeyFile\` can't be read (${codeOf(error)})`, hint);
  }
}

function invalid(message: string, hint: string): QuorateError {
  return invalidOption(message, hint, "archiveKeyFile");
}
