// Verifies the files that `@quorate/sqlite` keeps beside the snapshots, without changing them. The
// docs/understand/sqlite-format.md describes them.
//
// The command line cannot import that package, which needs a later version of Node.

import { createReadStream, existsSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { crc32 } from "node:zlib";
import { codeOf } from "@quorate/contracts";
import { formatUnsupported } from "@quorate/contracts/adapter-kit";
import { type Corruption, DatabaseFolder } from "./storages.ts";
import { checksumOf, PAGE_BYTES, pageCountOf, RECORD_BYTES } from "./replay/format.ts";

/** The database as of a snapshot. */
export type DatabaseReport = {
  readonly sizeBytes: number;
  /**
   * The files that the snapshot needs: pages, checksums and any journal. Empty if the snapshot
   * itself contains the pages, as after a restore.
   */
  readonly files: readonly string[];
  /** The first corruption, if there is any. */
  readonly corruption: Corruption | undefined;
};

type Paths = { readonly pages: string; readonly checksums: string };

/** The last resort if no node has an intact database. */
export const EXPORT_REMEDY =
  "To export the intact data, pass a copy of sqlite/database-*.sqlite to a new cluster " +
  'as the option from. See "Export the intact data" in the guide on SQLite disks.';

const MANIFEST_BYTES = 28;

/** `start` has the snapshot's first bytes. Resolves with undefined if it has no database. */
export async function inspectDatabase(
  data: string,
  snapshot: { readonly index: number; readonly start: Uint8Array },
): Promise<DatabaseReport | undefined> {
  const start = Buffer.from(snapshot.start.subarray(0, MANIFEST_BYTES));
  const magic = start.toString("latin1", 0, 8);
  if (start.length < MANIFEST_BYTES || !magic.startsWith("QSQL")) return undefined;
  const includedPages = pageCountOf(start);
  if (includedPages !== undefined) {
    return { sizeBytes: includedPages * PAGE_BYTES, files: [], corruption: undefined };
  }
  if (magic !== "QSQLMAN1") {
    const version = Number.parseInt(magic.slice(7), 36);
    throw formatUnsupported({ file: `The database in ${data}`, version, supported: 1 });
  }
  const folder = new DatabaseFolder(data).path;
  const name = join(folder, `database-${start.readDoubleLE(8)}`);
  const paths = { pages: `${name}.sqlite`, checksums: `${name}.checksums` };
  const pageCount = start.readUInt32LE(16);
  const path = join(folder, `journal-${snapshot.index}`);
  // A journal exists only if the node has stopped during a checkpoint.
  const recordCount = existsSync(path) ? start.readUInt32LE(20) : 0;
  const journal = await readJournal(path, recordCount);
  const corruption =
    recordCount > 0 && journal.checksum !== start.readUInt32LE(24)
      ? corruptionOf({
          file: path,
          offset: 0,
          expected: "a complete journal",
          found: "other bytes",
        })
      : await verifyPages(paths, { pageCount, skipped: journal.pageNumbers });
  const files = [paths.pages, paths.checksums, ...(recordCount > 0 ? [path] : [])];
  return { sizeBytes: pageCount * PAGE_BYTES, files, corruption };
}

/** Returns the beginning of the content of an intact snapshot file. */
export async function readSnapshotStart(file: string): Promise<Uint8Array> {
  const read = async (start: number, length: number) =>
    Buffer.concat(await createReadStream(file, { start, end: start + length - 1 }).toArray());
  const headerBytes = (await read(12, 4)).readUInt32LE();
  return read(headerBytes, MANIFEST_BYTES);
}

async function readJournal(path: string, recordCount: number) {
  const pageNumbers = new Set<number>();
  let checksum = 0;
  for await (const record of piecesOf(path, { sizeBytes: RECORD_BYTES, count: recordCount })) {
    pageNumbers.add(record.readUInt32LE(0));
    checksum = crc32(record, checksum);
  }
  return { pageNumbers, checksum };
}

/** The next start overwrites the `skipped` pages with those of the journal. */
async function verifyPages(
  paths: Paths,
  { pageCount, skipped }: { readonly pageCount: number; readonly skipped: ReadonlySet<number> },
): Promise<Corruption | undefined> {
  const checksums = await readFile(paths.checksums).catch((error: unknown) => {
    if (codeOf(error) !== "ENOENT") throw error;
    return Buffer.alloc(0);
  });
  if (checksums.length < 4 * pageCount) {
    const expected = `${pageCount} checksums`;
    return corruptionOf({
      file: paths.checksums,
      offset: checksums.length,
      expected,
      found: "its end",
    });
  }
  let count = 0;
  const corrupted: number[] = [];
  for await (const page of piecesOf(paths.pages, { sizeBytes: PAGE_BYTES, count: pageCount })) {
    const isIntact = checksumOf(page) === checksums.readInt32LE(4 * count);
    count += 1;
    if (!isIntact && !skipped.has(count)) corrupted.push(count);
  }
  const details = { file: paths.pages, expected: `${pageCount} intact pages` };
  if (count < pageCount) {
    return corruptionOf({ ...details, offset: count * PAGE_BYTES, found: "its end" });
  }
  const [first] = corrupted;
  if (first === undefined) return undefined;
  const found = `a wrong checksum in ${corrupted.length} of them, first in page ${first}`;
  return corruptionOf({ ...details, offset: (first - 1) * PAGE_BYTES, found });
}

/** Yields the first `count` pieces of a file, or fewer if it is short or missing. */
async function* piecesOf(
  path: string,
  { sizeBytes, count }: { readonly sizeBytes: number; readonly count: number },
): AsyncGenerator<Buffer> {
  if (count === 0 || !existsSync(path)) return;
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
    means: "The database cannot be rebuilt from this directory alone.",
    remedy:
      "If a majority of the nodes is intact, move this directory aside and start the node " +
      `again. Otherwise use the directory of another node, or a backup. ${EXPORT_REMEDY}`,
  };
}
