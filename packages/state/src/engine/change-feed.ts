// Retains the most recent committed writes, which are used to build pages for change feed readers.
// The writes are stored off-heap in chunks, using the item format from `effects.ts`.
//
// Both the items and the chunk boundaries depend only on the committed effects, so every node has
// an identical feed and writes identical snapshots.

import { QuorateError } from "@quorate/contracts";
import { Decoder } from "../data/decoder.ts";
import type { Encoder } from "../data/encoder.ts";
import { readWrite, skipWrite } from "./effects.ts";

/**
 * A key's new value in encoded form, or undefined if the key was deleted. The bytes are only valid
 * until the next commit. We leave them encoded because the decoded values from a single call could
 * take up a gigabyte of heap.
 */
export type StoredChange = { readonly key: string; readonly value: Uint8Array | undefined };

export type ChangesRequest = {
  /** The table's stored name. */
  readonly table: string;
  /** Only return the writes to keys that start with this prefix. */
  readonly prefix?: string | undefined;
  /** Only calls after this revision are returned. */
  readonly revision: number;
  /** The result is cut off after the item that takes it to this size. */
  readonly maxBytes: number;
};

export type ChangesPage = {
  /** One item for each call that wrote any of the requested keys, oldest first. */
  readonly items: readonly {
    readonly revision: number;
    readonly writes: readonly StoredChange[];
  }[];
  /** The revision that the feed has been read up to. Pass it in the next request. */
  readonly revision: number;
  /** True if the feed contains later calls, which can happen even when `items` is empty. */
  readonly hasMore: boolean;
};

/** A buffer holding complete items from `start` (inclusive) to `end` (exclusive). */
export type Chunk = {
  bytes: Uint8Array;
  start: number;
  end: number;
  lastRevision: number;
  /**
   * True if a snapshot may still be reading this chunk, in which case its bytes must never be
   * overwritten.
   */
  isCaptured: boolean;
};

export type ChunkHeader = Pick<Chunk, "start" | "lastRevision">;

const CHUNK_BYTES = 32 * 1024;
/** Enough buffers to hold a full batch of writes. */
const MAX_SPARE_BUFFERS = 8;
/** Larger buffers aren't kept for reuse, because spare buffers don't count towards `feedBytes`. */
const MAX_SPARE_BYTES = 1024 * 1024 + CHUNK_BYTES;
/** The minimum fraction of its buffer that a chunk should fill. */
const MIN_FILL = 0.9;
/** Limits how long one request can spend skipping over items for other keys. */
const MAX_SCAN_BYTES = 512 * 1024;
/** The minimum number of milestones that the feed passes between adding an item and dropping it. */
const MIN_MILESTONES = 8;
/**
 * Every change takes time to process, however small it is. Without this overhead, a page of tiny
 * changes would block the event loop for much longer than a page of large ones.
 */
const CHANGE_OVERHEAD_BYTES = 256;

export class ChangeFeed {
  /** The revision of the most recent call that wrote anything, or 0 if there hasn't been one. */
  lastRevision = 0;
  /**
   * A recent revision, which advances in large steps as the feed grows. Readers whose prefix is
   * quiet get a new cursor each time, long before their previous one could expire. Unlike the
   * items, this may differ between nodes.
   */
  milestone = 0;
  #bytesSinceMilestone = 0;
  readonly #chunks: Chunk[] = [];
  #sizeBytes = 0;
  /**
   * Buffers from dropped chunks, kept for reuse. Allocating a new buffer for every chunk would
   * trigger frequent full garbage collections.
   */
  readonly #spareBuffers: Uint8Array[] = [];
  /** The revision of each table's most recent write that has been trimmed from the feed. */
  readonly #dropped = new Map<string, number>();

  append(revision: number, item: Uint8Array): void {
    const chunk = this.#chunkFor(item.length);
    chunk.bytes.set(item, chunk.end);
    chunk.end += item.length;
    chunk.lastRevision = revision;
    this.lastRevision = revision;
    this.#sizeBytes += item.length;
    this.#bytesSinceMilestone += item.length;
  }

  /** Advances `milestone` if it's due, and drops the oldest items that exceed `maxBytes`. */
  trim(maxBytes: number): void {
    if (this.#bytesSinceMilestone >= Math.min(maxBytes / MIN_MILESTONES, MAX_SCAN_BYTES)) {
      this.milestone = this.lastRevision;
      this.#bytesSinceMilestone = 0;
    }
    while (this.#sizeBytes > maxBytes) {
      const [chunk] = this.#chunks;
      if (chunk === undefined) {
        throw new Error(
          `the change feed should hold ${this.#sizeBytes} bytes, but it has no chunks`,
        );
      }
      const reader = readerOf(chunk);
      while (!reader.isAtEnd && this.#sizeBytes - reader.offset > maxBytes) {
        const revision = reader.wholeNumber(0);
        for (let count = reader.wholeNumber(1); count > 0; count -= 1) {
          this.#dropped.set(skipWrite(reader), revision);
        }
      }
      chunk.start += reader.offset;
      this.#sizeBytes -= reader.offset;
      if (reader.isAtEnd) {
        this.#chunks.shift();
        this.#recycle(chunk);
      }
    }
  }

