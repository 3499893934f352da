// Errors that are shared by several parts of a node, and helpers for cleaning up after a failure.
// If an error doesn't specify a hint, it gets the default for its code from the catalogue in
// `@quorate/contracts`.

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

/** Returns the error for a call that arrives during a leadership transfer. */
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
 * Returns the error for a forwarded request whose term isn't the last one in which this process was
 * leader. The request could be a duplicate of one that ran before a restart, so we have to report
 * an unknown outcome rather than a definite rejection.
 */
export function mayHaveRun(id: NodeId, term: number): QuorateError {
  return outcomeUnknown(`${id} no longer knows the requests of term ${term}`);
}

export function busy(what: string): QuorateError {
  return new QuorateError({ code: "QUORATE_BUSY", message: `too many ${what} are waiting` });
}

/**
 * Returns the error for an oversized command or call. Pass the node's `commandLimitCause` as
 * `limitCause`.
 */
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

/** Returns the error for a stale read when the node's state is older than `maxAgeMs` allows. */
export function tooOld(id: NodeId, details: { ageMs: number; maxAgeMs: number }): QuorateError {
  const { ageMs, maxAgeMs } = details;
  const age = Number.isFinite(ageMs) ? `${Math.round(ageMs)} ms` : "an unknown time";
  const message = `${id} may have missed commits for ${age}, the limit is ${maxAgeMs} ms`;
  return new QuorateError({ code: "QUORATE_STALE_TOO_OLD", message, details });
}

/**
 * Returns the error for a call to a node that has been closed, or that failed with `cause`. You can
 * pass the abort reason from the node's `signal` as `cause`; after a normal `close()` it isn't a
 * `QuorateError`.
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

/**
 * Describes a leader (`leaderId`) that's missing entries which this node has committed, up to
 * `commitIndex`.
 */
export type LostWrites = { readonly leaderId: NodeId; readonly commitIndex: number };

export function writesLost(details: LostWrites): QuorateError {
  const message =
    `acknowledged writes are lost: this node has committed the log up to index ` +
    `${details.commitIndex}, but the leader ${details.leaderId} has other entries there`;
  return new QuorateError({ code: "QUORATE_WRITES_LOST", message, details });
}

/**
 * Returns the error for a log that's missing entries which this node previously acknowledged. The
 * node has to stop, because with a shorter log it could vote for a candidate that's missing
 * committed entries.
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

/** Describes how `peer` detected that the store on `nodeId` is an outdated copy. */
export type OlderCopy = {
  readonly nodeId: NodeId;
  readonly peer: NodeId;
  /** True if the outdated copy may have voted or acknowledged entries before it was detected. */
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

/**
 * Returns the error for a copied data directory whose original node is still running at
 * `originalAt`.
 */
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

/**
 * Converts any thrown value to a `QuorateError`. If it doesn't have a code or hint, those of the
 * `fallback` code are used.
 */
export function failureOf(error: unknown, fallback: string): QuorateError {
  if (error instanceof QuorateError) return error;
  // Errors from a duplicate install of `@quorate/contracts` fail the `instanceof` check but still
  // have a code and a hint. Invariant violations from the core only have a code.
  const hasHint = isQuorateError(error) && typeof error.hint === "string";
  const hint = hasHint ? error.hint : (errorCatalogue[fallback]?.hint ?? "");
  return new QuorateError({
    code: codeOf(error) ?? fallback,
    reason: reasonOf(error),
    message: messageOf(error),
    hint,
    // A third-party error could have a code that looks like one of ours, so don't infer the outcome
    // from the code.
    outcome: isQuorateError(error) && error.outcome === "none" ? "none" : "unknown",
    cause: error,
  });
}

export function failedEvent(failure: QuorateError): NodeFailed {
  const { code, message: detail, hint, details } = failure;
  return { type: "failed", code, detail, hint, details, stack: rootCauseOf(failure).stack };
}

type Closable = { close(): Promise<void> } | undefined;

/** Closes the resources concurrently and resolves with any errors they threw. Never rejects. */
export async function closeAll(resources: readonly Closable[]): Promise<readonly unknown[]> {
  const closings = await Promise.allSettled(resources.map(async (resource) => resource?.close()));
  return closings.flatMap((closing) => (closing.status === "rejected" ? [closing.reason] : []));
}

/**
 * Closes the resources after a failure, then resolves with `error` so that the caller can rethrow
 * it. Any cleanup errors are attached as its `suppressed` property, so that they don't mask the
 * original failure.
 */
export async function closeAfter(error: unknown, resources: readonly Closable[]): Promise<unknown> {
  const suppressed = await closeAll(resources);
  const isExtensible = error instanceof Error && Object.isExtensible(error);
  return suppressed.length > 0 && isExtensible ? Object.assign(error, { suppressed }) : error;
}

/** Returns the error for a read that timed out. `minIndex` is 0 if the caller didn't set it. */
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
