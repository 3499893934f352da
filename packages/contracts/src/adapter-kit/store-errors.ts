// The errors of log storages and snapshot stores, so that every adapter reports the same facts and remedies.

import { codeOf, isQuorateError, messageOf, QuorateError } from "../errors.ts";
import type { StoreIdentity } from "../log-storage.ts";

/** Remedies by system error code. */
const remedies: Readonly<Record<string, string>> = {
  ENOSPC:
    "Free space on the disk that holds the directory, then restart the server. No acknowledged data is lost.",
  EDQUOT: "Raise the disk quota of the server's user or free space, then restart the server.",
  EACCES:
    "Give the user that runs the server read and write permission on the directory and the files in it.",
  EPERM:
    "Give the user that runs the server read and write permission on the directory and the files in it.",
  EROFS: "Mount the file system writable, or choose a directory on another one.",
  ENOTDIR: "Choose another directory: a part of this path is a file.",
  EISDIR: "Remove or rename the directory that has the name of this file.",
  EMFILE: "Raise the limit of open files (ulimit -n), then restart the server.",
  ENFILE: "Raise the system's limit of open files, then restart the server.",
  EIO: "Check the disk: the system could not complete the operation. Replace the disk or the server if it is failing.",
  ERR_ACCESS_DENIED:
    "Node's permission model is switched on (--permission, also in NODE_OPTIONS) and forbids what a store needs, such as flushing " +
    "files: start the server without it.",
};

/** A failed operation: "Could not `action` `path`: `reason`". The reason defaults to the code or message of the cause. */
export type FailureFacts = {
  readonly action: string;
  readonly path: string;
  readonly cause?: unknown;
  readonly reason?: string;
  readonly remedy?: string | undefined;
};

/** The location of damage, and the expected and found data. `offset` counts bytes. */
export type DamageFacts = {
  readonly file: string;
  readonly offset?: number;
  readonly expected: string;
  readonly found: string;
};

/** The store has failed and rejects all calls until it is opened again. */
export function storageFailed(facts: FailureFacts): QuorateError {
  const { action, path, cause, reason = codeOf(cause) ?? messageOf(cause) } = facts;
  const remedy =
    facts.remedy ??
    remedies[reason] ??
    "Repair the disk or the directory according to the cause, then restart the server.";
  const hint = `${remedy} The store rejects all further calls until it is opened again.`;
  // An unknown code, such as that of a database, says too little alone.
  const isUnknownCode = reason === codeOf(cause) && remedies[reason] === undefined;
  const message = `Could not ${action} ${path}: ${reason}${isUnknownCode ? ` (${messageOf(cause)})` : ""}.`;
  return new QuorateError({
    code: "QUORATE_STORAGE_FAILED",
    message,
    hint,
    details: { action, path, reason },
    cause,
  });
}

/** Writing a new file failed. Without space this is only `QUORATE_STORAGE_FULL`, because the existing data is not affected. */
export function creationFailed(facts: FailureFacts): QuorateError {
  const failure = storageFailed(facts);
  const { message, details, cause } = failure;
  if (details["reason"] !== "ENOSPC" && details["reason"] !== "EDQUOT") return failure;
  const hint =
    "Free space on the disk that holds the directory, or raise its quota. Nothing was changed. A restart is not necessary.";
  return new QuorateError({ code: "QUORATE_STORAGE_FULL", message, hint, details, cause });
}

/** Returns errors with a `QUORATE_…` code unchanged, and wraps other errors in `QUORATE_STORAGE_FAILED`. */
export function asStorageFailure(error: unknown, context: FailureFacts): QuorateError {
  return isQuorateError(error) ? error : storageFailed({ ...context, cause: error });
}

/** Durable data of the log was lost, so the server must not vote or acknowledge with the remaining data. */
export function logCorrupt(details: DamageFacts): QuorateError {
  return new QuorateError({
    code: "QUORATE_LOG_CORRUPT",
    message: describeDamage(details),
    details,
  });
}

