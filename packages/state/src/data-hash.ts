// A running hash of plain data. It hashes values, not their encoding, so that equal data has the same hash in every notation.
// It detects servers whose states differ, but does not protect against forgery.

import type { Data } from "./data.ts";
import { writeUtf8 } from "./utf8.ts";

/** A hash of 64 bits, as two numbers of 32. */
export type HashParts = readonly [high: number, low: number];

const seed: HashParts = [0x2545f491, 0x4f6cdd1d];
const highFactor = 0x9e3779b1;
const lowFactor = 0x85ebca6b;
const scratch = new DataView(new ArrayBuffer(8));
/** Longer text is hashed as UTF-8, four bytes at a step, in pieces. Both in UTF-16 code units. */
const LONG_TEXT = 64;
const PIECE = 16 * 1024;
const pieceBytes = new Uint8Array(3 * PIECE);
const pieceWords = new DataView(pieceBytes.buffer);
/** Begins each value, so that `1`, `"1"` and `[1]` differ. */
const kind = {
  undefined: 1,
  null: 2,
  false: 3,
  true: 4,
  integer: 5,
  number: 6,
  bigint: 7,
  text: 8,
  bytes: 9,
  array: 10,
  object: 11,
};

/** Folds values into 64 bits, one after the other. */
export class DataHash {
  #high = seed[0];
  #low = seed[1];
  #markedHigh = 0;
  #markedLow = 0;

  get parts(): HashParts {
    return [this.#high, this.#low];
  }

  set parts([high, low]: HashParts) {
    this.#high = high;
    this.#low = low;
  }

  /** Half of the hash. Reading it allocates nothing. */
  get low(): number {
    return this.#low | 0;
  }

  /** Remembers the present hash. */
  mark(): void {
    this.#markedHigh = this.#high;
    this.#markedLow = this.#low;
  }

  /** Returns to the hash that `mark` remembered. */
  rewind(): void {
    this.#high = this.#markedHigh;
    this.#low = this.#markedLow;
  }

  /** 16 hexadecimal digits. */
  toString(): string {
    return [this.#high, this.#low]
      .map((part) => (part >>> 0).toString(16).padStart(8, "0"))
      .join("");
  }

  /** Folds in a number of 32 bits. */
  add(number: number): void {
    this.#high = Math.imul(((this.#high << 5) | (this.#high >>> 27)) ^ number, highFactor);
    const low = Math.imul(this.#low ^ number, lowFactor);
    this.#low = low ^ (low >>> 15);
  }

  addText(text: string): void {
    if (text.length > LONG_TEXT) return this.#addLongText(text);
    let high = this.#high | 0;
    let low = this.#low | 0;
    for (let at = 1; at < text.length; at += 2) {
      const unit = text.charCodeAt(at - 1) | (text.charCodeAt(at) << 16);
      high = Math.imul(((high << 5) | (high >>> 27)) ^ unit, highFactor);
      low = Math.imul(low ^ unit, lowFactor);
      low ^= low >>> 15;
    }
    this.#high = high;
    this.#low = low;
    this.add(
      text.length % 2 === 0 ? text.length : text.length | (text.charCodeAt(text.length - 1) << 16),
    );
  }

  /** Folds in a value. Objects that differ only in the order of their members are equal. */
  addValue(value: Data | undefined): void {
    switch (typeof value) {
      case "number":
        if ((value | 0) === value) {
          this.add(kind.integer);
          return this.add(value);
        }
        this.add(kind.number);
        scratch.setFloat64(0, value);
        return this.#addScratch();
      case "string":
        this.add(kind.text);
        return this.addText(value);
      case "boolean":
        return this.add(value ? kind.true : kind.false);
      case "bigint":
        this.add(kind.bigint);
        scratch.setBigInt64(0, value);
        return this.#addScratch();
      case "undefined":
        return this.add(kind.undefined);
      default:
        return this.#addObject(value);
    }
  }

  #addObject(value: object | null): void {
    if (value === null) return this.add(kind.null);
    if (value instanceof Uint8Array) {
      this.add(kind.bytes);
      return this.#addBytes(
        new DataView(value.buffer, value.byteOffset, value.length),
        value.length,
      );
    }
    if (Array.isArray(value)) {
      this.add(kind.array);
      for (const item of value) this.addValue(item);
      return this.add(value.length);
    }
    // Each member is hashed alone and the sums are folded in: a sum does not depend on the order.
    const high = this.#high;
    const low = this.#low;
    let sumHigh = 0;
    let sumLow = 0;
    for (const name in value) {
      if (!Object.prototype.hasOwnProperty.call(value, name)) continue;
      this.#high = seed[0];
      this.#low = seed[1];
      this.addText(name);
      this.addValue((value as Readonly<Record<string, Data>>)[name]); // all other data was handled above
      sumHigh = (sumHigh + this.#high) | 0;
      sumLow = (sumLow + this.#low) | 0;
    }
    this.#high = high;
    this.#low = low;
    this.add(kind.object);
    this.add(sumHigh);
    this.add(sumLow);
  }

  #addLongText(text: string): void {
    for (let at = 0; at < text.length; at += PIECE) {
      const piece = text.slice(at, at + PIECE);
      // A piece may begin or end with half a surrogate pair, which UTF-8 loses.
      this.add(piece.charCodeAt(0) | (piece.charCodeAt(piece.length - 1) << 16));
      this.#addBytes(pieceWords, writeUtf8(pieceBytes, piece, 0));
    }
    this.add(text.length);
  }

  #addBytes(words: DataView, length: number): void {
    let at = 0;
    let high = this.#high | 0;
    let low = this.#low | 0;
    for (; at + 4 <= length; at += 4) {
      const word = words.getInt32(at, true);
      high = Math.imul(((high << 5) | (high >>> 27)) ^ word, highFactor);
      low = Math.imul(low ^ word, lowFactor);
      low ^= low >>> 15;
    }
    this.#high = high;
    this.#low = low;
    for (; at < length; at += 1) this.add(words.getUint8(at));
    this.add(length);
  }

  #addScratch(): void {
    this.add(scratch.getInt32(0));
    this.add(scratch.getInt32(4));
  }
}

