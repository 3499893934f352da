// A database is a sequence of pages numbered from 1. This module defines the page size, the page
// checksum and the contents of an empty database.

import { crc32 } from "node:zlib";

export const PAGE_BYTES = 4096;
/** The size of each entry in the checksum file. */
export const CHECKSUM_BYTES = 4;
/** The magic string at the start of page 1. See SQLite's "Database File Format", section 1.3. */
export const SQLITE_MAGIC = "SQLite format 3\0";

const crcOfZeros = crc32(new Uint8Array(PAGE_BYTES));

/**
 * Returns a page's checksum. An all-zero page has a checksum of 0, so that a hole in the database
 * file matches a hole in the checksum file. SQLite always leaves one at the 1 GiB offset.
 */
export function checksumOf(page: Uint8Array): number {
  return (crc32(page) ^ crcOfZeros) >>> 0;
}

/**
 * Returns the single page of an empty database in WAL mode. We build it by hand so that every node
 * starts with identical bytes, regardless of its SQLite version. See SQLite's "Database File
 * Format", sections 1.3 and 1.6.
 */
export function emptyDatabase(): Uint8Array {
  const page = Buffer.alloc(PAGE_BYTES);
  page.write(SQLITE_MAGIC, 0, "latin1");
  page.writeUInt16BE(PAGE_BYTES, 16);
  setJournalMode(page, "wal");
  page.set([64, 32, 32], 21); // payload fractions (fixed by the format)
  page.writeUInt32BE(1, 24); // file change counter
  page.writeUInt32BE(1, 28); // database size in pages
  page.writeUInt32BE(1, 92); // change counter value that the size is valid for
  page.writeUInt8(0x0d, 100); // the schema table is an empty b-tree leaf page
  page.writeUInt16BE(PAGE_BYTES, 105); // start of the cell content area
  return page;
}

/** Sets the two header bytes in page 1 that tell SQLite whether the database uses a WAL. */
export function setJournalMode(firstPage: Uint8Array, mode: "wal" | "rollback"): void {
  firstPage.fill(mode === "wal" ? 2 : 1, 18, 20);
}
