// Error constructors for log and snapshot stores. Adapters use these so that a given failure always
// has the same code, details and hint.

import { codeOf, isQuorateError, messageOf, QuorateError } from "../errors.ts";
import type { StoreIdentity } from "../log-storage.ts";
import { descriptorRemedy } from "./descriptors.ts";

/**
 * Describes a failed storage operation. The error message reads "Could not `action` `path`:
 * `reason`".
 */
export type FailureDetails = {
  /** The operation that failed, as a verb such as "open". */
  readonly action: string;
  readonly path: string;
  readonly cause?: unknown;
  /**
   * Why the operation failed. Defaults to the cause's error code, or its message if it doesn't have
   * a code.
   */
  readonly reason?: string;
  /**
   * How to fix the problem. Known system errors such as `ENOSPC` get a suitable hint by default.
   */
  readonly remedy?: string | undefined;
};

/** Describes where corruption was detected, what was expected there and what was found instead. */
export type CorruptionDetails = {
  readonly file: string;
  /** The byte offset from the start of the file. */
  readonly offset?: number;
  readonly expected: string;
  readonly found: string;
};

const grantPermission =
  "Give the user that runs the node read and write access to the directory and its files.";

/** Default hints, keyed by system error code. */
const remedies: Readonly<Record<string, string>> = {
  ENOSPC:
    "Free up space on the disk that contains the directory, then restart the node. No " +
    "acknowledged data has been lost.",
  EDQUOT:
    "Free up space or raise the disk quota for the user that runs the node, then restart the node.",
  EACCES: grantPermission,
  EPERM: grantPermission,
  EROFS:
    "Remount the file system read-write, or use a directory on another file system. Under " +
    "systemd, add the directory to the unit's `ReadWritePaths`.",
  ENOTDIR: "Part of this path is a file rather than a directory. Choose a different path.",
  EISDIR: "A directory exists where this file should be. Remove or rename the directory.",
  EMFILE: "Raise the open file limit (`ulimit -n`), then restart the node.",
  ENFILE: "Raise the system-wide open file limit, then restart the node.",
  EIO:
    "The operating system reported an I/O error. Check the disk, and replace the disk or the " +
    "host if it is failing.",
  ERR_ACCESS_DENIED:
    "The Node.js permission model blocks operations that the store needs, such as fsync. Start " +
    "the node without `--permission`, and make sure that flag isn't in `NODE_OPTIONS`.",
};

const freeSpace = "Free up space on the disk that contains the directory, or raise the disk quota.";

/** Hints for resource shortages that the node can recover from without a restart. */
const shortageRemedies: Readonly<Record<string, string>> = {
  ENOSPC: freeSpace,
  EDQUOT: freeSpace,
  EMFILE: descriptorRemedy,
  ENFILE: "Close unused connections and files, or raise the system-wide open file limit.",
};

/**
 * Creates a `QUORATE_STORAGE_FAILED` error, which means that the store will reject all calls until
 * it's reopened.
 */
export function storageFailed(details: FailureDetails): QuorateError {
  const { action, path, cause, reason = codeOf(cause) ?? messageOf(cause) } = details;
  const remedy =
    details.remedy ??
    remedies[reason] ??
    "Fix the underlying problem with the disk or directory, then restart the node.";
  // An unfamiliar code, such as a database error code, means little on its own, so include the
  // cause's message as well.
  const isUnknownCode = reason === codeOf(cause) && remedies[reason] === undefined;
  const explanation = isUnknownCode ? ` (${messageOf(cause)})` : "";
  return new QuorateError({
    code: "QUORATE_STORAGE_FAILED",
    message: `Could not ${action} "${path}": ${reason}${explanation}.`,
    hint: `${remedy} The store will reject all calls until it is reopened.`,
    details: { action, path, reason },
    cause,
  });
}

/**
 * Creates the error to throw when a new file can't be written.
 *
 * Running out of disk space or file descriptors is reported as `QUORATE_STORAGE_FULL`, because
 * existing data is intact and the store is still usable. Anything else is reported as
 * `QUORATE_STORAGE_FAILED`.
 */
export function creationFailed(creation: FailureDetails): QuorateError {
  const failure = storageFailed(creation);
  const { message, details, cause } = failure;
  const remedy = shortageRemedies[String(details["reason"])];
  if (remedy === undefined) return failure;
  const hint = `${remedy} Nothing was changed, and you don't need to restart the node.`;
  return new QuorateError({ code: "QUORATE_STORAGE_FULL", message, hint, details, cause });
}

/** Wraps `error` in `QUORATE_STORAGE_FAILED`, unless it's already a `QuorateError`. */
export function asStorageFailure(error: unknown, context: FailureDetails): QuorateError {
  return isQuorateError(error) ? error : storageFailed({ ...context, cause: error });
}

/**
 * Creates a `QUORATE_LOG_CORRUPT` error, which means that durable log data has been lost. The node
 * must not vote or acknowledge entries based on what's left.
 */
export function logCorrupt(details: CorruptionDetails): QuorateError {
  const message = describeCorruption(details);
  return new QuorateError({ code: "QUORATE_LOG_CORRUPT", message, details });
}

