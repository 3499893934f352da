// Rejects an import that does not fit the disks. It would wait for ever on a full disk, and the
// pages that it has committed by then could not be removed.

import { statSync } from "node:fs";
import { PAGE_BYTES } from "../pages/page.ts";
import { peersOf } from "../repair/fetch.ts";
import type { Sender } from "../start/send-pages.ts";
import { askForSpace } from "./cluster-space.ts";
import { checkFits, noSpace, spaceIn } from "./disk.ts";

type Parts = Sender & { readonly directory: string };

/** Rejects with `QUORATE_STORAGE_FULL`. */
export async function checkImportFits(from: string, parts: Parts): Promise<void> {
  const { directory, router, engine } = parts;
  const { node } = router.link;
  const work = `the import of ${from}`;
  const fileBytes = sizeOf(from) + sizeOf(`${from}-wal`);
  // An interrupted import continues.
  const missingBytes = Math.max(0, fileBytes - engine.summary.pageCount * PAGE_BYTES);
  // This node keeps a plain copy of the file until the end.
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
