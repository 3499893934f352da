// The errors of log storages and snapshot stores. With these functions, every adapter reports the
// same failure with the same code, details and remedy.

import { codeOf, isQuorateError, messageOf, QuorateError } from "../errors.ts";
import type { StoreIdentity } from "../log-storage.ts";
import { descriptorRemedy } from "./descriptors.ts";

/** A failed operation. The message is "Could not `action` `path`: `reason`". */
export type FailureDetails = {
  /** A verb, such as "open". */
  readonly action: string;
  readonly path: string;
  readonly cause?: unknown;
  /** Default: the code of the cause, or else its message. */
  readonly reason?: string;
  /** Default: a remedy that fits the reason, if the reason is a system error such as `ENOSPC`. */
  readonly remedy?: string | undefined;
};

/** The location of corrupted data, with descriptions of the expected and the found content. */
export type CorruptionDetails = {
  readonly file: string;
  /** In bytes from the beginning of the file. */
  readonly offset?: number;
  readonly expected: string;
  readonly found: string;
};

const grantPermission =
  "Give the user that runs the node read and write permission " +
  "on the directory and the files in it.";

/** The remedy for each code of a system error. */
const remedies: Readonly<Record<string, string>> = {
  ENOSPC:
    "Free space on the disk that holds the directory, then restart the node. " +
    "No acknowledged data is lost.",
  EDQUOT: "Raise the disk quota of the node's user or free space, then restart the node.",
  EACCES: grantPermission,
  EPERM: grantPermission,
  EROFS:
    "Mount the file system writable, or choose a directory on another file system. " +
    "Under systemd, add the directory to ReadWritePaths of the unit.",
  ENOTDIR: "Choose another directory: a part of this path is a file.",
  EISDIR: "Remove or rename the directory that has the name of this file.",
  EMFILE: "Raise the limit of open files (ulimit -n), then restart the node.",
  ENFILE: "Raise the system's limit of open files, then restart the node.",
  EIO:
    "Check the disk: the system could not complete the operation. " +
    "Replace the disk or the machine if it is failing.",
  ERR_ACCESS_DENIED:
    "Node's permission model forbids operations that a store needs, such as flushing files. " +
    "Start the node without --permission, and remove that flag from NODE_OPTIONS.",
};

const freeSpace = "Free space on the disk that holds the directory, or raise its quota.";

/** The remedy for each shortage that can pass while the node runs. */
const shortageRemedies: Readonly<Record<string, string>> = {
  ENOSPC: freeSpace,
  EDQUOT: freeSpace,
  EMFILE: descriptorRemedy,
  ENFILE: "Close unused connections and files, or raise the system's limit of open files.",
};

/** Creates `QUORATE_STORAGE_FAILED`: the store rejects all calls until it is opened again. */
export function storageFailed(details: FailureDetails): QuorateError {
  const { action, path, cause, reason = codeOf(cause) ?? messageOf(cause) } = details;
  const remedy =
    details.remedy ??
    remedies[reason] ??
    "Repair the disk or the directory according to the cause, then restart the node.";
  // An unfamiliar code, such as the code of a database, does not explain the failure by itself.
  const isUnknownCode = reason === codeOf(cause) && remedies[reason] === undefined;
  const explanation = isUnknownCode ? ` (${messageOf(cause)})` : "";
  return new QuorateError({
    code: "QUORATE_STORAGE_FAILED",
    message: `Could not ${action} ${path}: ${reason}${explanation}.`,
    hint: `${remedy} The store rejects all further calls until it is opened again.`,
    details: { action, path, reason },
    cause,
  });
}

/**
 * Creates the error for a new file that could not be written.
 *
 * A lack of space or of file descriptors gives `QUORATE_STORAGE_FULL`, because the existing data is
 * intact and the store stays usable. Any other cause gives `QUORATE_STORAGE_FAILED`.
 */
export function creationFailed(creation: FailureDetails): QuorateError {
  const failure = storageFailed(creation);
  const { message, details, cause } = failure;
  const remedy = shortageRemedies[String(details["reason"])];
  if (remedy === undefined) return failure;
  const hint = `${remedy} Nothing was changed. A restart is not necessary.`;
  return new QuorateError({ code: "QUORATE_STORAGE_FULL", message, hint, details, cause });
}

/** Returns a `QuorateError` unchanged, and wraps any other error in `QUORATE_STORAGE_FAILED`. */
export function asStorageFailure(error: unknown, context: FailureDetails): QuorateError {
  return isQuorateError(error) ? error : storageFailed({ ...context, cause: error });
}

/**
 * Creates `QUORATE_LOG_CORRUPT`: durable data of the log was lost. The node must not vote or
 * acknowledge entries with the remaining data.
 */
