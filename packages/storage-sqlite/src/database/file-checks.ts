// Detects kinds of file corruption that SQLite itself misreports or ignores. See
// https://sqlite.org/fileformat2.html for the file format.

import { closeSync, openSync, readSync, statSync } from "node:fs";

type Corruption = { readonly expected: string; readonly found: string };
type Checksum = readonly [number, number];

const walHeaderBytes = 32;
const frameHeaderBytes = 24;
const magicLittleEndian = 0x377f0682;
const magicBigEndian = 0x377f0683;

/**
 * Checks the write version and schema format in the database header. When these fields are corrupt,
 * SQLite misleadingly reports a read-only database or an invalid statement.
 *
 * Only call this while the database is closed, because closing our descriptor would release
 * SQLite's lock.
 */
export function findHeaderCorruption(path: string): Corruption | undefined {
  const header = Buffer.alloc(100);
  withFile(path, (descriptor) => readSync(descriptor, header, { position: 0 }));
  const version = header.readUint8(18);
  if (version > 2) {
    return { expected: "a write version of at most 2 in the header", found: String(version) };
  }
  const format = header.readUint32BE(44);
  if (format > 4) {
    return { expected: "a schema format of at most 4 in the header", found: String(format) };
  }
  return undefined;
}

/**
 * Looks for corruption in the durable part of a write-ahead log. Returns undefined if the file is
 * intact or doesn't exist. The result is only reliable if nothing is writing to the file.
 *
 * SQLite assumes that the first invalid frame was torn by a crash, and discards everything from
 * there on. If the frame was actually durable and got corrupted later, that loses acknowledged
 * writes.
 *
 * We can tell the difference because each commit is fsynced before the next frame is written. If
 * the invalid frame is followed by a commit and then another frame, it must have been durable, so a
 * crash can't have torn it.
 */
export function findWalCorruption(path: string): Corruption | undefined {
  const sizeBytes = statSync(path, { throwIfNoEntry: false })?.size ?? 0;
  if (sizeBytes <= walHeaderBytes) return undefined;
  return withFile(path, (descriptor) => scanWal(descriptor, sizeBytes));
}

/**
 * Opens a file or directory read-only, passes its descriptor to `work`, and closes it afterwards.
 */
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
  // SQLite fsyncs the header before writing the first frame, so a bad header can't be due to a
  // crash.
  if ((!littleEndian && magic !== magicBigEndian) || !isStored(checksum, header, 24)) {
    return { expected: "a write-ahead log header", found: "invalid content" };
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
    // Skip frames left over from before SQLite last reset the WAL. A reset changes both salts, so
    // stale frames match neither, whereas a corrupt current frame usually still matches at least
    // one.
    if (!hasFirstSalt && !hasSecondSalt) continue;
    if (wasDurable) {
      return {
        expected: `a valid frame ${firstBad}`,
        found: `invalid data, even though the log continues at frame ${number}`,
      };
    }
    // The database size field is only nonzero in the last frame of a commit.
    wasDurable = frame.readUint32BE(4) !== 0;
  }
  return undefined;
}

/**
 * Adds `bytes` to a running WAL checksum, which is two interdependent sums over pairs of 32-bit
 * words.
 */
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