/** A snapshot is damaged, or does not match the expected size and checksum. */
export function snapshotCorrupt(details: DamageFacts): QuorateError {
  return new QuorateError({
    code: "QUORATE_SNAPSHOT_CORRUPT",
    message: describeDamage(details),
    details,
  });
}

/** Another version of the adapter wrote the file. */
export function formatUnsupported(
  details: Readonly<{ file: string; version: number; supported: number }>,
): QuorateError {
  const message = `${details.file} has format version ${details.version}; this program supports version ${details.supported}.`;
  return new QuorateError({ code: "QUORATE_FORMAT_UNSUPPORTED", message, details });
}

/** Another process or store has the directory open. `holder` describes it as far as known. */
export function dataLocked(details: {
  readonly directory: string;
  readonly holder: string;
}): QuorateError {
  const code = "QUORATE_DATA_LOCKED";
  const { directory, holder } = details;
  // Browsers have no process.
  const ownId = (globalThis as { readonly process?: { readonly pid: number } }).process?.pid;
  if (holder !== `process ${ownId}`) {
    const message = `The directory ${directory} is in use by ${holder}.`;
    return new QuorateError({ code, message, details });
  }
  // The first process of each container has the same id, so this is likely but not certain.
  const message = `The directory ${directory} is in use by ${holder}, the id of this process.`;
  const hint =
    "This process has probably started a node twice, as after a hot reload: close the first one, " +
    "or keep it in globalThis and reuse it. In containers, give each one its own volume.";
  return new QuorateError({ code, message, hint, details });
}

/** `initialise` was called on a store with this identity. */
export function alreadyInitialised({
  clusterName,
  nodeId,
  incarnation,
}: StoreIdentity): QuorateError {
  const message = `The store belongs to server ${nodeId} of cluster ${clusterName}.`;
  const details = { clusterName, nodeId, incarnation };
  return new QuorateError({ code: "QUORATE_ALREADY_INITIALISED", message, details });
}

/** A write is invalid and had no effect. */
export function writeRefused(reason: string): QuorateError {
  return new QuorateError({
    code: "QUORATE_WRITE_REFUSED",
    message: `The write does not match the log: ${reason}.`,
  });
}

/** One write exceeds a limit of the format. */
export function writeTooLarge(details: {
  readonly bytes: number;
  readonly maxBytes: number;
}): QuorateError {
  const message = `A write of ${details.bytes} bytes exceeds the limit of ${details.maxBytes} bytes.`;
  const hint = "Nothing was changed. Split the write.";
  return new QuorateError({ code: "QUORATE_TOO_LARGE", message, hint, details });
}

/** Writes arrive faster than the disk stores them. */
export function queueFull(details: {
  readonly queuedBytes: number;
  readonly maxQueuedBytes: number;
}): QuorateError {
  const message = `${details.queuedBytes} bytes are waiting to be written to disk; the limit is ${details.maxQueuedBytes}.`;
  const hint =
    "Nothing was changed. Wait for writes in flight before sending more, or raise maxQueuedBytes.";
  return new QuorateError({ code: "QUORATE_BUSY", message, hint, details });
}

/** A read requests data that the store does not have. */
export function outOfRange(range: string): QuorateError {
  return new QuorateError({ code: "QUORATE_OUT_OF_RANGE", message: `Out of range: ${range}.` });
}

/** A store, writer or reader was used after its end. */
export function storeClosed(path: string): QuorateError {
  const message = `The store on ${path}, or this part of it, has been closed.`;
  return new QuorateError({ code: "QUORATE_CLOSED", message });
}

function describeDamage({ file, offset, expected, found }: DamageFacts): string {
  return `${file} is damaged${offset === undefined ? "" : ` at offset ${offset}`}: expected ${expected}, found ${found}.`;
}
