// The errors that several parts of a node report, and the clean-up after a failure. An error
// without a hint gets the hint of its code from the catalogue in `@quorate/contracts`.

import {
  codeOf,
  errorCatalogue,
  isQuorateError,
  messageOf,
  type Outcome,
  QuorateError,
  reasonOf,
  rootCauseOf,
} from "@quorate/contracts";
import { copyError } from "@quorate/contracts/internal";
import type { NodeId, RaftStatus } from "@quorate/core";
import type { NodeFailed, NodeStatus } from "./api.ts";

/** Returns `QUORATE_NOT_LEADER`, or `QUORATE_NO_LEADER` if the leader is unknown. */
export function notLeader(
  status: RaftStatus & Partial<Pick<NodeStatus, "conditions">>,
): QuorateError {
  const { id, leaderId, term, conditions } = status;
  const cause = conditions?.find(({ rejectsWrites }) => rejectsWrites);
  if (cause !== undefined) {
    const { detail: message, hint } = cause;
    return new QuorateError({ code: "QUORATE_NO_LEADER", message, hint, details: { term } });
  }
  if (leaderId === undefined) {
    const message = `${id} knows no leader in term ${term}`;
    return new QuorateError({ code: "QUORATE_NO_LEADER", message, details: { term } });
  }
  const message = `${id} is not the leader of term ${term}; ${leaderId} is`;
  const hint = `send the request to ${leaderId}`;
  return new QuorateError({
    code: "QUORATE_NOT_LEADER",
    message,
    hint,
    details: { leaderId, term },
  });
}

/** Returns the error for a call that arrives while the leader transfers its leadership. */
export function transferring({ id, transferringTo }: RaftStatus): QuorateError {
  const message = `${id} is handing its leadership to ${transferringTo ?? "another node"}`;
  const hint = "retry with backoff: the next leader takes over within an election timeout";
  return new QuorateError({
    code: "QUORATE_NO_LEADER",
    message,
    hint,
    details: { transferringTo },
  });
}

/** Returns the error for a call that may or may not take effect. */
export function outcomeUnknown(
  message: string,
  details: Readonly<Record<string, unknown>> = {},
): QuorateError {
  return new QuorateError({
    code: "QUORATE_PROPOSAL_TIMEOUT",
    message: `${message}; the outcome is unknown`,
    details,
  });
}

/**
 * Returns the error for a forwarded request of a term that this process has not led last. It may be
 * a duplicate of a request that has run before a restart, so it must not be rejected.
 */
export function mayHaveRun(id: NodeId, term: number): QuorateError {
  return outcomeUnknown(`${id} no longer knows the requests of term ${term}`);
}

export function busy(what: string): QuorateError {
  return new QuorateError({ code: "QUORATE_BUSY", message: `too many ${what} are waiting` });
}

/** `limitCause` is the node's `commandLimitCause`. */
export function commandTooLarge(
  what: "command" | "call",
  details: { readonly sizeBytes: number; readonly limitBytes: number },
  limitCause: string | undefined,
): QuorateError {
  const excess = `the ${what} has ${details.sizeBytes} bytes, the limit is ${details.limitBytes}`;
  const content = what === "call" ? "input" : "command";
  const setting = limitCause === undefined ? "maxCommandBytes" : "maxMessageBytes of the transport";
  return new QuorateError({
    code: "QUORATE_TOO_LARGE",
    message: limitCause === undefined ? excess : `${excess}, because ${limitCause}`,
    hint: `split the ${content}, or raise ${setting} on every node`,
    details,
  });
}

export function storageFull(nodeId: NodeId): QuorateError {
  return new QuorateError({
    code: "QUORATE_STORAGE_FULL",
    message:
      `the disk of ${nodeId} has hardly any space left, or no file descriptor is free, ` +
      "so it takes no new commands",
    hint:
      "free space on that disk, or close unused connections and files. " +
      "The node continues by itself. Until then it serves reads, " +
      "and hands its leadership to a node that may have more space",
  });
}

export function storageLost(file: string): QuorateError {
  const message = `${file} was deleted, moved or replaced, so this node acknowledges nothing`;
  return new QuorateError({ code: "QUORATE_STORAGE_LOST", message, details: { file } });
}

/** Returns the error for a state that is older than a stale read allows. */
export function tooOld(id: NodeId, details: { ageMs: number; maxAgeMs: number }): QuorateError {
  const { ageMs, maxAgeMs } = details;
  const age = Number.isFinite(ageMs) ? `${Math.round(ageMs)} ms` : "an unknown time";
  const message = `${id} may have missed commits for ${age}, the limit is ${maxAgeMs} ms`;
  return new QuorateError({ code: "QUORATE_STALE_TOO_OLD", message, details });
}

/**
 * Returns the error for calls to a node that was closed, or that has failed because of `cause`.
 * `cause` may be the reason of the node's `signal`, which is no `QuorateError` after `close()`.
 */
export function stopped(nodeId: NodeId, outcome: Outcome, cause?: unknown): QuorateError {
  if (!isQuorateError(cause)) {
    const hint = "make the call before close(), or on a node that is running";
    const message = `${nodeId} was closed`;
    return new QuorateError({ code: "QUORATE_CLOSED", message, hint, retryable: true, outcome });
  }
  const message = `${nodeId} has stopped: ${cause.message}`;
  return copyError(cause, { message, outcome, cause });
}

