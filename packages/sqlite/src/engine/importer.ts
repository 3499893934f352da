// Creates the database on the leader, either empty or from an existing SQLite file. Imported pages
// are replicated through the log just like pages written by SQL.
//
// Page 1 is sent last, in the `create` request. Until then SQLite sees an empty database, so it's
// safe for a node to start in the middle of an import.

import { PAGE_BYTES } from "../pages/page.ts";
import type { ReplicatedPages } from "../replication/replicated-pages.ts";
import type { Catalog } from "../replication/summary.ts";
import { NewFrames } from "../wal/database-files.ts";
import type { ImportedPages } from "./requests.ts";

/**
 * - `continue`: the pages were added.
 * - `pause`: the pages were added, but the sender should pause because checkpointing has fallen
 *   behind. The engine can't simply block the next import request, which would then be queued
 *   behind requests that are waiting for the importer's lock.
 * - `exists`: the database has already been created.
 */
type ImportResult = "continue" | "pause" | "exists";

/** Adds imported pages, overwriting any left by an earlier attempt. */
export function importPages(
  pages: ReplicatedPages,
  { firstPage, bytes }: ImportedPages,
): ImportResult {
  const { header, catalog } = pages.versions.pending;
  if (catalog.isCreated) return "exists";
  const pageCount = Math.max(header.pageCount, firstPage - 1 + bytes.length / PAGE_BYTES);
  write(pages, { firstPage, bytes }, { pageCount, catalog });
  return pages.checkpoints.isOverloaded ? "pause" : "continue";
}

/**
 * Finishes an import. The payload is page 1, which holds the database size, followed by the hash of
 * the source file. An empty payload creates an empty database.
 */
export function create(pages: ReplicatedPages, payload: Uint8Array): boolean {
  if (pages.versions.pending.catalog.isCreated) return false;
  const firstPage = payload.subarray(0, PAGE_BYTES);
  const importedHash = payload.subarray(PAGE_BYTES).toHex();
  const pageCount = firstPage.length === 0 ? 1 : Buffer.from(firstPage).readUInt32BE(28);
  // Keep the fence, because the first application instance becomes active before it creates the
  // database.
  const empty = { ...pages.versions.pending.catalog, isCreated: true };
  const catalog: Catalog = firstPage.length === 0 ? empty : { ...empty, importedHash };
  write(pages, { firstPage: 1, bytes: firstPage }, { pageCount, catalog });
  return true;
}

function write(
  { versions, writes }: ReplicatedPages,
  { firstPage, bytes }: ImportedPages,
  { pageCount, catalog }: { readonly pageCount: number; readonly catalog: Catalog },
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
  writes.add({ header, catalog });
}
