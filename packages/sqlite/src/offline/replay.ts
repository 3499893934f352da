// Rebuilds the database from a snapshot and the log entries that follow it. Both contain raw page
// data, so there's no need to start a node or to run any SQL or application code.

import { QuorateError } from "@quorate/contracts";
import { replayDatabase } from "@quorate/node/internal";
import type { ClusterData } from "@quorate/raft";
import { decodeHeader, decodeRecord, HEADER_BYTES, RECORD_BYTES } from "../pages/page-stream.ts";
import { decodePart } from "../replication/effects.ts";
import { emptySummary, readSummary, summaryOfSnapshot } from "../replication/summary.ts";
import type { PageFile } from "./page-file.ts";

/**
 * Resolves to true if the cluster data contains a database, and writes its pages to `file` if one
 * is given.
 *
 * Rejects with `QUORATE_NOT_RESTORABLE/outside` if the data ends partway through importing a SQLite
 * file. Otherwise the restore would appear to succeed, but the cluster would start with an empty
 * database.
 */
export async function replay({ source, entries }: ClusterData, file?: PageFile): Promise<boolean> {
  const database = { hasBegun: false, summary: emptySummary() };
  async function apply(effects: Uint8Array): Promise<void> {
    const part = decodePart(effects);
    database.hasBegun = true;
    if (!part.isLast) return file?.keepPart(part, effects);
    database.summary = readSummary(part.rest, database.summary);
    await file?.commit(part, database.summary.pageCount);
  }
  async function restore(chunks: AsyncIterable<Uint8Array>): Promise<void> {
    for await (const chunk of chunks) {
      if (database.hasBegun) await apply(chunk);
      else database.summary = summaryOfSnapshot(chunk);
      database.hasBegun = true;
    }
  }
  const snapshot = source && afterPages(source.chunks(), file);
  await replayDatabase({ snapshot, entries }, { apply, restore });
  const { isCreated } = database.summary.catalog;
  if (database.hasBegun && !isCreated) throw insideImport();
  return isCreated;
}

/** Writes the pages at the start of a snapshot to `file`, then yields the rest of the snapshot. */
async function* afterPages(chunks: AsyncIterable<Uint8Array>, file: PageFile | undefined) {
  let unread = Buffer.alloc(0);
  let missingPages: number | undefined;
  for await (const chunk of chunks) {
    unread = Buffer.concat([unread, chunk]);
    if (missingPages === undefined) {
      if (unread.length < HEADER_BYTES) continue;
      missingPages = decodeHeader(unread)?.recordCount ?? 0;
      if (missingPages > 0) unread = unread.subarray(HEADER_BYTES);
    }
    for (; missingPages > 0 && unread.length >= RECORD_BYTES; missingPages -= 1) {
      file?.addRecord(decodeRecord(unread));
      unread = unread.subarray(RECORD_BYTES);
    }
    if (missingPages > 0) continue;
    yield unread;
    unread = Buffer.alloc(0);
  }
}

function insideImport(): QuorateError {
  return new QuorateError({
    code: "QUORATE_NOT_RESTORABLE",
    reason: "outside",
    message: "the cluster was still importing its SQLite file at this restore point",
    hint:
      "Use `--at` or `--index` to choose a point before or after the import, or use the " +
      "original SQLite file.",
  });
}
