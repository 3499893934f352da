// Rejects an import up front if it won't fit on every node's disk. Otherwise it would hang
// indefinitely once a disk filled up, and there would be no way to remove the pages it had already
// committed.

import { statSync } from "node:fs";
import { PAGE_BYTES } from "../pages/page.ts";
import { peersOf } from "../repair/fetch.ts";
import type { Sender } from "../start/send-pages.ts";
import { askForSpace } from "./cluster-space.ts";
import { checkFits, noSpace, spaceIn } from "./disk.ts";

type Parts = Sender & { readonly directory: string };

/** Rejects with `QUORATE_STORAGE_FULL` if any node doesn't have enough space for the import. */
export async function checkImportFits(from: string, parts: Parts): Promise<void> {
  const { directory, router, engine } = parts;
  const { node } = router.link;
  const work = `importing "${from}"`;
  const fileBytes = sizeOf(from) + sizeOf(`${from}-wal`);
  // An interrupted import resumes where it left off, so only count the remaining pages.
  const missingBytes = Math.max(0, fileBytes - engine.summary.pageCount * PAGE_BYTES);
  // This node needs extra space, because it keeps a full copy of the file until the import
  // finishes.
  const ownBytes = fileBytes + missingBytes + spaceIn(directory).reserveBytes;
  checkFits({ work, directory, sizeBytes: ownBytes });
  for (const place of peersOf(node)) {
    const { freeBytes = Infinity, reserveBytes = 0 } = (await askForSpace(node, place)) ?? {};
    const sizeBytes = missingBytes + reserveBytes;
    if (sizeBytes > freeBytes) throw noSpace({ work, place, sizeBytes, freeBytes });
  }
}

function sizeOf(path: string): number {
  return statSync(path, { throwIfNoEntry: false })?.size ?? 0;
}
