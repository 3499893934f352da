// The WAL index, which SQLite keeps in the file `-shm`. See "WAL-mode File Format", section 2.
//
// Its header tells a connection how many frames of the WAL are valid. So the engine decides what a
// connection sees by writing a header before the connection runs a statement. The rest of the file
// has the page number of each frame, and hash tables that find the frames of a page.
//
// All numbers have the byte order of the machine.

import { PAGE_BYTES } from "../pages/page.ts";
import { OpenFile } from "./open-file.ts";
import type { SharedView } from "./shared-view.ts";

/** A state of the database: the database file, and the first `frameCount` frames of the WAL. */
export type WalHeader = {
  readonly frameCount: number;
  /** The size of the database. */
  readonly pageCount: number;
  /** Both copies of the header, as they are in the file. */
  readonly bytes: Uint8Array;
};

const VERSION = 3_007_000;
const HEADER_WORDS = 12;
const HEADER_BYTES = 4 * HEADER_WORDS;
/** The positions of the header's 32-bit fields. */
const field = { version: 0, change: 2, frameCount: 4, pageCount: 5, checksum: 10 } as const;
const IS_INITIALISED_BYTE = 12;
const PAGE_SIZE_BYTE = 14;

/** The file consists of blocks. Each has page numbers in its first half, and a hash table. */
const BLOCK_BYTES = 32_768;
const BLOCK_FRAMES = 4096;
const HASH_SLOTS = 8192;
const HASH_FACTOR = 383;
/** In the first block, the headers and locks take the place of this many page numbers. */
const RESERVED_WORDS = 34;

export class WalIndex {
  readonly file: OpenFile;
  /** Present once another thread reads through this index. */
  sharedView: SharedView | undefined;
  readonly #block = new Uint8Array(BLOCK_BYTES);
  #shown: WalHeader | undefined;
  #lastChange = 0;
  /** The latest added frames, which are not in the file yet. They all belong to one block. */
  #unwritten: { readonly after: number; readonly pageNumbers: number[] } | undefined;

  /** SQLite must have created the file. */
  constructor(path: string) {
    this.file = new OpenFile(path, "existing");
  }

  /**
   * Returns a header with a new change counter. A connection keeps its cached pages while the
   * header stays equal, so two different states must never have equal headers.
   */
  newHeader({ frameCount, pageCount }: Omit<WalHeader, "bytes">): WalHeader {
    const words = new Uint32Array(2 * HEADER_WORDS);
    const bytes = new Uint8Array(words.buffer);
    this.#lastChange += 1;
    words[field.version] = VERSION;
    words[field.change] = this.#lastChange;
    bytes[IS_INITIALISED_BYTE] = 1;
    new Uint16Array(words.buffer, PAGE_SIZE_BYTE, 1).fill(PAGE_BYTES);
    words[field.frameCount] = frameCount;
    words[field.pageCount] = pageCount;
    words.set(checksumOfHeader(words), field.checksum);
    words.copyWithin(HEADER_WORDS, 0, HEADER_WORDS);
    return { frameCount, pageCount, bytes };
  }

