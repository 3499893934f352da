// Finds corruption in SQLite's files that SQLite itself misreads or ignores
// (https://sqlite.org/fileformat2.html).

import { closeSync, openSync, readSync, statSync } from "node:fs";

type Corruption = { readonly expected: string; readonly found: string };
type Checksum = readonly [number, number];

const walHeaderBytes = 32;
const frameHeaderBytes = 24;
const magicLittleEndian = 0x377f0682;
const magicBigEndian = 0x377f0683;

/**
 * Checks two fields of the database header. SQLite misreports corruption of them as a read-only
 * file or an invalid statement.
 *
 * Call this only while the database is closed: closing the file here would release SQLite's lock.
 */
export function findHeaderCorruption(path: string): Corruption | undefined {
  const header = Buffer.alloc(100);
  withFile(path, (descriptor) => readSync(descriptor, header, { position: 0 }));
  const version = header.readUint8(18);
  if (version > 2) {
    return { expected: "a write version up to 2 in the header", found: String(version) };
  }
  const format = header.readUint32BE(44);
  if (format > 4) {
    return { expected: "a schema format up to 4 in the header", found: String(format) };
  }
  return undefined;
}

/**
 * Finds corruption in the durable part of a write-ahead log. Returns undefined if there is no
 * corruption or no file. No process may write to the file meanwhile.
 *
 * SQLite treats the first invalid frame as the point of a crash, and drops everything after it.
 * That loses acknowledged writes if the frame was durable and the disk corrupted it later.
 *
 * Every commit is synced before the next frame is written. So if the invalid frame is followed by a
 * commit and then by another frame, the invalid frame was durable and no crash can have torn it.
 */
export function findWalCorruption(path: string): Corruption | undefined {
  const sizeBytes = statSync(path, { throwIfNoEntry: false })?.size ?? 0;
  if (sizeBytes <= walHeaderBytes) return undefined;
  return withFile(path, (descriptor) => scanWal(descriptor, sizeBytes));
}

/** Opens a file or directory for reading while `work` runs. */
export function withFile<Result>(path: string, work: (descriptor: number) => Result): Result {
  const descriptor = openSync(path, "r");
  try {
    return work(descriptor);
  } finally {
    closeSync(descriptor);
  }
}

function scanWal(descriptor: number, sizeBytes: number): Corruption | undefined {
  const header = Buffer.alloc(walHeaderBytes);
  readSync(descriptor, header, { position: 0 });
  const magic = header.readUint32BE(0);
  const littleEndian = magic === magicLittleEndian;
  let checksum = extend([0, 0], header.subarray(0, 24), littleEndian);
  // The header is synced before the first frame is written, so no crash explains an invalid header.
  if ((!littleEndian && magic !== magicBigEndian) || !isStored(checksum, header, 24)) {
    return { expected: "the header of a write-ahead log", found: "other content" };
  }
  const frame = Buffer.alloc(frameHeaderBytes + header.readUint32BE(8));
  let firstBad: number | undefined;
  let wasDurable = false;
  for (let number = 0; walHeaderBytes + (number + 1) * frame.length <= sizeBytes; number += 1) {
    readSync(descriptor, frame, { position: walHeaderBytes + number * frame.length });
    const hasFirstSalt = frame.readUint32BE(8) === header.readUint32BE(16);
    const hasSecondSalt = frame.readUint32BE(12) === header.readUint32BE(20);
    if (firstBad === undefined) {
      checksum = extend(checksum, frame.subarray(0, 8), littleEndian);
      checksum = extend(checksum, frame.subarray(frameHeaderBytes), littleEndian);
      if (hasFirstSalt && hasSecondSalt && isStored(checksum, frame, 16)) continue;
      firstBad = number;
    }
    // SQLite reuses the file with two new random salts. A leftover frame from before differs in
    // both salts, while a corrupted frame of the current log usually still has one of them.
    if (!hasFirstSalt && !hasSecondSalt) continue;
    if (wasDurable) {
      return {
        expected: `frame ${firstBad} of it as it was written`,
        found: `other bytes, with frame ${number} behind it`,
      };
    }
    // This field, the size of the database, is nonzero only in the last frame of a commit.
    wasDurable = frame.readUint32BE(4) !== 0;
  }
  return undefined;
}

/** Computes SQLite's checksum: two interdependent sums over pairs of words. */
function extend([first, second]: Checksum, bytes: Uint8Array, littleEndian: boolean): Checksum {
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  for (let at = 0; at < bytes.length; at += 8) {
    first = (first + view.getUint32(at, littleEndian) + second) >>> 0;
    second = (second + view.getUint32(at + 4, littleEndian) + first) >>> 0;
  }
  return [first, second];
}

function isStored([first, second]: Checksum, bytes: Buffer, at: number): boolean {
  return first === bytes.readUint32BE(at) && second === bytes.readUint32BE(at + 4);
}
