// Defines the hello and welcome messages that nodes exchange, and the reasons a connection can be
// rejected or closed.

import { readHandshake } from "@quorate/connection";
import {
  codeOf,
  type Lane,
  messageOf,
  type PeerFailure,
  reasonOf,
  type TransportIdentity,
} from "@quorate/contracts";
import { lanes, printable, schema } from "@quorate/contracts/adapter-kit";

/** The highest allowed value for the `maxMessageBytes` option. */
export const LARGEST_MESSAGE_BYTES: number = 64 * 1024 * 1024;

/** The first frame on a connection, sent by the dialling node. */
export type Hello = TransportIdentity & {
  /**
   * The ID of the node that the dialler expects to find at this address. If it's omitted, the
   * dialler only wants to learn the node's ID, so the connection is closed after the welcome.
   */
  readonly expects?: string | undefined;
  readonly lane: Lane;
  /** The protocol versions that the dialler supports. */
  readonly versions: readonly number[];
  readonly codec: { readonly name: string; readonly version: number };
  /**
   * The dialler's `maxMessageBytes` and `keepAliveMs` settings govern the connection, so nodes
   * don't all have to be configured with the same values.
   */
  readonly maxMessageBytes?: number;
  readonly keepAliveMs?: number;
};

/**
 * The reply to an accepted hello. `version` is chosen from the `versions` that the hello offered.
 */
export type Welcome = TransportIdentity & {
  readonly version: number;
  /** See `Context.instance`. Only sent in reply to a discovery hello (one without `expects`). */
  readonly instance?: string | undefined;
};

/**
 * Describes why a connection closed. `detail` identifies the peer and its address. It's also used
 * to deduplicate repeated failures, so it mustn't include anything that varies between attempts.
 */
export type Failure = Omit<PeerFailure, "peer">;

export const codes = {
  unreachable: "QUORATE_PEER_UNREACHABLE",
  clusterMismatch: "QUORATE_CLUSTER_MISMATCH",
  nodeMismatch: "QUORATE_NODE_MISMATCH",
  versionMismatch: "QUORATE_VERSION_MISMATCH",
  duplicateId: "QUORATE_DUPLICATE_ID",
  garbage: "QUORATE_DECODE_FAILED",
  tls: "QUORATE_TLS_FAILED",
  lookupFailed: "QUORATE_LOOKUP_FAILED",
} as const;

/**
 * A node ID mismatch doesn't count as a rejection, because the peer may simply be down while
 * another node has taken over its address.
 */
const rejectionCodes: readonly string[] = [codes.clusterMismatch, codes.versionMismatch, codes.tls];

/** Sets `isRejection` on failures caused by the two nodes having incompatible settings. */
export function markRejection(failure: Failure): Failure {
  return rejectionCodes.includes(failure.code) ? { ...failure, isRejection: true } : failure;
}

const { count, listOf, object, oneOf, optional, string, wholeNumber } = schema;
const identity = { clusterName: string, nodeId: string, incarnation: string };

/**
 * @throws QuorateError `QUORATE_DECODE_FAILED` if a field is missing or invalid. The error says
 *   which one.
 */
export function readHello(payload: Uint8Array): Hello {
  return readHandshake<Hello>("hello", payload, {
    lane: oneOf(...lanes),
    ...identity,
    expects: optional(string),
    versions: listOf(count),
    codec: object({ name: string, version: count }),
    maxMessageBytes: optional(wholeNumber({ from: 1, to: LARGEST_MESSAGE_BYTES })),
    keepAliveMs: optional(wholeNumber({ from: 1 })),
  });
}

/**
 * @throws QuorateError `QUORATE_DECODE_FAILED` if a field is missing or invalid. The error says
 *   which one.
 */
export function readWelcome(payload: Uint8Array): Welcome {
  return readHandshake<Welcome>("welcome", payload, {
    ...identity,
    version: count,
    instance: optional(string),
  });
}

/** Converts an error thrown while reading or writing a frame into a `Failure`. */
export function failureOf(error: unknown): Failure {
  return {
    code: codeOf(error) ?? codes.garbage,
    reason: reasonOf(error),
    detail: printable(messageOf(error)),
  };
}
