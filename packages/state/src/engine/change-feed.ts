// The latest committed writes, from which readers of the change feed get their pages. They are
// stored outside of the heap, as chunks of items in the format of `effects.ts`.
//
// The items and the borders of the chunks depend only on the committed effects, so all nodes have
// the same feed and write the same snapshots.

import { QuorateError } from "@quorate/contracts";
import { Decoder } from "../data/decoder.ts";
import type { Encoder } from "../data/encoder.ts";
import { readWrite, skipWrite } from "./effects.ts";

/**
 * The new value of a key as it is stored, or undefined if the key was deleted. The bytes are valid
 * until the next commit. They stay encoded, because the decoded values of one call could take a
 * gigabyte of the heap.
 */
export type StoredChange = { readonly key: string; readonly value: Uint8Array | undefined };

export type ChangesRequest = {
  /** The stored name of the table. */
  readonly table: string;
  /** Selects the calls after this revision. */
  readonly revision: number;
  /** The result ends with the first item that reaches this size. */
  readonly maxBytes: number;
};

export type ChangesPage = {
  /** One item for each call that wrote the table, oldest first. */
  readonly items: readonly {
    readonly revision: number;
    readonly writes: readonly StoredChange[];
  }[];
  /** The revision up to which the feed was read. Pass it to the next request. */
  readonly revision: number;
  /** True if the feed has later calls. This is possible even if `items` is empty. */
  readonly hasMore: boolean;
};

/** Holds whole items from `start` (inclusive) to `end` (exclusive). */
export type Chunk = {
  bytes: Uint8Array;
  start: number;
  end: number;
  lastRevision: number;
  /** True if a snapshot may still read the written bytes, so they must never change. */
  isCaptured: boolean;
};

export type ChunkHeader = Pick<Chunk, "start" | "lastRevision">;

const CHUNK_BYTES = 32 * 1024;
/** Enough buffers for the writes of a full batch. */
const MAX_SPARE_BUFFERS = 8;
/** A larger buffer is not kept, because `feedBytes` does not count spare buffers. */
const MAX_SPARE_BYTES = 1024 * 1024 + CHUNK_BYTES;
/** The share of a buffer that the items of a chunk should fill. */
const MIN_FILL = 0.9;
/** Limits the time that one request spends on skipping the items of other tables. */
const MAX_SCAN_BYTES = 512 * 1024;

export class ChangeFeed {
  /** The revision of the latest call that wrote, or 0. */
  lastRevision = 0;
  readonly #chunks: Chunk[] = [];
  #sizeBytes = 0;
  /**
   * The buffers of dropped chunks, for reuse. Allocating a new buffer for each chunk would cause
   * frequent full garbage collections.
   */
  readonly #spareBuffers: Uint8Array[] = [];
  /** For each table, the revision of its latest write that has left the feed. */
  readonly #dropped = new Map<string, number>();

  append(revision: number, item: Uint8Array): void {
    const chunk = this.#chunkFor(item.length);
    chunk.bytes.set(item, chunk.end);
    chunk.end += item.length;
    chunk.lastRevision = revision;
    this.lastRevision = revision;
    this.#sizeBytes += item.length;
  }

  /** Drops the oldest items until the others fit into `maxBytes`. */
  trim(maxBytes: number): void {
    while (this.#sizeBytes > maxBytes) {
      const [chunk] = this.#chunks;
      if (chunk === undefined) throw new Error(`a feed of ${this.#sizeBytes} bytes has no chunk`);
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

  /** Throws `QUORATE_CURSOR_EXPIRED` if a later write of the table has left the feed. */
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
        const { writes, sizeBytes } = readChanges(reader, table);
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

  /** Writes everything but the chunks, for a snapshot. */
  writeSummary(writer: Encoder): void {
    writer.values(this.lastRevision, this.#sizeBytes);
    writer.value(this.#dropped.size);
    for (const [table, revision] of this.#dropped) {
      writer.values(table, revision);
    }
  }

  /**
   * Reads the bytes of `writeSummary`. Call it after the last `loadChunk`. It compares the sizes,
   * because a lost chunk would be a gap that no reader could notice.
   */
  loadSummary(reader: Decoder): void {
    this.lastRevision = reader.wholeNumber(0);
    const sizeBytes = reader.wholeNumber(0);
    if (sizeBytes !== this.#sizeBytes) {
      reader.fail(`the change feed has ${this.#sizeBytes} bytes, not ${sizeBytes}`);
    }
    for (let count = reader.wholeNumber(0); count > 0; count -= 1) {
      this.#dropped.set(reader.string(), reader.wholeNumber(0));
    }
  }

  /**
   * Returns the current chunks for a snapshot. Later appends and trims do not affect the result.
   */
  captureChunks(): readonly Chunk[] {
    for (const chunk of this.#chunks) chunk.isCaptured = true;
    return this.#chunks.map((chunk) => ({ ...chunk }));
  }

  /**
   * Loads a chunk from a snapshot. The items keep their offsets, so this node begins its next
   * chunk at the same item as the other nodes.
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
    // Shrinks a chunk that was closed early. Otherwise large items could leave half of the memory
    // unused.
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

/** Returns the approximate size of a change in a page. */
export function sizeOfChange({ key, value }: StoredChange): number {
  return 32 + key.length + (value?.length ?? 0);
}

function readerOf({ bytes, start, end }: Chunk): Decoder {
  return new Decoder(bytes.subarray(start, end));
}

function skipWrites(reader: Decoder): void {
  for (let count = reader.wholeNumber(1); count > 0; count -= 1) {
    skipWrite(reader);
  }
}

function readChanges(reader: Decoder, table: string) {
  const writes: StoredChange[] = [];
  let sizeBytes = 0;
  for (let count = reader.wholeNumber(1); count > 0; count -= 1) {
    const write = readWrite(reader);
    if (write.table !== table) continue;
    writes.push({ key: write.key, value: write.value });
    sizeBytes += sizeOfChange(write);
  }
  return { writes, sizeBytes };
}

function cursorExpired({ table, revision }: ChangesRequest, oldestRevision: number): QuorateError {
  return new QuorateError({
    code: "QUORATE_CURSOR_EXPIRED",
    message:
      `the feed has the changes of table ${table} after revision ${oldestRevision}, ` +
      `but the cursor is at revision ${revision}`,
    details: { table, revision, oldestRevision },
  });
}
