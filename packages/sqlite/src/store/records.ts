// Helpers for batches, the unit in which the store reads and writes pages. A batch is a buffer of
// consecutive records in the format defined by page-stream.ts.

import { snapshotCorrupt } from "@quorate/contracts/adapter-kit";
import { checksumOf } from "../pages/page.ts";
import { decodeRecord, type PageRecord, RECORD_BYTES } from "../pages/page-stream.ts";

/** A contiguous range of pages. */
export type PageRange = { readonly firstPage: number; readonly pageCount: number };
/** A contiguous range of pages together with their records. */
export type Run = PageRange & { readonly records: Uint8Array };

/** The maximum number of records to read or write at once, which comes to about 1 MiB. */
export const BATCH_RECORDS = 256;

/** Decodes a batch without copying it, so the returned pages are views into `batch`. */
export function recordsIn(batch: Uint8Array): readonly PageRecord[] {
  const length = batch.length / RECORD_BYTES;
  return Array.from({ length }, (_, at) => decodeRecord(batch.subarray(at * RECORD_BYTES)));
}

/**
 * Throws `QUORATE_SNAPSHOT_CORRUPT` if any page doesn't match its checksum. `file` identifies the
 * source in the error message.
 */
export function verifyPages(batch: Uint8Array, file: string): void {
  for (const { pageNumber, checksum, page } of recordsIn(batch)) {
    const found = checksumOf(page);
    if (found === checksum) continue;
    const expected = `page ${pageNumber} with checksum ${checksum}`;
    throw snapshotCorrupt({ file, expected, found: `checksum ${found}` });
  }
}

/**
 * Splits a batch into runs of consecutive pages, each of which can be stored with a single write.
 */
export function* runsIn(batch: Uint8Array): Generator<Run> {
  const pageNumbers = recordsIn(batch).map(({ pageNumber }) => pageNumber);
  let start = 0;
  for (const [at, pageNumber] of pageNumbers.entries()) {
    if (pageNumbers[at + 1] === pageNumber + 1) continue;
    const records = batch.subarray(start * RECORD_BYTES, (at + 1) * RECORD_BYTES);
    const pageCount = at + 1 - start;
    yield { firstPage: pageNumber - pageCount + 1, pageCount, records };
    start = at + 1;
  }
}

/** Splits a page range into smaller ranges that each fit in one batch. */
export function* batchesOf({ firstPage, pageCount }: PageRange): Generator<PageRange> {
  for (let done = 0; done < pageCount; done += BATCH_RECORDS) {
    yield { firstPage: firstPage + done, pageCount: Math.min(BATCH_RECORDS, pageCount - done) };
  }
}
