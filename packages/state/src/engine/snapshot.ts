// Writes and loads a snapshot of the committed state. A snapshot is a series of pieces in this
// order, and the first byte of a piece is its kind:
//
//   records …   a piece of the record store
//   feed …      the header of a chunk of the change feed
//   end         summary of the feed · checksum of all records
//
// Each feed header is followed by a piece with the items of its chunk. That piece has no kind, so
// that the items need not be copied.

import { fullCodeOf, messageOf, QuorateError } from "@quorate/contracts";
import { Decoder } from "../data/decoder.ts";
import { Encoder } from "../data/encoder.ts";
import { isSameChecksum } from "../store/checksum.ts";
import type { Chunk, ChunkHeader } from "./change-feed.ts";
import type { CommittedTables } from "./committed-tables.ts";
import { describeChecksum, readChecksum, writeChecksum } from "./effects.ts";

const kinds = { records: 1, feed: 2, end: 3 } as const;

/** Captures the current state. The pieces are built on demand, while writes continue. */
export function takeSnapshot({ store, feed }: CommittedTables): Iterable<Uint8Array> {
  const end = new Encoder();
  end.byte(kinds.end);
  feed.writeSummary(end);
  writeChecksum(end, store.checksum);
  const records = store.snapshot();
  const pieces = piecesOf(records, feed.captureChunks(), end.take());
  const iterator: IterableIterator<Uint8Array> = {
    [Symbol.iterator]: () => iterator,
    next: () => pieces.next(),
    // A generator that has not started runs no cleanup. So the store's snapshot is released here,
    // or the store would copy every changed record forever.
    return: () => {
      records.return?.();
      return pieces.return(undefined);
    },
  };
  return iterator;
}

/** Fills an empty state. Throws `QUORATE_SNAPSHOT_CORRUPT` or `QUORATE_VERSION_MISMATCH/log`. */
export async function loadSnapshot(
  state: CommittedTables,
  pieces: AsyncIterable<Uint8Array>,
): Promise<void> {
  const loader = new Loader(state);
  for await (const piece of pieces) {
    try {
      loader.load(piece);
    } catch (error) {
      throw fullCodeOf(error) === "QUORATE_INPUT_INVALID/malformedBytes"
        ? corrupt(messageOf(error))
        : error;
    }
  }
  if (!loader.hasEnded) throw corrupt("its last piece is missing");
}

function* piecesOf(
  records: Iterator<Uint8Array>,
  chunks: readonly Chunk[],
  lastPiece: Uint8Array,
): Generator<Uint8Array, undefined> {
  const writer = new Encoder();
  for (let next = records.next(); next.done !== true; next = records.next()) {
    writer.byte(kinds.records);
    writer.raw(next.value);
    yield writer.take();
  }
  for (const { bytes, start, end, lastRevision } of chunks) {
    writer.values(kinds.feed, lastRevision, start);
    yield writer.take();
    yield bytes.subarray(start, end);
  }
  yield lastPiece;
}

class Loader {
  hasEnded = false;
  readonly #state: CommittedTables;
  /** Present if the next piece holds the items of the chunk with this header. */
  #header: ChunkHeader | undefined;

  constructor(state: CommittedTables) {
    this.#state = state;
  }

  load(piece: Uint8Array): void {
    if (this.hasEnded) throw corrupt("a piece follows the last one");
    if (this.#header !== undefined) {
      this.#state.feed.loadChunk(this.#header, piece);
      this.#header = undefined;
      return;
    }
    const reader = new Decoder(piece);
    const kind = reader.byte();
    switch (kind) {
      case kinds.records:
        this.#state.store.load(reader.rest());
        break;
      case kinds.feed:
        this.#header = { lastRevision: reader.wholeNumber(0), start: reader.wholeNumber(0) };
        reader.end();
        break;
      case kinds.end:
        this.#loadEnd(reader);
        break;
      default:
        throw unknownKind(kind);
    }
  }

  #loadEnd(reader: Decoder): void {
    const { store, feed, hashes } = this.#state;
    feed.loadSummary(reader);
    const expected = readChecksum(reader);
    reader.end();
    if (!isSameChecksum(store.checksum, expected)) {
      const actual = describeChecksum(store.checksum);
      throw corrupt(`its records have the checksum ${actual}, not ${describeChecksum(expected)}`);
    }
    hashes.add(feed.lastRevision, expected);
    this.hasEnded = true;
  }
}

function unknownKind(kind: number): QuorateError {
  const message = `the snapshot of the tables has a piece of the unknown kind ${kind}`;
  return new QuorateError({ code: "QUORATE_VERSION_MISMATCH", reason: "log", message });
}

function corrupt(problem: string): QuorateError {
  const message = `the snapshot of the tables is corrupted: ${problem}`;
  return new QuorateError({ code: "QUORATE_SNAPSHOT_CORRUPT", message });
}
