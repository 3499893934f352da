// Presents a committed snapshot as a `whole` stream that supports random access. The header is
// generated on the fly, the records are read from the database files, and the remainder comes from
// the wrapped store.

import {
  messageOf,
  QuorateError,
  type SnapshotReader,
  type StoredSnapshot,
} from "@quorate/contracts";
import {
  encodeHeader,
  endOfRecords,
  HEADER_BYTES,
  RECORD_BYTES,
  type StreamHeader,
} from "../pages/page-stream.ts";
import { savedPath, type StoreDirectory } from "./directory.ts";
import type { Manifest } from "./manifest.ts";
import type { PageFiles } from "./page-files.ts";
import { batchesOf, type PageRange, verifyPages } from "./records.ts";
import type { Committed } from "./recovery.ts";
import { SavedPages } from "./saved-pages.ts";

type Parts = {
  readonly place: StoreDirectory;
  /** Gives each concurrent reader its own temporary file name. */
  readonly id: number;
  readonly manifest: Manifest;
  /** The offset in `wrapped` at which the non-database part of the snapshot starts. */
  readonly prefixBytes: number;
  readonly wrapped: SnapshotReader;
  readonly files: PageFiles;
};

/**
 * Returns a snapshot's metadata as readers see it. The checksum is omitted, because computing it
 * would mean reading every page.
 */
export function describeWhole({ stored, manifest, prefixBytes }: Committed): StoredSnapshot {
  if (manifest === undefined) return stored;
  const { clusterId, index, term, configuration } = stored;
  const sizeBytes = endOfRecords(headerOf(manifest)) + stored.sizeBytes - prefixBytes;
  return { clusterId, index, term, configuration, sizeBytes };
}

/**
 * Takes ownership of `wrapped` and `files`, and closes or releases them when the stream is closed.
 */
export class WholeStream implements SnapshotReader {
  readonly snapshot: StoredSnapshot;
  readonly #parts: Parts;
  readonly #header: StreamHeader;
  readonly #saved: SavedPages;

  constructor(parts: Parts) {
    const { place, id, manifest, prefixBytes, wrapped, files } = parts;
    const { pageCount } = manifest;
    this.snapshot = describeWhole({ stored: wrapped.snapshot, manifest, prefixBytes });
    this.#parts = parts;
    this.#header = headerOf(manifest);
    this.#saved = new SavedPages({ place, path: savedPath(place, id), files, pageCount });
  }

  /** Reads a byte range, which must lie entirely within the stream. */
  async read(offsetBytes: number, lengthBytes: number): Promise<Uint8Array> {
    const bytes = new Uint8Array(lengthBytes);
    const endBytes = offsetBytes + lengthBytes;
    /**
     * Given a chunk that starts at stream offset `startBytes`, copies the part that overlaps the
     * requested range.
     */
    const put = (chunk: Uint8Array, startBytes: number): void => {
      const part = chunk.subarray(Math.max(0, offsetBytes - startBytes), endBytes - startBytes);
      bytes.set(part, Math.max(0, startBytes - offsetBytes));
    };
    put(encodeHeader(this.#header), 0);
    for (const range of batchesOf(this.#pagesBetween({ offsetBytes, endBytes }))) {
      const records = await this.#saved.read(range);
      verifyRepairable(records, this.#parts.files.paths.pages);
      put(records, HEADER_BYTES + (range.firstPage - 1) * RECORD_BYTES);
    }
    const restOffset = endOfRecords(this.#header);
    const startBytes = Math.max(offsetBytes, restOffset);
    if (startBytes < endBytes) {
      const wrappedOffset = this.#parts.prefixBytes + startBytes - restOffset;
      put(await this.#parts.wrapped.read(wrappedOffset, endBytes - startBytes), startBytes);
    }
    return bytes;
  }

  /** Preserves pages that a checkpoint is about to overwrite or truncate. Never rejects. */
  async save(generation: number, ranges: readonly PageRange[]): Promise<void> {
    if (generation === this.#header.generation) await this.#saved.save(ranges);
  }

  async close(): Promise<void> {
    await this.#saved.close();
    await this.#parts.files.release();
    await this.#parts.wrapped.close();
  }

  /** Returns the pages whose records overlap the given byte range of the stream. */
  #pagesBetween(span: { readonly offsetBytes: number; readonly endBytes: number }): PageRange {
    const before = Math.max(0, Math.floor((span.offsetBytes - HEADER_BYTES) / RECORD_BYTES));
    const touched = Math.ceil((span.endBytes - HEADER_BYTES) / RECORD_BYTES);
    const lastPage = Math.min(touched, this.#header.pageCount);
    return { firstPage: before + 1, pageCount: Math.max(0, lastPage - before) };
  }
}

/**
 * Like `verifyPages`, but throws a retryable error, because the engine repairs corrupted pages and
 * a later read may succeed.
 */
function verifyRepairable(records: Uint8Array, file: string): void {
  try {
    verifyPages(records, file);
  } catch (cause) {
    throw new QuorateError({
      code: "QUORATE_SNAPSHOT_CORRUPT",
      message: messageOf(cause),
      hint: "Check the disk. A running node will automatically fetch the page from another node.",
      details: { file },
      retryable: true,
      cause,
    });
  }
}

function headerOf({ generation, pageCount }: Manifest): StreamHeader {
  return { kind: "whole", pageCount, recordCount: pageCount, generation };
}