/** The leader `leaderId` lacks entries that this node has committed up to `commitIndex`. */
export type LostWrites = { readonly leaderId: NodeId; readonly commitIndex: number };

export function writesLost(details: LostWrites): QuorateError {
  const message =
    `acknowledged writes are lost: this node has committed the log up to index ` +
    `${details.commitIndex}, but the leader ${details.leaderId} has other entries there`;
  return new QuorateError({ code: "QUORATE_WRITES_LOST", message, details });
}

/**
 * Returns the error for a log that lacks entries which this node had acknowledged. The node must
 * stop: with its shorter log, it could vote for a leader that lacks committed entries.
 */
export function lostEntries(leaderId: NodeId, { id, lastIndex }: RaftStatus): QuorateError {
  return new QuorateError({
    code: "QUORATE_LOG_CORRUPT",
    message:
      `the log of ${id} ends at index ${lastIndex}, ` +
      `but ${leaderId} knows of later entries that it had made durable`,
    hint:
      "its storage lost acknowledged entries: check the disk, move the data directory aside, " +
      "and start again. The other nodes bring it up to date",
    details: { lastIndex },
  });
}

/** The peer `peer` has recognised the store of `nodeId` as an older copy. */
export type OlderCopy = {
  readonly nodeId: NodeId;
  readonly peer: NodeId;
  /** True if the copy may have voted or acknowledged entries before it was recognised. */
  readonly writesMayBeLost: boolean;
};

export function storeOutdated(details: OlderCopy): QuorateError {
  const { nodeId, peer, writesMayBeLost } = details;
  const fact =
    `the store of ${nodeId} is an older copy of itself: ` +
    `${peer} has stored a later state of it`;
  const loss =
    `. ${nodeId} has exchanged votes or entries with other nodes: if it did so as a copy, ` +
    "acknowledged writes may be lost";
  const message = writesMayBeLost ? fact + loss : fact;
  return new QuorateError({ code: "QUORATE_STORE_OUTDATED", message, details });
}

/** Returns the error for a store whose original was found running at the address `originalAt`. */
export function copyOfMember(originalAt: string): QuorateError {
  return new QuorateError({
    code: "QUORATE_DUPLICATE_ID",
    message: `this data directory is a copy of the node that was found running at ${originalAt}`,
    hint:
      "leave that node as it is. Move this directory aside, and start again: a new node " +
      "receives all data from the others. With named members, give it an id of its own",
    details: { originalAt },
  });
}

/** Converts a thrown value to a `QuorateError`. A missing code or hint comes from `fallback`. */
export function failureOf(error: unknown, fallback: string): QuorateError {
  if (error instanceof QuorateError) return error;
  // An error from a second installed copy of `@quorate/contracts` has a code and a hint. An
  // invariant violation of the core has only a code.
  const hasHint = isQuorateError(error) && typeof error.hint === "string";
  const hint = hasHint ? error.hint : (errorCatalogue[fallback]?.hint ?? "");
  return new QuorateError({
    code: codeOf(error) ?? fallback,
    reason: reasonOf(error),
    message: messageOf(error),
    hint,
    // A familiar code proves nothing about an error that is not ours.
    outcome: isQuorateError(error) && error.outcome === "none" ? "none" : "unknown",
    cause: error,
  });
}

export function failedEvent(failure: QuorateError): NodeFailed {
  const { code, message: detail, hint, details } = failure;
  return { type: "failed", code, detail, hint, details, stack: rootCauseOf(failure).stack };
}

type Closable = { close(): Promise<void> } | undefined;

/** Closes the resources concurrently, and resolves with their errors. Never rejects. */
export async function closeAll(resources: readonly Closable[]): Promise<readonly unknown[]> {
  const closings = await Promise.allSettled(resources.map(async (resource) => resource?.close()));
  return closings.flatMap((closing) => (closing.status === "rejected" ? [closing.reason] : []));
}

/**
 * Closes the resources after a failure, and resolves with `error` for the caller to throw. Errors
 * of the clean-up are added as its property `suppressed`, so that they do not hide the cause.
 */
export async function closeAfter(error: unknown, resources: readonly Closable[]): Promise<unknown> {
  const suppressed = await closeAll(resources);
  const isExtensible = error instanceof Error && Object.isExtensible(error);
  return suppressed.length > 0 && isExtensible ? Object.assign(error, { suppressed }) : error;
}

/** Returns the error of a read at its deadline. `minIndex` is 0 unless its caller has set it. */
export function readTimeout(
  id: string,
  { timeoutMs, minIndex, lastApplied }: Record<"timeoutMs" | "minIndex" | "lastApplied", number>,
): QuorateError {
  if (minIndex <= lastApplied) {
    const message = `the read was not confirmed and applied within ${timeoutMs} ms`;
    return new QuorateError({ code: "QUORATE_READ_TIMEOUT", message });
  }
  const message =
    `${id} has applied up to index ${lastApplied}; ` +
    `index ${minIndex} was not reached within ${timeoutMs} ms`;
  return new QuorateError({
    code: "QUORATE_MEMBER_BEHIND",
    reason: "minIndex",
    message,
    details: { minIndex, lastApplied },
  });
}
