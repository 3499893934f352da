// The backup file format, which is also used for HTTP downloads: one line of JSON metadata followed
// by the raw snapshot bytes.

import { createReadStream } from "node:fs";
import { stat } from "node:fs/promises";
import { crc32 } from "node:zlib";
import { codeOf, QuorateError, type ChecksummedSnapshot } from "@quorate/contracts";
import type { SnapshotSource } from "@quorate/raft";

/** The metadata stored in a backup file's header line. */
export type SavedSnapshot = ChecksummedSnapshot & {
  readonly format: typeof format;
  readonly version: number;
  /** The cluster name. `node` is the member that the snapshot came from. */
  readonly cluster: string;
  readonly node: string;
};

const format = "quorate-snapshot";
const version = 1;
const maxHeaderBytes = 1024 * 1024;
const newline = 10;

/** Encodes a backup file's header line. */
export function encodeHeader(
  of: ChecksummedSnapshot & { readonly cluster: string; readonly node: string },
): Uint8Array {
  const { cluster, clusterId, node, index, term, configuration, sizeBytes, checksum } = of;
  const header = {
    format,
    version,
    cluster,
    clusterId,
    node,
    index,
    term,
    configuration,
    sizeBytes,
    checksum,
  };
  return new TextEncoder().encode(`${JSON.stringify(header)}\n`);
}

/**
 * Opens a backup file. The checksum isn't verified here because the snapshot store does that.
 * Rejects with `QUORATE_SNAPSHOT_CORRUPT` if the header or file size is wrong.
 */
export async function openSnapshotFile(
  file: string,
): Promise<SnapshotSource & { readonly saved: SavedSnapshot }> {
  const { header, sizeBytes } = await readHeader(file);
  const saved = parseHeader(file, header);
  const start = header.byteLength + 1;
  const found = sizeBytes - start;
  if (found !== saved.sizeBytes) {
    throw corrupt(file, `expected ${saved.sizeBytes} bytes of state, found ${found}`);
  }
  return { saved, snapshot: saved, chunks: () => createReadStream(file, { start }) };
}

/**
 * Verifies a backup file's checksum and returns its metadata. Rejects with
 * `QUORATE_SNAPSHOT_CORRUPT` if the file is corrupt.
 */
export async function verifySnapshotFile(file: string): Promise<SavedSnapshot> {
  const { saved, chunks } = await openSnapshotFile(file);
  let checksum = 0;
  for await (const chunk of chunks()) checksum = crc32(chunk, checksum);
  if (checksum === saved.checksum) return saved;
  throw corrupt(file, `expected checksum ${hex(saved.checksum)}, found ${hex(checksum)}`);
}

function hex(checksum: number): string {
  return checksum.toString(16).padStart(8, "0");
}

async function readHeader(
  file: string,
): Promise<{ readonly header: Uint8Array; readonly sizeBytes: number }> {
  try {
    const { size } = await stat(file);
    const buffer = Buffer.concat(
      await createReadStream(file, { end: maxHeaderBytes - 1 }).toArray(),
    );
    const end = buffer.indexOf(newline);
    if (end === -1) throw corrupt(file, "the header line is missing");
    return { header: buffer.subarray(0, end), sizeBytes: size };
  } catch (cause) {
    const isDirectory = codeOf(cause) === "EISDIR";
    if (!isDirectory && codeOf(cause) !== "ENOENT") throw cause;
    const hint =
      "Specify a file written by `quorate snapshot save` or `quorate backup`. If you meant to " +
      "use an archive, check that its path is correct and that it's mounted.";
    throw new QuorateError<string>({
      code: "QUORATE_CONFIG_INVALID",
      message: isDirectory
        ? `"${file}" is a directory, not a file`
        : `file "${file}" doesn't exist`,
      hint,
      cause,
    });
  }
}

function parseHeader(file: string, bytes: Uint8Array): SavedSnapshot {
  let saved: SavedSnapshot | null;
  try {
    saved = JSON.parse(new TextDecoder().decode(bytes)); // the fields are validated below
  } catch {
    throw corrupt(file, "the header line isn't valid JSON");
  }
  if (saved?.format !== format) throw corrupt(file, "it isn't a Quorate snapshot");
  if (saved.version !== version) {
    const message =
      `"${file}" uses format version ${String(saved.version)}, but this version of Quorate ` +
      `only supports format version ${version}`;
    const hint = "Use the version of Quorate that wrote it, or a later one.";
    throw new QuorateError({ code: "QUORATE_VERSION_MISMATCH", reason: "files", message, hint });
  }
  const numbers = [saved.index, saved.term, saved.sizeBytes, saved.checksum];
  const isComplete = numbers.every((number) => Number.isSafeInteger(number) && number >= 0);
  const { voters } = saved.configuration ?? {};
  const names = [saved.cluster, saved.clusterId, saved.node];
  const hasOrigin = names.every((name) => typeof name === "string" && name !== "");
  if (isComplete && hasOrigin && saved.index >= 1 && Array.isArray(voters)) return saved;
  throw corrupt(file, "the header has missing or invalid fields");
}

function corrupt(file: string, why: string): QuorateError {
  const hint = "This file is incomplete, corrupt or not a snapshot. Use a different backup file.";
  return new QuorateError({
    code: "QUORATE_SNAPSHOT_CORRUPT",
    message: `can't use "${file}": ${why}`,
    hint,
  });
}
