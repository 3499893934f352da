// Encodes and reads snapshot files, which consist of a header followed by blocks of content. See
// docs/reference/log-format.md for details.
//
// Each block has its own checksum, so we can verify any range without reading the whole file. This
// stops a leader from sending followers data that was corrupted on disk after `load`.

import { join } from "node:path";
import { crc32 } from "node:zlib";
import type { SnapshotPosition, ChecksummedSnapshot } from "@quorate/contracts";
import { formatUnsupported, snapshotCorrupt } from "@quorate/contracts/adapter-kit";
import {
  type FileSystem,
  type OpenFile,
  type Place,
  readBytes,
  readFile,
  withFile,
} from "../disk/file-system.ts";
import { beginsWith, CRC_BYTES, getUint53, setUint53, viewOf } from "../bytes.ts";

/** The number of content bytes in each block. The last block may be shorter. */
export const BLOCK_BYTES: number = 64 * 1024;
export const SNAPSHOT_ID_BYTES = 16;
export const snapshotName: RegExp = /^snapshot-(\d{16})\.bin$/;
export const unfinishedSnapshotName: RegExp = /^snapshot-\d{16}-\d+\.tmp$/;

const SNAPSHOT_FORMAT_VERSION = 1;
const magic = Buffer.from("QUOSNAP\n");
/** The size of the fixed part of the header, which comes before the JSON. */
const fixedBytes = 68;
const maxHeaderBytes = 1024 * 1024;
const verifiedAtOnceBytes = 1024 * 1024;

/** A snapshot file's path and decoded header. */
export type SnapshotFile = {
  readonly path: string;
  readonly stored: ChecksummedSnapshot;
  /** A random ID assigned when the snapshot is started, and mixed into each block's checksum. */
  readonly id: Uint8Array;
  readonly headerBytes: number;
};

/** The part of the header that is stored as JSON. */
type Cluster = Pick<SnapshotPosition, "clusterId" | "configuration">;

export function snapshotPath({ directory }: Place, index: number, ending = ".bin"): string {
  return join(directory, `snapshot-${String(index).padStart(16, "0")}${ending}`);
}

/** Computes the header size up front, so that blocks can be written before the header is. */
export function headerBytesOf(position: SnapshotPosition): number {
  return fixedBytes + encodeCluster(position).length + CRC_BYTES;
}

/** Returns the file offset where a block starts. */
export function blockStart(headerBytes: number, block: number): number {
  return headerBytes + block * (BLOCK_BYTES + CRC_BYTES);
}

/**
 * Computes a block's checksum. Mixing in the snapshot ID and block number lets us detect blocks
 * that were written at the wrong offset or left over from another snapshot.
 */
export function blockCrc(id: Uint8Array, block: number, content: Uint8Array): number {
  const blockNumber = new Uint8Array(8);
  setUint53(viewOf(blockNumber), 0, block);
  return crc32(content, crc32(blockNumber, crc32(id)));
}

/**
 * Encodes a snapshot's blocks using a single reusable buffer. Allocating a buffer per block would
 * trigger several full garbage collections for each snapshot.
 */
export class BlockEncoder {
  readonly #id: Uint8Array;
  readonly #bytes = new Uint8Array(BLOCK_BYTES + CRC_BYTES);

  constructor(id: Uint8Array) {
    this.#id = id;
  }

