// The calls that the nodes of a replicated state send to each other. Raft carries them.

import type { schema } from "@quorate/contracts/adapter-kit";
import type { NodeId } from "@quorate/core";
import type { CallOptions } from "@quorate/raft";
import { decodeJson, encodeJson } from "@quorate/raft/internal";

/** The first byte of a call. The types from 0x40 on belong to the second engine and to Raft. */
export const callTypes = {
  forwarded: 0x01,
  leaderReport: 0x02,
  migrationSteps: 0x03,
  keepAlive: 0x04,
  hangNotice: 0x05,
  stateHash: 0x06,
} as const;

/** Sends a call to another node. Rejects with an unknown outcome if no response arrives in time. */
export type PeerCalls = {
  call(to: NodeId, data: Uint8Array, options: CallOptions): Promise<Uint8Array>;
};

/** The handler of each type receives the whole call, including the type. */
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
 * Sends a request to a node: its type, and `about` as JSON. Resolves with the response, or with
 * undefined if no JSON that matches the schema arrives in time.
 */
export async function ask<Result>(
  peers: PeerCalls,
  { to, type, about, expected, timeoutMs }: JsonRequest,
): Promise<Result | undefined> {
  const request = jsonCall(type, about);
  const response = await peers.call(to, request, { timeoutMs }).catch(() => undefined);
  // `decodeJson` validates the value.
  return response && (decodeJson(response, expected) as Result | undefined);
}

/** Returns the bytes of a call: its type, and `about` as JSON. */
export function jsonCall(type: number, about: unknown): Uint8Array {
  return Uint8Array.from([type, ...(about === undefined ? [] : encodeJson(about))]);
}

/** Reads `about` of a `jsonCall`. Returns undefined unless it matches the schema. */
export function aboutOf(call: Uint8Array, expected: schema.Schema): unknown {
  return decodeJson(call.subarray(1), expected);
}
