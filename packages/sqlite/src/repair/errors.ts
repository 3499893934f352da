// The conditions, incidents and errors reported during page repair.

import { type Condition, type Incident, messageOf, QuorateError } from "@quorate/contracts";
import { exportStep, rebuildOrExport } from "../pages/remedies.ts";

/** A corrupted page and the file that contains it. */
export type CorruptedPage = { readonly pageNumber: number; readonly path: string };

export function corruptionFound(page: CorruptedPage): Condition {
  return {
    code: "QUORATE_PAGE_CORRUPT",
    detail: `${describe(page)}, so this node runs no SQL until the page is repaired`,
    hint: "check the disk of this node. If there are other nodes, it fetches the page by itself",
  };
}

export function corruptionRepaired(count: number, directory: string): Incident {
  return {
    code: "QUORATE_PAGE_REPAIRED",
    detail: `the database in ${directory} is in use again. Repaired pages: ${count}`,
    hint: "check the disk of this node, and replace it if the corruption returns",
  };
}

export function corruptedAlone(page: CorruptedPage, salvaged: string): QuorateError {
  const restore = exportStep(salvaged);
  // A restart can fix a corrupted WAL, because startup deletes the WAL and replays the Raft log.
  const remedy = page.path.endsWith("-wal") ? `start again. If that fails, ${restore}` : restore;
  return corrupt(`${describe(page)}, and this node runs alone`, `check the disk, and ${remedy}`);
}

export function noCopy(page: CorruptedPage, waitedMs: number, salvaged: string): QuorateError {
  const message = `${describe(page)}, and no other node has supplied a copy in ${waitedMs} ms`;
  return corrupt(message, rebuildOrExport(salvaged));
}

export function checksumsCorrupted(path: string): QuorateError {
  return corrupt(`the checksums in ${path} are corrupted or outdated`, rebuildOrExport());
}

/** Returns the error for a call that timed out while waiting for a repair. */
export function notRepairedYet(directory: string, timeoutMs: number): QuorateError {
  return new QuorateError({
    code: "QUORATE_STATE_CORRUPT",
    message: `the database in ${directory} is corrupted, and was not repaired in ${timeoutMs} ms`,
    hint:
      "use another node, or try again. The repair needs a connection to the other nodes. " +
      `If all nodes have the corruption, ${exportStep()}`,
    retryable: true,
  });
}

export function checkFailed(directory: string, cause: unknown): QuorateError {
  const message = `the pages in ${directory} cannot be checked or repaired: ${messageOf(cause)}`;
  return new QuorateError({ code: "QUORATE_STORAGE_FAILED", message, cause });
}

function corrupt(message: string, hint: string): QuorateError {
  return new QuorateError({ code: "QUORATE_STATE_CORRUPT", message, hint });
}

function describe({ pageNumber, path }: CorruptedPage): string {
  return `page ${pageNumber} in ${path} is corrupted or was changed by another program`;
}
