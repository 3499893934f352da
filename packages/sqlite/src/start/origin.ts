// The request that a node asks the others before it creates the database: do they run
// `openDatabase`, and do they have the option `from`?

import type { QuorateError } from "@quorate/contracts";
import { callTypes } from "../call-types.ts";
import type { DatabaseNode } from "../calls/leader-link.ts";

/**
 * - `empty`: the node has no option `from`.
 * - `file`: the node has the option `from`, or knows that a database has existed.
 * - `noDatabase`: the node runs only tables. A write to the database would stop it.
 * - `silent`: the node has not responded.
 */
export type Origin = "empty" | "file" | "noDatabase" | "silent";

const TIMEOUT_MS = 1000;

/** For @quorate/better-sqlite3, whose node starts before the program needs a database. */
export type CreationRules = {
  /** Present if the database has existed before. The cluster then never begins an empty one. */
  readonly loss?: QuorateError | undefined;
  /** Asked repeatedly while the cluster has no database, and no node has a file to import. */
  readonly mayBeginEmpty: () => boolean;
};

/** Returns this node's response. */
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
