// The wrapped store holds a manifest in place of the database pages, identifying the files that
// contain them. All numbers are little-endian.
//
//   "QSQLMAN1" · generation (8) · page count (4) · journal record count (4) · journal CRC-32 (4)

import { formatUnsupported } from "@quorate/contracts/adapter-kit";

export type Manifest = {
  readonly generation: number;
  readonly pageCount: number;
  readonly journal: JournalSummary;
};

/** A `recordCount` of 0 means that the snapshot doesn't have a journal. */
export type JournalSummary = { readonly recordCount: number; readonly checksum: number };

export const MANIFEST_BYTES = 28;
export const NO_JOURNAL: JournalSummary = { recordCount: 0, checksum: 0 };

const MAGIC = "QSQLMAN";
const VERSION = 1;

export function encodeManifest({ generation, pageCount, journal }: Manifest): Uint8Array {
  const bytes = Buffer.alloc(MANIFEST_BYTES);
  bytes.write(`${MAGIC}${VERSION}`, 0, "latin1");
  bytes.writeDoubleLE(generation, 8);
  bytes.writeUInt32LE(pageCount, 16);
  bytes.writeUInt32LE(journal.recordCount, 20);
  bytes.writeUInt32LE(journal.checksum, 24);
  return bytes;
}

/** Returns true if the snapshot starts with a manifest, regardless of its version. */
export function isManifest(start: Uint8Array): boolean {
  return start.length >= MANIFEST_BYTES && Buffer.from(MAGIC).equals(start.subarray(0, 7));
}

/**
 * Decodes the manifest, or returns undefined if the snapshot doesn't include a database. Assumes
 * that the wrapped store has already verified the bytes. Throws `QUORATE_VERSION_MISMATCH/files` if
 * the manifest was written by a newer release.
 */
export function decodeManifest(start: Uint8Array): Manifest | undefined {
  if (!isManifest(start)) return undefined;
  const bytes = Buffer.from(start);
  const version = Number.parseInt(bytes.toString("latin1", 7, 8), 36);
  if (version !== VERSION) {
    throw formatUnsupported({ file: "The database snapshot", version, supported: VERSION });
  }
  return {
    generation: bytes.readDoubleLE(8),
    pageCount: bytes.readUInt32LE(16),
    journal: { recordCount: bytes.readUInt32LE(20), checksum: bytes.readUInt32LE(24) },
  };
}
