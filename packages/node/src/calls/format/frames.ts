// Snapshot framing. Snapshots are written in chunks, but the store doesn't have to preserve chunk
// boundaries, so each chunk is prefixed with a header:
//
//   section (1 byte) · length (4 bytes) · chunk

import { QuorateError } from "@quorate/contracts";

const HEADER_BYTES = 5;
/**
 * Stops a corrupted length field from causing a multi-gigabyte allocation. Real chunks are much
 * smaller.
 */
const MAX_CHUNK_BYTES = 256 * 1024 * 1024;

/** Prefixes each chunk with a frame header. */
export function* framed(section: number, chunks: Iterable<Uint8Array>): Generator<Uint8Array> {
  for (const chunk of chunks) {
    const header = new Uint8Array(HEADER_BYTES);
    header[0] = section;
    new DataView(header.buffer).setUint32(1, chunk.length);
    yield header;
    yield chunk;
  }
}

export function snapshotCorrupt(problem: string, cause?: unknown): QuorateError {
  return new QuorateError({
    code: "QUORATE_SNAPSHOT_CORRUPT",
    message: `failed to read the state snapshot: ${problem}`,
    cause,
  });
}

/** Reads the sections of a snapshot in order. */
export class FrameReader {
  readonly #source: AsyncIterator<Uint8Array>;
  #unread: Uint8Array = new Uint8Array(0);
  /** The next chunk's header, if we've already peeked at it. */
  #header: Uint8Array | undefined;

  constructor(source: AsyncIterable<Uint8Array>) {
    this.#source = source[Symbol.asyncIterator]();
  }

  /**
   * Returns the section that the next chunk belongs to, or undefined at the end of the snapshot.
   */
  async nextSection(): Promise<number | undefined> {
    if (this.#header === undefined && (await this.#hasMore())) {
      this.#header = await this.#read(HEADER_BYTES);
    }
    return this.#header?.[0];
  }

  /**
   * Returns true if the bytes where the next header should be start with the given ASCII prefix.
   */
  async startsWith(prefix: string): Promise<boolean> {
    await this.nextSection();
    return String.fromCodePoint(...(this.#header ?? [])).startsWith(prefix);
  }

  /** Yields chunks until the end of the given section. */
  async *chunks(section: number): AsyncGenerator<Uint8Array> {
    while ((await this.nextSection()) === section && this.#header !== undefined) {
      const length = new DataView(this.#header.buffer).getUint32(1);
      if (length > MAX_CHUNK_BYTES) {
        throw snapshotCorrupt(`a chunk has an invalid length of ${length} bytes`);
      }
      this.#header = undefined;
      yield await this.#read(length);
    }
  }

  async close(): Promise<void> {
    await this.#source.return?.();
  }

  async #read(length: number): Promise<Uint8Array> {
    const bytes = new Uint8Array(length);
    let filled = 0;
    while (filled < length) {
      if (!(await this.#hasMore())) throw snapshotCorrupt("the data ends in the middle of a chunk");
      const taken = this.#unread.subarray(0, length - filled);
      bytes.set(taken, filled);
      filled += taken.length;
      this.#unread = this.#unread.subarray(taken.length);
    }
    return bytes;
  }

  async #hasMore(): Promise<boolean> {
    while (this.#unread.length === 0) {
      const next = await this.#source.next();
      if (next.done === true) return false;
      this.#unread = next.value;
    }
    return true;
  }
}
