// Runs one round of repair, which asks each peer in turn for a batch of corrupted pages and writes
// the copies it returns.

import type { DatabaseNode } from "../calls/leader-link.ts";
import type { SqlEngine } from "../engine/sql-engine.ts";
import { askForPages } from "./page-request.ts";

/**
 * - `repaired`: at least one of the pages is now intact.
 * - `obstructed`: a peer or the leader didn't respond, or a checkpoint prevented the repair.
 * - `fruitless`: every peer responded, but all of the pages are still corrupted.
 */
export type Fetched = "repaired" | "obstructed" | "fruitless";

type Parts = { readonly node: DatabaseNode; readonly engine: SqlEngine };

const CATCH_UP_MS = 5000;

export async function fetchPages(parts: Parts, pageNumbers: readonly number[]): Promise<Fetched> {
  const { corruption } = parts.engine;
  let wanted = pageNumbers;
  let isObstructed = false;
  const dropIntact = (): void => {
    // If a snapshot was installed in the meantime, it replaced every page and there's nothing left
    // to repair.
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
    // Don't ask the next peer yet. Its copies could be older than the ones we just wrote, which
    // only become valid once this node catches up.
    if (result === "behind") break;
  }
  if (wanted.length < pageNumbers.length) return "repaired";
  return isObstructed ? "obstructed" : "fruitless";
}

/**
 * Returns the IDs of the other nodes. The leader comes first because it always has the newest
 * version.
 */
export function peersOf(node: DatabaseNode): string[] {
  const { configuration, leaderId } = node.raft.currentStatus();
  const others = [...configuration.voters, ...configuration.learners].filter(
    (id) => id !== node.id,
  );
  return others.toSorted((one, other) => Number(other === leaderId) - Number(one === leaderId));
}

/**
 * Fetches pages from one peer. A result of `behind` means that the copies were written, but this
 * node may not have caught up to their version yet.
 */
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
    // The peer's copies were committed before this call, so catching up guarantees that this node
    // has reached their version.
    await node.catchUp({ timeoutMs: CATCH_UP_MS });
    return "done";
  } catch {
    return "behind";
  }
}
