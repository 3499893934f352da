// The framing of a snapshot. A snapshot is written in pieces, but a store returns its bytes in
// chunks of any size. So each piece has a header:
//
//   section (one byte) · length (four bytes) · piece

import { QuorateError } from "@quorate/contracts";

const HEADER_BYTES = 5;
/** Far above the largest real piece. It keeps a corrupted length from allocating gigabytes. */
const MAX_PIECE_BYTES = 256 * 1024 * 1024;

/** Yields each piece after its header. */
export function* framed(section: number, pieces: Iterable<Uint8Array>): Generator<Uint8Array> {
  for (const piece of pieces) {
    const header = new Uint8Array(HEADER_BYTES);
    header[0] = section;
    new DataView(header.buffer).setUint32(1, piece.length);
    yield header;
    yield piece;
  }
}

export function snapshotCorrupt(problem: string, cause?: unknown): QuorateError {
  return new QuorateError({
    code: "QUORATE_SNAPSHOT_CORRUPT",
    message: `the snapshot of the state cannot be read: ${problem}`,
    hint: "move the data directory aside, and let the other servers bring this one up to date",
    cause,
  });
}

/** Reads the sections of a snapshot in order. */
export class FrameReader {
  readonly #chunks: AsyncIterator<Uint8Array>;
  #unread: Uint8Array = new Uint8Array(0);
  /** The header of the next piece, if it has already been read. */
  #header: Uint8Array | undefined;

  constructor(chunks: AsyncIterable<Uint8Array>) {
    this.#chunks = chunks[Symbol.asyncIterator]();
  }

  /** Returns the section of the next piece; undefined at the end. */
  async nextSection(): Promise<number | undefined> {
    if (this.#header === undefined && (await this.#hasMore())) {
      this.#header = await this.#read(HEADER_BYTES);
    }
    return this.#header?.[0];
  }

  /** Returns true if the bytes in place of the next header begin with this ASCII string. */
  async startsWith(prefix: string): Promise<boolean> {
    await this.nextSection();
    return String.fromCodePoint(...(this.#header ?? [])).startsWith(prefix);
  }

  /** Yields the next pieces as long as they belong to this section. */
  async *pieces(section: number): AsyncGenerator<Uint8Array> {
    while ((await this.nextSection()) === section && this.#header !== undefined) {
      const length = new DataView(this.#header.buffer).getUint32(1);
      if (length > MAX_PIECE_BYTES) throw snapshotCorrupt(`a piece has ${length} bytes`);
      this.#header = undefined;
      yield await this.#read(length);
    }
  }

  async close(): Promise<void> {
    await this.#chunks.return?.();
  }

  async #read(length: number): Promise<Uint8Array> {
    const bytes = new Uint8Array(length);
    let filled = 0;
    while (filled < length) {
      if (!(await this.#hasMore())) throw snapshotCorrupt("it ends within a piece");
      const taken = this.#unread.subarray(0, length - filled);
      bytes.set(taken, filled);
      filled += taken.length;
      this.#unread = this.#unread.subarray(taken.length);
    }
    return bytes;
  }

  async #hasMore(): Promise<boolean> {
    while (this.#unread.length === 0) {
      const chunk = await this.#chunks.next();
      if (chunk.done === true) return false;
      this.#unread = chunk.value;
    }
    return true;
  }
}
