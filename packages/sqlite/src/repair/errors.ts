// The conditions, incidents and errors reported during page repair.

import { type Condition, type Incident, messageOf, QuorateError } from "@quorate/contracts";
import { exportStep, rebuildOrExport } from "../pages/remedies.ts";

/** A corrupted page and the file that contains it. */
export type CorruptedPage = { readonly pageNumber: number; readonly path: string };

export function corruptionFound(page: CorruptedPage): Condition {
  return {
    code: "QUORATE_PAGE_CORRUPT",
    detail: `${describe(page)}; SQL is suspended on this node until the page is repaired`,
    hint:
      "check this node's disk. If the cluster has other nodes, the page will be fetched from " +
      "them automatically",
  };
}

export function corruptionRepaired(count: number, directory: string): Incident {
  return {
    code: "QUORATE_PAGE_REPAIRED",
    detail: `the database in "${directory}" is available again; pages repaired: ${count}`,
    hint: "check this node's disk, and replace it if the corruption recurs",
  };
}

export function corruptedAlone(page: CorruptedPage, salvaged: string): QuorateError {
  const restore = exportStep(salvaged);
  // A restart can fix a corrupted WAL, because startup deletes the WAL and replays the Raft log.
  const remedy = page.path.endsWith("-wal")
    ? `restart the node. If that fails, ${restore}`
    : restore;
  return corrupt(
    `${describe(page)}, and there are no other nodes to repair it from`,
    `check the disk, then ${remedy}`,
  );
}

export function noCopy(page: CorruptedPage, waitedMs: number, salvaged: string): QuorateError {
  const message = `${describe(page)}, and no other node supplied an intact copy within ${waitedMs} ms`;
  return corrupt(message, rebuildOrExport(salvaged));
}

export function checksumsCorrupted(path: string): QuorateError {
  return corrupt(`the checksums in "${path}" are corrupted or out of date`, rebuildOrExport());
}

/** Returns the error for a call that timed out while waiting for a repair. */
export function notRepairedYet(directory: string, timeoutMs: number): QuorateError {
  return new QuorateError({
    code: "QUORATE_STATE_CORRUPT",
    message: `the database in "${directory}" is corrupted and wasn't repaired within ${timeoutMs} ms`,
    hint:
      "retry, or use another node. This node must be able to reach its peers to repair the " +
      `database. If every node is corrupted, ${exportStep()}`,
    retryable: true,
  });
}

export function checkFailed(directory: string, cause: unknown): QuorateError {
  const message = `failed to check or repair the database pages in "${directory}": ${messageOf(cause)}`;
  return new QuorateError({ code: "QUORATE_STORAGE_FAILED", message, cause });
}

function corrupt(message: string, hint: string): QuorateError {
  return new QuorateError({ code: "QUORATE_STATE_CORRUPT", message, hint });
}

function describe({ pageNumber, path }: CorruptedPage): string {
  return `page ${pageNumber} in "${path}" is corrupted or was modified by another program`;
}
