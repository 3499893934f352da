// Sends an imported file's pages to the leader. After a leader change, the transfer resumes by
// skipping pages that the cluster already has. If it had to start over, a large import could only
// succeed during a long period without elections.

import { type Clock, codeOf } from "@quorate/contracts";
import { sleep } from "@quorate/contracts/internal";
import type { CallOptions } from "@quorate/raft";
import type { StatementRouter } from "../calls/statement-router.ts";
import { encodePayload, type ImportedPages } from "../engine/requests.ts";
import type { SqlEngine } from "../engine/sql-engine.ts";
import { checksumOf, PAGE_BYTES, setJournalMode } from "../pages/page.ts";
import type { OpenFile } from "../wal/open-file.ts";

export type Sender = {
  readonly router: StatementRouter;
  readonly clock: Clock;
  readonly engine: SqlEngine;
};

/** The normalized copy of the file being imported, along with the original's `hashOfFile`. */
type Copy = { readonly file: OpenFile; readonly hash: string };

/** One page short of a full chunk, so that each request fits in a single message. */
const PAGES_PER_REQUEST = 127;
/**
 * After skipping this many requests in a row, send an empty one to keep the write lock alive and
 * give other work a chance to run.
 */
const MAX_SKIPPED = 64;
const PAUSE_MS = 100;

const noPages: ImportedPages = { firstPage: 2, bytes: new Uint8Array(0) };

/** Resolves once the database has been created, whether by this node or another. */
export async function sendPages(copy: Copy, sender: Sender, options: CallOptions): Promise<void> {
  for (;;) {
    try {
      return await sendMissingPages(copy, sender, options);
    } catch (error) {
      if (codeOf(error) !== "QUORATE_TRANSACTION_LOST") throw error;
    }
  }
}

async function sendMissingPages({ file, hash }: Copy, sender: Sender, options: CallOptions) {
  const firstPage = readFirstPage(file);
  const session = sender.router.newLockSession();
  await session.begin(options);
  const send = (pages: ImportedPages) => session.send("import", encodePayload(pages), options);
  for (const pages of missingPages(file, firstPage.readUInt32BE(28), sender.engine)) {
    // See engine/importer.ts for what each result means.
    let result = await send(pages);
    while (result === "pause") {
      await sleep(sender.clock, PAUSE_MS);
      result = await send(noPages);
    }
    if (result === "exists") break;
  }
  await session.send("create", Buffer.concat([firstPage, Buffer.from(hash, "hex")]), options);
}

function* missingPages(file: OpenFile, pageCount: number, engine: SqlEngine) {
  // Start with an empty request. By the time it completes, this node will have applied all the
  // pages sent by previous lock holders, so it knows which ones to skip.
  yield noPages;
  let skipped = 0;
  for (let firstPage = 2; firstPage <= pageCount; firstPage += PAGES_PER_REQUEST) {
    const count = Math.min(PAGES_PER_REQUEST, pageCount - firstPage + 1);
    const pages = { firstPage, bytes: new Uint8Array(count * PAGE_BYTES) };
    file.read(pages.bytes, (firstPage - 1) * PAGE_BYTES);
    skipped = areCommitted(pages, engine) ? skipped + 1 : 0;
    if (skipped === 0) yield pages;
    else if (skipped % MAX_SKIPPED === 0) yield noPages;
  }
}

function areCommitted({ firstPage, bytes }: ImportedPages, engine: SqlEngine): boolean {
  for (let at = 0; at * PAGE_BYTES < bytes.length; at += 1) {
    const page = bytes.subarray(at * PAGE_BYTES, (at + 1) * PAGE_BYTES);
    if (engine.checksumOf(firstPage + at) !== checksumOf(page)) return false;
  }
  return true;
}

function readFirstPage(file: OpenFile): Buffer {
  const page = Buffer.alloc(PAGE_BYTES);
  file.read(page, 0);
  if (page.readUInt16BE(16) !== PAGE_BYTES) throw new Error("the copy has an unexpected page size");
  setJournalMode(page, "wal");
  return page;
}
