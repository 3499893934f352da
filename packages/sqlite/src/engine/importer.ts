// Creates the database on the leader: empty, or from the pages of an existing SQLite file. Those
// pages take the same way through the log as the pages that SQL writes.
//
// Page 1 comes last, with the request `create`. Until then, SQLite sees an empty database, so a
// member can start in the middle of an import.

import { PAGE_BYTES } from "../pages/page.ts";
import type { ReplicatedPages } from "../replication/replicated-pages.ts";
import { NewFrames } from "../wal/database-files.ts";
import type { ImportedPages } from "./requests.ts";

/**
 * Makes these pages the last pages of the database. An import that begins again so removes the
 * pages of the earlier attempt. Returns false if the database is already created.
 */
export function importPages(pages: ReplicatedPages, { firstPage, bytes }: ImportedPages): boolean {
  if (pages.versions.pending.catalog.isCreated) return false;
  const pageCount = firstPage - 1 + bytes.length / PAGE_BYTES;
  write(pages, { firstPage, bytes }, { pageCount, isCreated: false });
  return true;
}

/** Ends an import with its page 1. Without that page, the database is empty. */
export function create(pages: ReplicatedPages, firstPage: Uint8Array): boolean {
  if (pages.versions.pending.catalog.isCreated) return false;
  const pageCount = firstPage.length === 0 ? 1 : Buffer.from(firstPage).readUInt32BE(28);
  write(pages, { firstPage: 1, bytes: firstPage }, { pageCount, isCreated: true });
  return true;
}

function write(
  { versions, writes }: ReplicatedPages,
  { firstPage, bytes }: ImportedPages,
  { pageCount, isCreated }: { readonly pageCount: number; readonly isCreated: boolean },
): void {
  const { files, pending } = versions;
  const count = bytes.length / PAGE_BYTES;
  const frames = new NewFrames(Uint32Array.from({ length: count }, (_, at) => firstPage + at));
  for (let at = 0; at < count; at += 1) {
    frames.page(at).set(bytes.subarray(at * PAGE_BYTES, (at + 1) * PAGE_BYTES));
  }
  files.addFrames(pending.header.frameCount, frames);
  const frameCount = pending.header.frameCount + count;
  const header = files.index.newHeader({ frameCount, pageCount });
  writes.add({ header, catalog: isCreated ? { isCreated, steps: [] } : pending.catalog });
}
