// Defines the RPCs that the nodes of a replicated state send to each other through the Raft layer.

import type { schema } from "@quorate/contracts/adapter-kit";
import type { NodeId } from "@quorate/core";
import type { CallOptions } from "@quorate/raft";
import { decodeJson, encodeJson } from "@quorate/raft/internal";

/**
 * The first byte of a call identifies its type. Values from 0x40 up are reserved for the database
 * engine and Raft.
 */
export const callTypes = {
  forwarded: 0x01,
  leaderReport: 0x02,
  migrationSteps: 0x03,
  keepAlive: 0x04,
  hangNotice: 0x05,
  stateHash: 0x06,
  forwardedForClients: 0x07,
  memberReport: 0x08,
  forwardedWithKeys: 0x09,
} as const;

/**
 * Sends calls to other nodes. If no response arrives in time, a call rejects with an unknown
 * outcome.
 */
export type PeerCalls = {
  call(to: NodeId, data: Uint8Array, options: CallOptions): Promise<Uint8Array>;
};

/** Handlers keyed by call type. Each one receives the whole call, including the type byte. */
export type CallHandlers = {
  readonly [type: number]: (data: Uint8Array) => Uint8Array | void | Promise<Uint8Array>;
};

type JsonRequest = {
  readonly to: NodeId;
  readonly type: number;
  readonly about?: unknown;
  readonly expected: schema.Schema;
  readonly timeoutMs: number;
};

/**
 * Sends a peer a request made up of a type byte and `about` encoded as JSON. Resolves with the
 * decoded response, or with undefined if the peer doesn't respond in time or the response doesn't
 * match the schema.
 */
export async function ask<Result>(
  peers: PeerCalls,
  { to, type, about, expected, timeoutMs }: JsonRequest,
): Promise<Result | undefined> {
  const request = jsonCall(type, about);
  const response = await peers.call(to, request, { timeoutMs }).catch(() => undefined);
  // The cast is safe because `decodeJson` validates the value against the schema.
  return response && (decodeJson(response, expected) as Result | undefined);
}

/** Encodes a call as a type byte followed by `about` as JSON. */
export function jsonCall(type: number, about: unknown): Uint8Array {
  return Uint8Array.from([type, ...(about === undefined ? [] : encodeJson(about))]);
}

/**
 * Decodes the `about` payload of a `jsonCall`. Returns undefined if the payload doesn't match the
 * schema.
 */
export function aboutOf(call: Uint8Array, expected: schema.Schema): unknown {
  return decodeJson(call.subarray(1), expected);
}