  /**
   * Makes the next statement of every connection see this state. None can read the header while it
   * is half written: another thread does so only during an offer.
   */
  show(header: WalHeader): void {
    // Even if this header is shown already, the writer may be about to commit another one.
    this.sharedView?.settleOffer();
    this.#writeUnwritten();
    if (header === this.#shown) return;
    this.file.write(header.bytes, 0);
    this.#shown = header;
  }

  /** Returns the header that SQLite has written at its last commit, or else the shown header. */
  readHeader(): WalHeader {
    const bytes = new Uint8Array(2 * HEADER_BYTES);
    this.file.read(bytes, 0);
    const words = new Uint32Array(bytes.buffer);
    const frameCount = words[field.frameCount] ?? 0;
    if (this.#shown?.frameCount === frameCount) return this.#shown;
    this.#lastChange = words[field.change] ?? 0;
    this.#shown = { frameCount, pageCount: words[field.pageCount] ?? 0, bytes };
    return this.#shown;
  }

  /** Returns the page numbers of the `count` frames that follow the first `after` frames. */
  pageNumbers(after: number, count: number): Uint32Array {
    this.#writeUnwritten();
    const pageNumbers = new Uint32Array(count);
    for (let done = 0; done < count; ) {
      const { blockStart, word } = placeAfter(after + done);
      const taken = Math.min(count - done, BLOCK_FRAMES - word);
      const target = new Uint8Array(pageNumbers.buffer, 4 * done, 4 * taken);
      this.file.read(target, blockStart + 4 * word);
      done += taken;
    }
    return pageNumbers;
  }

  /**
   * Adds frames after the first `after` frames, and removes all later frames.
   *
   * A change of the file moves a whole block, so it waits until a connection needs it. Only a new
   * block is written at once: a full disk must delay the write that needs it, and fail no read.
   */
  add(after: number, pageNumbers: Uint32Array): void {
    const unwritten = this.#unwritten;
    const isSequel = unwritten && after === unwritten.after + unwritten.pageNumbers.length;
    const { word } = placeAfter(after);
    const needsNewBlock = word === 0 || word + pageNumbers.length > BLOCK_FRAMES;
    if (!isSequel || needsNewBlock) this.#writeUnwritten();
    if (needsNewBlock) {
      this.#write(after, pageNumbers);
      return;
    }
    this.#unwritten ??= { after, pageNumbers: [] };
    this.#unwritten.pageNumbers.push(...pageNumbers);
  }

  close(): void {
    this.file.close();
  }

  #writeUnwritten(): void {
    if (this.#unwritten === undefined) return;
    this.#write(this.#unwritten.after, Uint32Array.from(this.#unwritten.pageNumbers));
    this.#unwritten = undefined;
  }

  #write(after: number, pageNumbers: Uint32Array): void {
    for (let done = 0; done < pageNumbers.length; ) {
      const place = placeAfter(after + done);
      const taken = pageNumbers.subarray(done, done + BLOCK_FRAMES - place.word);
      this.#addToBlock(place, taken);
      done += taken.length;
    }
  }

  #addToBlock({ blockStart, word }: Place, added: Uint32Array): void {
    const firstWord = blockStart === 0 ? RESERVED_WORDS : 0;
    const pageNumbers = new Uint32Array(this.#block.buffer, 0, BLOCK_FRAMES).subarray(firstWord);
    const slots = new Uint16Array(this.#block.buffer, 4 * BLOCK_FRAMES, HASH_SLOTS);
    const content = this.#block.subarray(4 * firstWord);
    let count = word - firstWord;
    this.file.read(content, blockStart + 4 * firstWord);
    // The entries of undone frames would make SQLite take a new frame for another page.
    if (count === 0 || pageNumbers[count] !== 0) {
      pageNumbers.fill(0, count);
      slots.set(slots.map((position) => (position > count ? 0 : position)));
    }
    for (const pageNumber of added) {
      pageNumbers[count] = pageNumber;
      count += 1;
      let slot = (pageNumber * HASH_FACTOR) % HASH_SLOTS;
      while (slots[slot] !== 0) slot = (slot + 1) % HASH_SLOTS;
      slots[slot] = count;
    }
    this.file.write(content, blockStart + 4 * firstWord);
  }
}

type Place = { readonly blockStart: number; readonly word: number };

/** Returns where the page number of the frame after the first `frameCount` frames is stored. */
function placeAfter(frameCount: number): Place {
  const position = RESERVED_WORDS + frameCount;
  const blockStart = Math.floor(position / BLOCK_FRAMES) * BLOCK_BYTES;
  return { blockStart, word: position % BLOCK_FRAMES };
}

/** "Database File Format", section 4.2. */
function checksumOfHeader(words: Uint32Array): [number, number] {
  let first = 0;
  let second = 0;
  for (let at = 0; at < field.checksum; at += 2) {
    first = (first + (words[at] ?? 0) + second) >>> 0;
    second = (second + (words[at + 1] ?? 0) + first) >>> 0;
  }
  return [first, second];
}
