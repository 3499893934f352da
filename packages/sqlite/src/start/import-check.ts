// Checks the `from` file for corruption before it's imported. Afterwards would be too late, because
// the corrupted pages would have valid checksums on every node. The offsets and sizes come from
// sections 1.3 and 4 of SQLite's "Database File Format".

import { closeSync, openSync, readSync, realpathSync, statSync } from "node:fs";
import type { DatabaseSync } from "node:sqlite";
import { pathExists } from "@quorate/storage-file/internal";

const SQLITE_ERROR = 1;
const WAL_HEADER_BYTES = 32;
const FRAME_HEADER_BYTES = 24;

type Sums = readonly [number, number];

/**
 * Throws an error describing the problem if the file is corrupted. `source` must be an open
 * connection to `path`.
 */
export function checkImport(path: string, source: DatabaseSync): void {
  const pageBytes = Number(source.prepare("pragma page_size").get()?.["page_size"]);
  const { size } = statSync(path);
  // SQLite pads a truncated page with zeros, and its integrity checks won't notice if the missing
  // bytes were part of a value.
  if (size % pageBytes !== 0) {
    throw new Error(
      `it is truncated: its size (${size} bytes) isn't a multiple of the page size ` +
        `(${pageBytes} bytes)`,
    );
  }
  const walPath = `${realpathSync(path)}-wal`;
  if (pathExists(walPath)) checkWal(walPath, pageBytes);
  const problem = firstProblemOf(source);
  if (problem !== "ok") throw new Error(`it is corrupted: ${problem.replaceAll("\n", " ")}`);
}

function firstProblemOf(source: DatabaseSync): string {
  const run = (check: string) => String(source.prepare(`pragma ${check}(1)`).get()?.[check]);
  try {
    return run("integrity_check");
  } catch (error) {
    // Fall back to `quick_check`, since an index may use a function that's only defined in the
    // application that created the file.
    if (Object(error).errcode !== SQLITE_ERROR) throw error;
    return run("quick_check");
  }
}

/**
 * Validates the WAL. SQLite silently ignores everything from the first invalid frame onwards, so a
 * damaged WAL would lose commits without any error.
 */
function checkWal(path: string, pageBytes: number): void {
  const descriptor = openSync(path, "r");
  try {
    const problem = problemOfWal((into) => readSync(descriptor, into), pageBytes);
    if (problem !== undefined) throw new Error(`"${path}" ${problem}, so commits may be missing`);
  } finally {
    closeSync(descriptor);
  }
}

function problemOfWal(readNext: (into: Buffer) => number, pageBytes: number): string | undefined {
  const header = Buffer.alloc(WAL_HEADER_BYTES);
  if (readNext(header) === 0) return undefined;
  const isBigEndian = header.readUInt32BE(0) % 2 === 1;
  let sums = addUp(header.subarray(0, 24), [0, 0], isBigEndian);
  if (!areStored(sums, header.subarray(24))) return "has a corrupted header";

  const frame = Buffer.alloc(FRAME_HEADER_BYTES + pageBytes);
  let isValid = true;
  for (let length = readNext(frame); length > 0; length = readNext(frame)) {
    // A frame with a different salt is left over from before the last checkpoint.
    const isCurrent = frame.subarray(8, 16).equals(header.subarray(16, 24));
    if (length < frame.length) return isValid && isCurrent ? "is truncated" : undefined;
    sums = addUp(frame.subarray(0, 8), sums, isBigEndian);
    sums = addUp(frame.subarray(FRAME_HEADER_BYTES), sums, isBigEndian);
    isValid &&= isCurrent && areStored(sums, frame.subarray(16));
    // Rolled-back transactions also leave invalid frames behind, but never a commit frame, so only
    // an invalid commit frame indicates corruption.
    const endsCommit = frame.readUInt32BE(4) !== 0;
    if (!isValid && isCurrent && endsCommit) return "has a corrupted frame";
  }
  return undefined;
}

function addUp(bytes: Buffer, before: Sums, isBigEndian: boolean): Sums {
  const wordAt = (at: number) => (isBigEndian ? bytes.readUInt32BE(at) : bytes.readUInt32LE(at));
  let [first, second] = before;
  for (let at = 0; at < bytes.length; at += 8) {
    first = (first + wordAt(at) + second) >>> 0;
    second = (second + wordAt(at + 4) + first) >>> 0;
  }
  return [first, second];
}

function areStored([first, second]: Sums, bytes: Buffer): boolean {
  return bytes.readUInt32BE(0) === first && bytes.readUInt32BE(4) === second;
}
