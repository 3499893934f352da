// Before creating the database, a node asks each of its peers whether it's running `openDatabase`
// and whether it has the `from` option set. This file implements that request.

import type { QuorateError } from "@quorate/contracts";
import { callTypes } from "../call-types.ts";
import type { DatabaseNode } from "../calls/leader-link.ts";

/**
 * A peer's answer:
 *
 * - `empty`: the peer doesn't have the `from` option set.
 * - `file`: the peer has `from` set, or knows that a database existed before.
 * - `noDatabase`: the peer only has `state` tables, and a database write would stop it.
 * - `silent`: the peer didn't respond.
 */
export type Origin = "empty" | "file" | "noDatabase" | "silent";

const TIMEOUT_MS = 1000;

/**
 * Controls when an empty database may be created. Used by @quorate/better-sqlite3, which starts its
 * node before the application needs a database.
 */
export type CreationRules = {
  /**
   * The error to report if a database existed before. When this is set, the cluster never creates
   * an empty one.
   */
  readonly loss?: QuorateError | undefined;
  /**
   * Returns true if it's OK to create an empty database. Polled while the cluster doesn't have a
   * database and no node has a file to import.
   */
  readonly mayBeginEmpty: () => boolean;
};

/** Encodes this node's response to an origin request. */
export function encodeOrigin(from: string | undefined, rules?: CreationRules): Uint8Array {
  return Uint8Array.of(from === undefined && rules?.loss === undefined ? 0 : 1);
}

export async function originOf(node: DatabaseNode, nodeId: string): Promise<Origin> {
  const request = Uint8Array.of(callTypes.databaseOrigin);
  const asked = node.raft.peerCalls.call(nodeId, request, { timeoutMs: TIMEOUT_MS });
  const response = await asked.catch(() => undefined);
  if (response === undefined) return "silent";
  if (response.length === 0) return "noDatabase";
  return response[0] === 0 ? "empty" : "file";
}
