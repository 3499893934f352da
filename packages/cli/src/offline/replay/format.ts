// Reads the bytes that `@quorate/sqlite` puts into snapshots and the log, as
// docs/understand/sqlite-format.md describes them. The tests of that package run this reader.
//
// The command line cannot import that package, which needs a later version of Node.

import { crc32 } from "node:zlib";
import { formatUnsupported } from "@quorate/contracts/adapter-kit";
import { Decoder } from "@quorate/state/internal";

export const PAGE_BYTES = 4096;
/** A page in a snapshot or a journal, after its number and its checksum. */
export const RECORD_BYTES: number = 8 + PAGE_BYTES;
export const HEADER_BYTES = 28;

export type Summary = {
  readonly pageCount: number;
  /** False during an import. Undefined if the value has not changed. */
  readonly isCreated: boolean | undefined;
};

export type ChangedPage = {
  readonly pageNumber: number;
  readonly checksum: number;
  readonly difference: Uint8Array;
};

/** The changes in one effect batch. A large transaction has several parts. */
export type Part = {
  /** The position among the parts of a transaction, from 0. */
  readonly position: number;
  readonly pages: readonly ChangedPage[];
  /** Only the last part has it. */
  readonly summary: Summary | undefined;
};

const FORMAT = 1;
const crcOfZeros = crc32(new Uint8Array(PAGE_BYTES));

/** Returns a signed number. */
export function checksumOf(page: Uint8Array): number {
  return crc32(page) ^ crcOfZeros;
}

/** Returns the number of pages after the header of a snapshot, or undefined if it has none. */
export function pageCountOf(start: Buffer): number | undefined {
  return start.toString("latin1", 0, 8) === "QSQLITE1" ? start.readUInt32LE(12) : undefined;
}

export function decodePart(effects: Uint8Array): Part {
  const reader = readerOf(effects);
  const position = reader.wholeNumber(0);
  const isLast = reader.value() === true;
  const pages = reader.list(() => ({
    pageNumber: reader.wholeNumber(1),
    checksum: reader.wholeNumber(-(2 ** 31)),
    difference: reader.block(),
  }));
  return { position, pages, summary: isLast ? readSummary(reader) : undefined };
}

/** Reads the first chunk of the database's section in a snapshot. The other chunks are parts. */
export function decodeSummary(chunk: Uint8Array): Summary {
  return readSummary(readerOf(chunk));
}

/** A difference consists of ranges: offset (2 bytes) · length (2 bytes) · the new bytes. */
export function applyDifference(page: Uint8Array, { difference }: ChangedPage): void {
  let rest = Buffer.from(difference.buffer, difference.byteOffset, difference.length);
  while (rest.length > 0) {
    const end = 4 + rest.readUInt16LE(2);
    page.set(rest.subarray(4, end), rest.readUInt16LE(0));
    rest = rest.subarray(end);
  }
}

/** Returns the only page of a new database. A log without a snapshot applies to this page. */
export function emptyDatabase(): Uint8Array {
  const page = Buffer.alloc(PAGE_BYTES);
  page.write("SQLite format 3\0", "latin1");
  page.write("10000202004020200000000100000001", 16, "hex");
  page.write("00000001000000000d000000001000", 92, "hex");
  return page;
}

function readerOf(bytes: Uint8Array): Decoder {
  const reader = new Decoder(bytes);
  const version = reader.wholeNumber(0);
  if (version === FORMAT) return reader;
  throw formatUnsupported({ file: "The database", version, supported: FORMAT });
}

function readSummary(reader: Decoder): Summary {
  const pageCount = reader.wholeNumber(1);
  reader.string(); // the hash
  const { isCreated } = Object(reader.value());
  return { pageCount, isCreated };
}
