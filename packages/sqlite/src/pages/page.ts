// A database is a sequence of pages, numbered from 1. This file has their size, their checksums,
// and the content of a new database.

import { crc32 } from "node:zlib";

export const PAGE_BYTES = 4096;
/** The size of one checksum in the file of checksums. */
export const CHECKSUM_BYTES = 4;
/** The first bytes of page 1. See "Database File Format", section 1.3. */
export const SQLITE_MAGIC = "SQLite format 3\0";

const crcOfZeros = crc32(new Uint8Array(PAGE_BYTES));

/**
 * Returns the checksum of a page. A page of zeros has the checksum 0, so that a hole in the
 * database file matches a hole in the file of checksums. SQLite leaves such a hole at 1 GiB.
 */
export function checksumOf(page: Uint8Array): number {
  return (crc32(page) ^ crcOfZeros) >>> 0;
}

/**
 * Returns the only page of a new database in WAL mode. Every node begins with these bytes,
 * whichever version of SQLite it has. See "Database File Format", sections 1.3 and 1.6.
 */
export function emptyDatabase(): Uint8Array {
  const page = Buffer.alloc(PAGE_BYTES);
  page.write(SQLITE_MAGIC, 0, "latin1");
  page.writeUInt16BE(PAGE_BYTES, 16);
  setJournalMode(page, "wal");
  page.set([64, 32, 32], 21); // the fixed payload fractions
  page.writeUInt32BE(1, 24); // the change counter
  page.writeUInt32BE(1, 28); // the number of pages
  page.writeUInt32BE(1, 92); // the change counter for which that number is valid
  page.writeUInt8(0x0d, 100); // the schema is a leaf of a table, without cells
  page.writeUInt16BE(PAGE_BYTES, 105); // the start of its cells
  return page;
}

/** Sets the two bytes of page 1 that tell SQLite whether the database has a WAL. */
export function setJournalMode(firstPage: Uint8Array, mode: "wal" | "rollback"): void {
  firstPage.fill(mode === "wal" ? 2 : 1, 18, 20);
}
