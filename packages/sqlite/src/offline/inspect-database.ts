// Verifies a stopped node's database files without modifying them.

import { createReadStream } from "node:fs";
import { readFile } from "node:fs/promises";
import { crc32 } from "node:zlib";
import { codeOf, QuorateError } from "@quorate/contracts";
import type { Corruption } from "@quorate/storage-file";
import { DatabaseFolder, nodeFileSystem, pathExists } from "@quorate/storage-file/internal";
import { CHECKSUM_BYTES, checksumOf, PAGE_BYTES } from "../pages/page.ts";
import { decodeHeader, decodeRecord, RECORD_BYTES } from "../pages/page-stream.ts";
import { exportStep } from "../pages/remedies.ts";
import { journalPath, type Paths, pathsOf } from "../store/directory.ts";
import { decodeManifest } from "../store/manifest.ts";

/** The state of the database at the time of a snapshot. */
export type DatabaseReport = {
  readonly sizeBytes: number;
  /**
   * The files that the snapshot depends on: the pages, the checksums and the journal, if there is
   * one. Empty if the pages are stored in the snapshot itself, as they are after a restore.
   */
  readonly files: readonly string[];
  /** The first corruption found, if any. */
  readonly corruption: Corruption | undefined;
};

/**
 * Verifies the database that a snapshot refers to. `start` must hold the first bytes of a snapshot
 * that includes a database.
 */
export async function inspectDatabase(
  data: string,
  snapshot: { readonly index: number; readonly start: Uint8Array },
): Promise<DatabaseReport> {
  const header = decodeHeader(snapshot.start);
  if (header !== undefined) {
    return { sizeBytes: header.pageCount * PAGE_BYTES, files: [], corruption: undefined };
  }
  const manifest = decodeManifest(snapshot.start);
  if (manifest === undefined) {
    const message = `the database in "${data}" uses a format that this version of Quorate can't read`;
    throw new QuorateError({ code: "QUORATE_VERSION_MISMATCH", reason: "files", message });
  }
  const { generation, pageCount } = manifest;
  const place = { fileSystem: nodeFileSystem, directory: new DatabaseFolder(data).path };
  const paths = pathsOf(place, generation);
  const path = journalPath(place, snapshot.index);
  // There's only a journal if the node stopped in the middle of a checkpoint.
  const recordCount = pathExists(path) ? manifest.journal.recordCount : 0;
  const journal = await readJournal(path, recordCount);
  const corruption =
    recordCount > 0 && journal.checksum !== manifest.journal.checksum
      ? corruptionOf({
          file: path,
          offset: 0,
          expected: "a complete journal",
          found: "different data",
        })
      : await verifyPages(paths, { pageCount, skipped: journal.pageNumbers });
  const files = [paths.pages, paths.checksums, ...(recordCount > 0 ? [path] : [])];
  return { sizeBytes: pageCount * PAGE_BYTES, files, corruption };
}

async function readJournal(path: string, recordCount: number) {
  const pageNumbers = new Set<number>();
  let checksum = 0;
  for await (const record of piecesOf(path, { sizeBytes: RECORD_BYTES, count: recordCount })) {
    pageNumbers.add(decodeRecord(record).pageNumber);
    checksum = crc32(record, checksum);
  }
  return { pageNumbers, checksum };
}

/**
 * Checks each page against its checksum. Mismatches in `skipped` pages are ignored, because those
 * pages will be overwritten from the journal at the next startup.
 */
async function verifyPages(
  paths: Paths,
  { pageCount, skipped }: { readonly pageCount: number; readonly skipped: ReadonlySet<number> },
): Promise<Corruption | undefined> {
  const checksums = await readFile(paths.checksums).catch((error: unknown) => {
    if (codeOf(error) !== "ENOENT") throw error;
    return Buffer.alloc(0);
  });
  if (checksums.length < CHECKSUM_BYTES * pageCount) {
    const expected = `${pageCount} checksums`;
    return corruptionOf({
      file: paths.checksums,
      offset: checksums.length,
      expected,
      found: "the end of the file",
    });
  }
  let count = 0;
  const corrupted: number[] = [];
  for await (const page of piecesOf(paths.pages, { sizeBytes: PAGE_BYTES, count: pageCount })) {
    const isIntact = checksumOf(page) === checksums.readUInt32LE(CHECKSUM_BYTES * count);
    count += 1;
    if (!isIntact && !skipped.has(count)) corrupted.push(count);
  }
  const details = { file: paths.pages, expected: `${pageCount} intact pages` };
  if (count < pageCount) {
    return corruptionOf({ ...details, offset: count * PAGE_BYTES, found: "the end of the file" });
  }
  const [first] = corrupted;
  if (first === undefined) return undefined;
  const found = `a checksum mismatch in ${corrupted.length} of them, starting at page ${first}`;
  return corruptionOf({ ...details, offset: (first - 1) * PAGE_BYTES, found });
}

/**
 * Yields the first `count` fixed-size blocks of a file, or fewer if the file is truncated or
 * missing.
 */
async function* piecesOf(
  path: string,
  { sizeBytes, count }: { readonly sizeBytes: number; readonly count: number },
): AsyncGenerator<Buffer> {
  if (count === 0 || !pathExists(path)) return;
  let rest = Buffer.alloc(0);
  const range = { end: count * sizeBytes - 1, highWaterMark: 256 * sizeBytes };
  for await (const chunk of createReadStream(path, range)) {
    rest = Buffer.concat([rest, chunk]);
    for (; rest.length >= sizeBytes; rest = rest.subarray(sizeBytes)) {
      yield rest.subarray(0, sizeBytes);
    }
  }
}

function corruptionOf(
  details: Pick<Corruption, "file" | "offset" | "expected" | "found">,
): Corruption {
  return {
    code: "QUORATE_SNAPSHOT_CORRUPT",
    ...details,
    means: "The database can't be rebuilt from this directory alone.",
    remedy:
      "If a majority of nodes are intact, or another node is the leader, move this directory " +
      `aside and restart the node. Otherwise, use another node's directory, ${exportStep()}.`,
  };
}