  /**
   * Throws `QUORATE_CURSOR_EXPIRED` if any of the table's writes after the requested revision have
   * already been trimmed.
   */
  changesAfter(request: ChangesRequest): ChangesPage {
    const { table, maxBytes } = request;
    const dropped = this.#dropped.get(table);
    if (dropped !== undefined && request.revision < dropped) throw cursorExpired(request, dropped);
    const items: ChangesPage["items"][number][] = [];
    let { revision } = request;
    let itemBytes = 0;
    let scannedBytes = 0;
    const first = this.#chunks.findLastIndex((chunk) => chunk.lastRevision <= request.revision) + 1;
    for (const chunk of this.#chunks.slice(first)) {
      const reader = readerOf(chunk);
      while (!reader.isAtEnd) {
        const itemRevision = reader.wholeNumber(0);
        if (itemRevision <= revision) {
          skipWrites(reader);
          continue;
        }
        const { writes, sizeBytes } = readChanges(reader, request);
        revision = itemRevision;
        if (writes.length === 0) continue;
        items.push({ revision, writes });
        itemBytes += sizeBytes;
        if (itemBytes >= maxBytes) {
          return { items, revision, hasMore: revision < this.lastRevision };
        }
      }
      scannedBytes += reader.offset;
      if (scannedBytes >= Math.max(MAX_SCAN_BYTES, maxBytes)) {
        return { items, revision, hasMore: revision < this.lastRevision };
      }
    }
    return { items, revision: Math.max(revision, this.lastRevision), hasMore: false };
  }

  /** Writes the feed's metadata (everything except the chunks) for a snapshot. */
  writeSummary(writer: Encoder): void {
    writer.values(this.lastRevision, this.#sizeBytes);
    writer.value(this.#dropped.size);
    for (const [table, revision] of this.#dropped) {
      writer.values(table, revision);
    }
  }

  /**
   * Loads the metadata written by `writeSummary`. Call this after the last `loadChunk`. It verifies
   * the total size, because a missing chunk would leave a gap that readers couldn't detect.
   */
  loadSummary(reader: Decoder): void {
    this.lastRevision = reader.wholeNumber(0);
    this.milestone = this.lastRevision;
    const sizeBytes = reader.wholeNumber(0);
    if (sizeBytes !== this.#sizeBytes) {
      reader.fail(`the change feed has ${this.#sizeBytes} bytes, expected ${sizeBytes}`);
    }
    for (let count = reader.wholeNumber(0); count > 0; count -= 1) {
      this.#dropped.set(reader.string(), reader.wholeNumber(0));
    }
  }

  /**
   * Captures the current chunks for a snapshot. The result isn't affected by later appends or
   * trims.
   */
  captureChunks(): readonly Chunk[] {
    for (const chunk of this.#chunks) chunk.isCaptured = true;
    return this.#chunks.map((chunk) => ({ ...chunk }));
  }

  /**
   * Loads a chunk from a snapshot. The items keep their original offsets so that this node starts
   * its next chunk at the same item as every other node.
   */
  loadChunk({ start, lastRevision }: ChunkHeader, items: Uint8Array): void {
    const chunk = this.#addChunk(start + items.length);
    chunk.bytes.set(items, start);
    Object.assign(chunk, { start, end: start + items.length, lastRevision });
    this.#sizeBytes += items.length;
  }

  #chunkFor(itemBytes: number): Chunk {
    const last = this.#chunks.at(-1);
    const hasRoom = last !== undefined && last.end + itemBytes <= CHUNK_BYTES;
    return hasRoom ? last : this.#addChunk(itemBytes);
  }

  #addChunk(minBytes: number): Chunk {
    const last = this.#chunks.at(-1);
    // Shrink the previous chunk if it's being closed early. Otherwise large items could cause half
    // of the allocated memory to be wasted.
    if (last !== undefined && last.end < MIN_FILL * CHUNK_BYTES) {
      last.bytes = last.bytes.slice(0, last.end);
    }
    const bytes = this.#takeBuffer(Math.max(CHUNK_BYTES, minBytes));
    const chunk = { bytes, start: 0, end: 0, lastRevision: 0, isCaptured: false };
    this.#chunks.push(chunk);
    return chunk;
  }

  #takeBuffer(minBytes: number): Uint8Array {
    const fits = ({ length }: Uint8Array) => length >= minBytes && minBytes >= MIN_FILL * length;
    const position = this.#spareBuffers.findLastIndex(fits);
    const [spare] = position < 0 ? [] : this.#spareBuffers.splice(position, 1);
    return spare ?? new Uint8Array(minBytes);
  }

  #recycle({ bytes, isCaptured }: Chunk): void {
    if (isCaptured || bytes.length < CHUNK_BYTES || bytes.length > MAX_SPARE_BYTES) return;
    this.#spareBuffers.push(bytes);
    if (this.#spareBuffers.length > MAX_SPARE_BUFFERS) this.#spareBuffers.shift();
  }
}

/** Returns how many bytes a change counts for in a page. */
export function sizeOfChange({ key, value }: StoredChange): number {
  return CHANGE_OVERHEAD_BYTES + key.length + (value?.length ?? 0);
}

function readerOf({ bytes, start, end }: Chunk): Decoder {
  return new Decoder(bytes.subarray(start, end));
}

function skipWrites(reader: Decoder): void {
  for (let count = reader.wholeNumber(1); count > 0; count -= 1) {
    skipWrite(reader);
  }
}

function readChanges(reader: Decoder, { table, prefix = "" }: ChangesRequest) {
  const writes: StoredChange[] = [];
  let sizeBytes = 0;
  for (let count = reader.wholeNumber(1); count > 0; count -= 1) {
    const write = readWrite(reader);
    if (write.table !== table || !write.key.startsWith(prefix)) continue;
    writes.push({ key: write.key, value: write.value });
    sizeBytes += sizeOfChange(write);
  }
  return { writes, sizeBytes };
}

function cursorExpired({ table, revision }: ChangesRequest, oldestRevision: number): QuorateError {
  return new QuorateError({
    code: "QUORATE_CURSOR_EXPIRED",
    message:
      `the cursor is at revision ${revision}, but the feed only retains changes to table ` +
      `"${table}" after revision ${oldestRevision}`,
    details: { table, revision, oldestRevision },
  });
}