/** Returns the hash of one value. */
export function hashOf(value: Data | undefined): HashParts {
  const hash = new DataHash();
  hash.addValue(value);
  return hash.parts;
}

/** Returns true if two values have the same hash. */
export function haveSameHash(one: Data | undefined, other: Data | undefined): boolean {
  return isSameHash(hashOf(one), hashOf(other));
}

/** Returns true if two hashes are equal. */
export function isSameHash(one: HashParts, other: HashParts | undefined): boolean {
  return one[0] === other?.[0] && one[1] === other[1];
}

/** The hash of a state after all entries up to an index, in 16 hexadecimal digits. */
export type StateHash = { readonly index: number; readonly hash: string };

/** An index of the log, with 32 bits of the state's hash before its entry. */
export type EntryHash = {
  readonly index: number;
  readonly hash: number;
  /** The path of its command, or its kind, such as `batch` for different commands. Undefined if the state did not apply it. */
  readonly command: string | undefined;
};

/** Equal on all servers, or they have no index in common. */
const INTERVAL = 1024;
const MAX_KEPT = 64;
const MAX_ENTRIES = MAX_KEPT * INTERVAL;

/**
 * The hashes of a state at fixed indexes, which servers compare because their states change all the time. They are part of
 * snapshots. The hashes of the latest single entries show where a difference began; they are only in memory.
 */
export class HashHistory {
  #kept: readonly StateHash[] = [];
  #nextIndex = INTERVAL;
  /** Two rings with a slot for each index. They grow to `MAX_ENTRIES`, so that a short log needs little memory. */
  readonly #entryHashes: number[] = [];
  readonly #commands: (string | undefined)[] = [];
  /** The number of slots that were written, and the index of the last one. */
  #written = 0;
  #lastIndex = 0;

  get kept(): readonly StateHash[] {
    return this.#kept;
  }

  set kept(hashes: readonly StateHash[]) {
    this.#kept = hashes;
    this.#nextIndex = (hashes.at(-1)?.index ?? 0) + INTERVAL;
  }

  /** Called before the entry at `index` is applied. Entries without a command are not applied, so indexes may be missing. */
  beforeEntry(index: number, hash: DataHash, command: string | undefined): void {
    const missing = this.#written === 0 ? 0 : Math.min(index - this.#lastIndex - 1, MAX_ENTRIES);
    for (let left = missing; left >= 0; left -= 1) {
      const slot = this.#written++ % MAX_ENTRIES;
      this.#entryHashes[slot] = hash.low;
      this.#commands[slot] = left === 0 ? command : undefined;
    }
    this.#lastIndex = index;
    if (index <= this.#nextIndex) return;
    const passedIndex = index - 1 - ((index - 1) % INTERVAL);
    this.kept = [...this.#kept.slice(1 - MAX_KEPT), { index: passedIndex, hash: hash.toString() }];
  }

  /** See `ReplicatedState.entryHashes`. */
  entriesUpTo(index: number): readonly EntryHash[] {
    if (index >= this.#lastIndex) return [];
    const from = Math.max(index - INTERVAL, this.#lastIndex - this.#entryHashes.length) + 1;
    return Array.from({ length: index + 2 - from }, (_, at) => {
      const slot = (this.#written - 1 - (this.#lastIndex - from - at)) % MAX_ENTRIES;
      return {
        index: from + at,
        hash: this.#entryHashes[slot] ?? 0,
        command: this.#commands[slot],
      };
    });
  }
}