  /** Returns `content` followed by its checksum. The result is only valid until the next call. */
  encode(block: number, content: Uint8Array): Uint8Array {
    this.#bytes.set(content);
    viewOf(this.#bytes).setUint32(content.length, blockCrc(this.#id, block, content), true);
    return this.#bytes.subarray(0, content.length + CRC_BYTES);
  }
}

export function encodeSnapshotHeader(stored: ChecksummedSnapshot, id: Uint8Array): Uint8Array {
  const cluster = encodeCluster(stored);
  const bytes = new Uint8Array(fixedBytes + cluster.length + CRC_BYTES);
  const view = viewOf(bytes);
  bytes.set(magic, 0);
  view.setUint32(8, SNAPSHOT_FORMAT_VERSION, true);
  view.setUint32(12, bytes.length, true);
  setUint53(view, 16, stored.index);
  setUint53(view, 24, stored.term);
  setUint53(view, 32, stored.sizeBytes);
  view.setUint32(40, stored.checksum, true);
  view.setUint32(44, BLOCK_BYTES, true);
  bytes.set(id, 48);
  view.setUint32(64, cluster.length, true);
  bytes.set(cluster, fixedBytes);
  const crcAt = bytes.length - CRC_BYTES;
  view.setUint32(crcAt, crc32(bytes.subarray(0, crcAt)), true);
  return bytes;
}

/** Reads and validates the header of the snapshot at `index`. */
export async function openSnapshotFile(place: Place, index: number): Promise<SnapshotFile> {
  const path = snapshotPath(place, index);
  const bytes = await readFile(place.fileSystem, path, maxHeaderBytes);
  const corrupt = (found: string, expected = "a snapshot header") =>
    snapshotCorrupt({ file: path, offset: 0, expected, found });
  if (bytes.length < fixedBytes + CRC_BYTES) throw corrupt(`${bytes.length} bytes`);
  if (!beginsWith(bytes, magic)) throw corrupt("the wrong magic number");
  const view = viewOf(bytes);
  const headerBytes = view.getUint32(12, true);
  const crcAt = headerBytes - CRC_BYTES;
  if (crcAt < fixedBytes || headerBytes > bytes.length) {
    throw corrupt(`a header of ${headerBytes} bytes`);
  }
  if (crc32(bytes.subarray(0, crcAt)) !== view.getUint32(crcAt, true)) {
    throw corrupt("a header with a bad checksum");
  }
  const version = view.getUint32(8, true);
  if (version !== SNAPSHOT_FORMAT_VERSION) {
    throw formatUnsupported({ file: path, version, supported: SNAPSHOT_FORMAT_VERSION });
  }
  const foundIndex = getUint53(view, 16);
  if (foundIndex !== index) {
    throw corrupt(`a snapshot at index ${foundIndex}`, `a snapshot at index ${index}`);
  }
  const json = new TextDecoder().decode(bytes.subarray(fixedBytes, crcAt));
  // The cast is safe because the checksum shows that `encodeCluster` wrote these bytes.
  const { clusterId, configuration } = JSON.parse(json) as Cluster;
  const stored = {
    clusterId,
    index,
    term: getUint53(view, 24),
    configuration,
    sizeBytes: getUint53(view, 32),
    checksum: view.getUint32(40, true),
  };
  return { path, stored, id: bytes.slice(48, 48 + SNAPSHOT_ID_BYTES), headerBytes };
}

/**
 * Reads a range of the snapshot's content, verifying the checksum of every block it touches. The
 * range must start before the end of the content.
 */
export async function readContent(
  file: OpenFile,
  { path, stored, id, headerBytes }: SnapshotFile,
  { offsetBytes, lengthBytes }: { readonly offsetBytes: number; readonly lengthBytes: number },
): Promise<Uint8Array> {
  const bytesIn = (block: number): number =>
    Math.min(BLOCK_BYTES, stored.sizeBytes - block * BLOCK_BYTES);
  const end = Math.min(offsetBytes + lengthBytes, stored.sizeBytes);
  const firstBlock = Math.floor(offsetBytes / BLOCK_BYTES);
  const lastBlock = Math.floor((end - 1) / BLOCK_BYTES);
  const start = blockStart(headerBytes, firstBlock);
  const lastBlockEnd = blockStart(headerBytes, lastBlock) + bytesIn(lastBlock) + CRC_BYTES;
  const raw = await readBytes(file, { position: start, length: lastBlockEnd - start });
  const view = viewOf(raw);
  const content = new Uint8Array(end - offsetBytes);
  for (let block = firstBlock; block <= lastBlock; block += 1) {
    const at = blockStart(headerBytes, block) - start;
    const length = bytesIn(block);
    const bytes = raw.subarray(at, at + length);
    const isWhole = at + length + CRC_BYTES <= raw.length;
    if (!isWhole || view.getUint32(at + length, true) !== blockCrc(id, block, bytes)) {
      const reason = isWhole ? "a bad checksum" : "the end of the file";
      throw snapshotCorrupt({
        file: path,
        offset: start + at,
        expected: `block ${block}`,
        found: reason,
      });
    }
    const blockOffset = block * BLOCK_BYTES;
    const from = Math.max(0, offsetBytes - blockOffset);
    content.set(bytes.subarray(from, end - blockOffset), blockOffset + from - offsetBytes);
  }
  return content;
}

/** Reads an entire snapshot file, and throws if its size or checksums don't match the header. */
export function verifySnapshotFile(fileSystem: FileSystem, snapshot: SnapshotFile): Promise<void> {
  const { path, stored, headerBytes } = snapshot;
  return withFile(fileSystem, { path, mode: "read" }, async (file) => {
    const fileBytes =
      headerBytes + stored.sizeBytes + Math.ceil(stored.sizeBytes / BLOCK_BYTES) * CRC_BYTES;
    const foundBytes = await file.sizeBytes();
    if (foundBytes !== fileBytes) {
      const offset = Math.min(foundBytes, fileBytes);
      const expected = `a file of ${fileBytes} bytes`;
      throw snapshotCorrupt({ file: path, offset, expected, found: `${foundBytes} bytes` });
    }
    let checksum = 0;
    for (let offsetBytes = 0; offsetBytes < stored.sizeBytes; offsetBytes += verifiedAtOnceBytes) {
      const range = { offsetBytes, lengthBytes: verifiedAtOnceBytes };
      const content = await readContent(file, snapshot, range);
      checksum = crc32(content, checksum);
    }
    if (checksum === stored.checksum) return;
    const expected = `content with checksum ${stored.checksum}`;
    throw snapshotCorrupt({
      file: path,
      offset: 0,
      expected,
      found: `content with checksum ${checksum}`,
    });
  });
}

function encodeCluster({ clusterId, configuration }: Cluster): Uint8Array {
  return new TextEncoder().encode(JSON.stringify({ clusterId, configuration }));
}