export function logCorrupt(details: CorruptionDetails): QuorateError {
  const message = describeCorruption(details);
  return new QuorateError({ code: "QUORATE_LOG_CORRUPT", message, details });
}

/**
 * Creates `QUORATE_SNAPSHOT_CORRUPT`: a snapshot is corrupted, or has the wrong size or checksum.
 */
export function snapshotCorrupt(details: CorruptionDetails): QuorateError {
  const message = describeCorruption(details);
  return new QuorateError({ code: "QUORATE_SNAPSHOT_CORRUPT", message, details });
}

/** Creates `QUORATE_VERSION_MISMATCH/files`: another version of the adapter wrote the file. */
export function formatUnsupported(
  details: Readonly<{ file: string; version: number; supported: number }>,
): QuorateError {
  const message =
    `${details.file} has format version ${details.version}; ` +
    `this program supports version ${details.supported}.`;
  return new QuorateError({ code: "QUORATE_VERSION_MISMATCH", reason: "files", message, details });
}

/**
 * Creates `QUORATE_DATA_LOCKED`: another process or store has the directory open. `holder`
 * describes the owner of the lock, as `process <id>` if its id is known.
 */
export function dataLocked(details: {
  readonly directory: string;
  readonly holder: string;
}): QuorateError {
  const code = "QUORATE_DATA_LOCKED";
  const { directory, holder } = details;
  // Browsers have no `process`.
  const ownId = (globalThis as { readonly process?: { readonly pid: number } }).process?.pid;
  if (holder !== `process ${ownId}`) {
    const message = `The directory ${directory} is in use by ${holder}.`;
    return new QuorateError({ code, message, details });
  }
  // The holder is probably this process. But the first processes of two containers also have equal
  // ids, so the hint covers both cases.
  const message = `The directory ${directory} is in use by ${holder}, the id of this process.`;
  const hint =
    "This process has probably started a node twice, as after a hot reload: " +
    "close the first node, or keep it in globalThis and reuse it. " +
    "In containers, give each container its own volume.";
  return new QuorateError({ code, message, hint, details });
}

/**
 * Creates `QUORATE_STORAGE_REJECTED/alreadyInitialised`, for `initialise` on a store that has this
 * identity.
 */
export function alreadyInitialised(identity: StoreIdentity): QuorateError {
  const { clusterName, nodeId, incarnation } = identity;
  const message = `The store belongs to node ${nodeId} of cluster ${clusterName}.`;
  const details = { clusterName, nodeId, incarnation };
  return new QuorateError({
    code: "QUORATE_STORAGE_REJECTED",
    reason: "alreadyInitialised",
    message,
    details,
  });
}

/** Creates `QUORATE_STORAGE_REJECTED/invalidWrite`: a write is invalid and had no effect. */
export function writeRejected(reason: string): QuorateError {
  const message = `The write does not match the log: ${reason}.`;
  return new QuorateError({ code: "QUORATE_STORAGE_REJECTED", reason: "invalidWrite", message });
}

/** Creates `QUORATE_TOO_LARGE`: a single write exceeds a limit of the format. */
export function writeTooLarge(details: {
  readonly bytes: number;
  readonly maxBytes: number;
}): QuorateError {
  const { bytes, maxBytes } = details;
  const message = `A write of ${bytes} bytes exceeds the limit of ${maxBytes} bytes.`;
  const hint = "Nothing was changed. Split the write.";
  return new QuorateError({ code: "QUORATE_TOO_LARGE", message, hint, details });
}

/** Creates `QUORATE_BUSY`: writes arrive faster than the disk stores them. */
export function queueFull(details: {
  readonly queuedBytes: number;
  readonly maxQueuedBytes: number;
}): QuorateError {
  const message =
    `${details.queuedBytes} bytes are waiting to be written to disk; ` +
    `the limit is ${details.maxQueuedBytes}.`;
  const hint =
    "Nothing was changed. Wait for writes in flight before sending more, or raise maxQueuedBytes.";
  return new QuorateError({ code: "QUORATE_BUSY", message, hint, details });
}

/** Creates `QUORATE_OUT_OF_RANGE`: a read requests data that the store does not have. */
export function outOfRange(range: string): QuorateError {
  return new QuorateError({ code: "QUORATE_OUT_OF_RANGE", message: `Out of range: ${range}.` });
}

/** Creates `QUORATE_CLOSED`: a store, writer or reader was used after it had ended. */
export function storeClosed(path: string): QuorateError {
  const message = `The store on ${path}, or this writer or reader of it, has been closed.`;
  return new QuorateError({ code: "QUORATE_CLOSED", message, outcome: "none" });
}

function describeCorruption({ file, offset, expected, found }: CorruptionDetails): string {
  const place = offset === undefined ? "" : ` at offset ${offset}`;
  return `${file} is corrupted${place}: expected ${expected}, found ${found}.`;
}
