// Reads the entire committed version through the open file descriptors, without a checkpoint. This
// works even if the files have been deleted, in which case it's the only way to rescue the
// database.

import { QuorateError } from "@quorate/contracts";
import { checksumOf, PAGE_BYTES } from "../pages/page.ts";
import { encodeRecord } from "../pages/page-stream.ts";
import type { Versions } from "./versions.ts";

const PAGES_PER_BATCH = 256;

/**
 * Yields a record for every page, in batches. Throws `QUORATE_BUSY` if the committed version
 * changes partway through.
 */
export function* committedRecords(versions: Versions): Generator<Uint8Array> {
  const { pageCount, hash } = versions.committed.summary;
  for (let done = 0; done < pageCount; done += PAGES_PER_BATCH) {
    if (versions.committed.summary.hash !== hash) {
      const message = "this node is still applying its most recent log entries";
      throw new QuorateError({ code: "QUORATE_BUSY", message, hint: "try again in a moment" });
    }
    const length = Math.min(PAGES_PER_BATCH, pageCount - done);
    yield Buffer.concat(Array.from({ length }, (_, at) => readRecord(versions, done + at + 1)));
  }
}

function readRecord(versions: Versions, pageNumber: number): Uint8Array {
  const version = versions.findCommitted(pageNumber);
  const page = new Uint8Array(PAGE_BYTES);
  if (version !== undefined) versions.files.read(version, page);
  if (version?.checksum === checksumOf(page)) return encodeRecord({ ...version, page });
  throw new QuorateError({
    code: "QUORATE_SNAPSHOT_CORRUPT",
    message: `database page ${pageNumber} doesn't match its checksum`,
    hint:
      "save the data from another node instead, or restore a backup " +
      "(which loses all later writes)",
  });
}
