// The hello and the welcome between nodes, and the reasons for which a connection is refused or
// closed.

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

/** The upper bound of the option `maxMessageBytes`. */
export const LARGEST_MESSAGE_BYTES: number = 64 * 1024 * 1024;

/** The dialler's first frame. */
export type Hello = TransportIdentity & {
  /**
   * The node id that the dialler expects at this address. Without it, the dialler only asks for the
   * node's id, and the connection ends after the welcome.
   */
  readonly expects?: string | undefined;
  readonly lane: Lane;
  /** The protocol versions that the dialler supports. */
  readonly versions: readonly number[];
  readonly codec: { readonly name: string; readonly version: number };
  /**
   * This field and `keepAliveMs` are the dialler's settings. They apply to this connection, so
   * nodes may have different settings.
   */
  readonly maxMessageBytes?: number;
  readonly keepAliveMs?: number;
};

/** The response that accepts a hello. `version` is one of the hello's `versions`. */
export type Welcome = TransportIdentity & {
  readonly version: number;
  /** See `Context.instance`. Only in the response to a hello without `expects`. */
  readonly instance?: string | undefined;
};

/**
 * The cause of a closed connection. `detail` names the peer and the address. It contains nothing
 * that changes with each attempt, so that a repeated failure is reported only once.
 */
export type Failure = Omit<PeerFailure, "peer">;

/** The error codes of this transport. */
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
 * A wrong node id is no rejection: the peer may be down, and another node may have its address.
 */
const rejectionCodes: readonly string[] = [codes.clusterMismatch, codes.versionMismatch, codes.tls];

/** Sets `isRejection` if the settings of the two nodes cause the failure. */
export function markRejection(failure: Failure): Failure {
  return rejectionCodes.includes(failure.code) ? { ...failure, isRejection: true } : failure;
}

const { count, listOf, object, oneOf, optional, string, wholeNumber } = schema;
const identity = { clusterName: string, nodeId: string, incarnation: string };

/** @throws QuorateError `QUORATE_DECODE_FAILED` naming the field that is wrong. */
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

/** @throws QuorateError `QUORATE_DECODE_FAILED` naming the field that is wrong. */
export function readWelcome(payload: Uint8Array): Welcome {
  return readHandshake<Welcome>("welcome", payload, {
    ...identity,
    version: count,
    instance: optional(string),
  });
}

/** Describes an error that was thrown while a frame was read or written. */
export function failureOf(error: unknown): Failure {
  return {
    code: codeOf(error) ?? codes.garbage,
    reason: reasonOf(error),
    detail: printable(messageOf(error)),
  };
}
