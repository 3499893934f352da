// Writes and loads snapshots of the committed state. A snapshot is a sequence of chunks, each
// starting with a byte that identifies its kind, in this order:
//
//   records …   a chunk from the record store
//   feed …      the header for a change feed chunk
//   end         feed summary · checksum of all records
//
// Each feed header is followed by a chunk containing the items it describes. That chunk doesn't
// have a kind byte, which saves us from having to copy the items.

import { fullCodeOf, messageOf, QuorateError } from "@quorate/contracts";
import { Decoder } from "../data/decoder.ts";
import { Encoder } from "../data/encoder.ts";
import { isSameChecksum } from "../store/checksum.ts";
import type { Chunk, ChunkHeader } from "./change-feed.ts";
import type { CommittedTables } from "./committed-tables.ts";
import { describeChecksum, readChecksum, writeChecksum } from "./effects.ts";

const kinds = { records: 1, feed: 2, end: 3 } as const;

/** Captures the current state. Chunks are built lazily, so writes can continue in the meantime. */
export function takeSnapshot({ store, feed }: CommittedTables): Iterable<Uint8Array> {
  const end = new Encoder();
  end.byte(kinds.end);
  feed.writeSummary(end);
  writeChecksum(end, store.checksum);
  const records = store.snapshot();
  const chunks = chunksOf(records, feed.captureChunks(), end.take());
  const iterator: IterableIterator<Uint8Array> = {
    [Symbol.iterator]: () => iterator,
    next: () => chunks.next(),
    // A generator doesn't run its cleanup code if it was never started, so release the store's
    // snapshot here. Otherwise the store would keep copying every modified record forever.
    return: () => {
      records.return?.();
      return chunks.return(undefined);
    },
  };
  return iterator;
}

/**
 * Loads a snapshot into an empty state. Throws `QUORATE_SNAPSHOT_CORRUPT` or
 * `QUORATE_VERSION_MISMATCH/log`.
 */
export async function loadSnapshot(
  state: CommittedTables,
  chunks: AsyncIterable<Uint8Array>,
): Promise<void> {
  const loader = new Loader(state);
  for await (const chunk of chunks) {
    try {
      loader.load(chunk);
    } catch (error) {
      throw fullCodeOf(error) === "QUORATE_INPUT_INVALID/malformedBytes"
        ? corrupt(messageOf(error))
        : error;
    }
  }
  if (!loader.hasEnded) throw corrupt("the final chunk is missing");
}

function* chunksOf(
  records: Iterator<Uint8Array>,
  feedChunks: readonly Chunk[],
  lastChunk: Uint8Array,
): Generator<Uint8Array, undefined> {
  const writer = new Encoder();
  for (let next = records.next(); next.done !== true; next = records.next()) {
    writer.byte(kinds.records);
    writer.raw(next.value);
    yield writer.take();
  }
  for (const { bytes, start, end, lastRevision } of feedChunks) {
    writer.values(kinds.feed, lastRevision, start);
    yield writer.take();
    yield bytes.subarray(start, end);
  }
  yield lastChunk;
}

class Loader {
  hasEnded = false;
  readonly #state: CommittedTables;
  /** Set after reading a feed header, to indicate that the next chunk contains its items. */
  #header: ChunkHeader | undefined;

  constructor(state: CommittedTables) {
    this.#state = state;
  }

  load(chunk: Uint8Array): void {
    if (this.hasEnded) throw corrupt("there is extra data after the final chunk");
    if (this.#header !== undefined) {
      this.#state.feed.loadChunk(this.#header, chunk);
      this.#header = undefined;
      return;
    }
    const reader = new Decoder(chunk);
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
    const { store, feed } = this.#state;
    feed.loadSummary(reader);
    const expected = readChecksum(reader);
    reader.end();
    if (!isSameChecksum(store.checksum, expected)) {
      const actual = describeChecksum(store.checksum);
      throw corrupt(`the record checksum is ${actual}, expected ${describeChecksum(expected)}`);
    }
    this.hasEnded = true;
  }
}

function unknownKind(kind: number): QuorateError {
  const message = `the table snapshot contains a chunk of unknown kind ${kind}`;
  return new QuorateError({ code: "QUORATE_VERSION_MISMATCH", reason: "log", message });
}

function corrupt(problem: string): QuorateError {
  const message = `the table snapshot is corrupted: ${problem}`;
  return new QuorateError({ code: "QUORATE_SNAPSHOT_CORRUPT", message });
}
