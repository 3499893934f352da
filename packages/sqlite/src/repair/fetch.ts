// One round of a repair: asks the peers in turn for some corrupted pages, and writes their copies.

import type { DatabaseNode } from "../calls/leader-link.ts";
import type { SqlEngine } from "../engine/sql-engine.ts";
import { askForPages } from "./page-request.ts";

/**
 * - `repaired`: at least one of the pages is intact now.
 * - `obstructed`: a peer or the leader did not respond, or a checkpoint was in the way.
 * - `fruitless`: all peers have responded, and all pages are still corrupted.
 */
export type Fetched = "repaired" | "obstructed" | "fruitless";

type Parts = { readonly node: DatabaseNode; readonly engine: SqlEngine };

const CATCH_UP_MS = 5000;

export async function fetchPages(parts: Parts, pageNumbers: readonly number[]): Promise<Fetched> {
  const { corruption } = parts.engine;
  let wanted = pageNumbers;
  let isObstructed = false;
  const dropIntact = (): void => {
    // A received snapshot has replaced all pages.
    if (parts.engine.corruption !== corruption) wanted = [];
    for (const pageNumber of wanted) corruption.check(pageNumber);
    wanted = wanted.filter((pageNumber) => corruption.pages.has(pageNumber));
  };
  dropIntact();
  for (const peer of peersOf(parts.node)) {
    if (wanted.length === 0) break;
    const result = await fetchFrom(parts, peer, wanted);
    if (result !== "done") isObstructed = true;
    dropIntact();
    // The copies of the next peer could be older than those that wait for their differences.
    if (result === "behind") break;
  }
  if (wanted.length < pageNumbers.length) return "repaired";
  return isObstructed ? "obstructed" : "fruitless";
}

/** Returns the other nodes. The leader is first, because no node has a later version. */
export function peersOf(node: DatabaseNode): string[] {
  const { configuration, leaderId } = node.raft.currentStatus();
  const others = [...configuration.voters, ...configuration.learners].filter(
    (id) => id !== node.id,
  );
  return others.toSorted((one, other) => Number(other === leaderId) - Number(one === leaderId));
}

/** `behind`: this node has written copies, but may not have reached their version yet. */
async function fetchFrom(
  { node, engine }: Parts,
  peer: string,
  pageNumbers: readonly number[],
): Promise<"done" | "obstructed" | "behind"> {
  const { corruption } = engine;
  corruption.requested = pageNumbers;
  const copies = await askForPages(node, peer, pageNumbers);
  corruption.requested = [];
  if (engine.corruption !== corruption) return "done";
  const blocked = copies?.filter((copy) => !corruption.overwrite(copy));
  engine.wake();
  if (copies === undefined || blocked?.length !== 0) return "obstructed";
  if (!copies.some(({ pageNumber }) => corruption.pages.has(pageNumber))) return "done";
  try {
    // Each copy was committed before this call. So afterwards, this node has passed its version.
    await node.catchUp({ timeoutMs: CATCH_UP_MS });
    return "done";
  } catch {
    return "behind";
  }
}
