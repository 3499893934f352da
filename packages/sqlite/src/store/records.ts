// The store moves pages in batches: consecutive records of page-stream.ts in one buffer.

import { snapshotCorrupt } from "@quorate/contracts/adapter-kit";
import { checksumOf } from "../pages/page.ts";
import { decodeRecord, type PageRecord, RECORD_BYTES } from "../pages/page-stream.ts";

/** Adjacent pages. */
export type PageRange = { readonly firstPage: number; readonly pageCount: number };
/** The records of adjacent pages. */
export type Run = PageRange & { readonly records: Uint8Array };

/** The most records that are read or written at once: about 1 MiB. */
export const BATCH_RECORDS = 256;

/** The pages share the memory of `batch`. */
export function recordsIn(batch: Uint8Array): readonly PageRecord[] {
  const length = batch.length / RECORD_BYTES;
  return Array.from({ length }, (_, at) => decodeRecord(batch.subarray(at * RECORD_BYTES)));
}

/** Throws `QUORATE_SNAPSHOT_CORRUPT` if a page fails its checksum. `file` names its source. */
export function verifyPages(batch: Uint8Array, file: string): void {
  for (const { pageNumber, checksum, page } of recordsIn(batch)) {
    const found = checksumOf(page);
    if (found === checksum) continue;
    const expected = `page ${pageNumber} with checksum ${checksum}`;
    throw snapshotCorrupt({ file, expected, found: `checksum ${found}` });
  }
}

/** Splits a batch at each gap between its page numbers, so that each part is one write. */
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

/** Splits a range into ranges that fit into a batch. */
export function* batchesOf({ firstPage, pageCount }: PageRange): Generator<PageRange> {
  for (let done = 0; done < pageCount; done += BATCH_RECORDS) {
    yield { firstPage: firstPage + done, pageCount: Math.min(BATCH_RECORDS, pageCount - done) };
  }
}