/**
 * Creates a `QUORATE_SNAPSHOT_CORRUPT` error for a snapshot that's damaged or has the wrong size or
 * checksum.
 */
export function snapshotCorrupt(details: CorruptionDetails): QuorateError {
  const message = describeCorruption(details);
  return new QuorateError({ code: "QUORATE_SNAPSHOT_CORRUPT", message, details });
}

/**
 * Creates a `QUORATE_VERSION_MISMATCH/files` error for a file written by an incompatible version of
 * the adapter.
 */
export function formatUnsupported(
  details: Readonly<{ file: string; version: number; supported: number }>,
): QuorateError {
  const message =
    `${details.file} uses format version ${details.version}, but this release supports version ` +
    `${details.supported}.`;
  return new QuorateError({ code: "QUORATE_VERSION_MISMATCH", reason: "files", message, details });
}

/**
 * Creates a `QUORATE_DATA_LOCKED` error for a directory that another process or store has open.
 * `holder` describes the lock's owner, and should be `process <id>` if the process ID is known.
 */
export function dataLocked(details: {
  readonly directory: string;
  readonly holder: string;
}): QuorateError {
  const code = "QUORATE_DATA_LOCKED";
  const { directory, holder } = details;
  // `process` isn't defined in browsers.
  const ownId = (globalThis as { readonly process?: { readonly pid: number } }).process?.pid;
  if (holder !== `process ${ownId}`) {
    const message = `Directory "${directory}" is in use by ${holder}.`;
    return new QuorateError({ code, message, details });
  }
  // The lock is probably held by this very process. However, processes in different containers can
  // have the same ID, so the hint covers both cases.
  const message = `Directory "${directory}" is in use by ${holder}, which is this process's own ID.`;
  const hint =
    "This process probably started the same node twice, for example after a hot reload. Close " +
    "the first node, or store it in `globalThis` and reuse it. If you use containers, give " +
    "each one its own volume.";
  return new QuorateError({ code, message, hint, details });
}

/**
 * Creates the `QUORATE_STORAGE_REJECTED/alreadyInitialised` error that `initialise` throws when the
 * store already holds data that belongs to `identity`.
 */
export function alreadyInitialised(identity: StoreIdentity): QuorateError {
  const { clusterName, nodeId, incarnation } = identity;
  const message = `The store already belongs to node "${nodeId}" in cluster "${clusterName}".`;
  const details = { clusterName, nodeId, incarnation };
  return new QuorateError({
    code: "QUORATE_STORAGE_REJECTED",
    reason: "alreadyInitialised",
    message,
    details,
  });
}

/**
 * Creates a `QUORATE_STORAGE_REJECTED/invalidWrite` error for a write that the store refused
 * without changing anything. `reason` should complete the sentence "The write was rejected: …".
 */
export function writeRejected(reason: string): QuorateError {
  const message = `The write was rejected: ${reason}.`;
  return new QuorateError({ code: "QUORATE_STORAGE_REJECTED", reason: "invalidWrite", message });
}

/** Creates a `QUORATE_TOO_LARGE` error for a single write that's too big for the storage format. */
export function writeTooLarge(details: {
  readonly bytes: number;
  readonly maxBytes: number;
}): QuorateError {
  const { bytes, maxBytes } = details;
  const message = `A write of ${bytes} bytes exceeds the limit of ${maxBytes} bytes.`;
  const hint = "Nothing was changed. Split the write into smaller ones.";
  return new QuorateError({ code: "QUORATE_TOO_LARGE", message, hint, details });
}

/** Creates a `QUORATE_BUSY` error, for when writes arrive faster than the disk can persist them. */
export function queueFull(details: {
  readonly queuedBytes: number;
  readonly maxQueuedBytes: number;
}): QuorateError {
  const message =
    `${details.queuedBytes} bytes are waiting to be written to disk; ` +
    `the limit is ${details.maxQueuedBytes}.`;
  const hint =
    "Nothing was changed. Wait for in-flight writes to finish before sending more, or raise " +
    "`maxQueuedBytes`.";
  return new QuorateError({ code: "QUORATE_BUSY", message, hint, details });
}

/** Creates a `QUORATE_OUT_OF_RANGE` error for an attempt to read data that isn't in the store. */
export function outOfRange(range: string): QuorateError {
  return new QuorateError({ code: "QUORATE_OUT_OF_RANGE", message: `Out of range: ${range}.` });
}

/**
 * Creates a `QUORATE_CLOSED` error for an attempt to use a store, writer or reader after it was
 * closed.
 */
export function storeClosed(path: string): QuorateError {
  const message = `The store "${path}", or this reader or writer, has been closed.`;
  return new QuorateError({ code: "QUORATE_CLOSED", message, outcome: "none" });
}

function describeCorruption({ file, offset, expected, found }: CorruptionDetails): string {
  const place = offset === undefined ? "" : ` at offset ${offset}`;
  return `${file} is corrupted${place}: expected ${expected}, found ${found}.`;
}
