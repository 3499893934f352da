// The pieces of a snapshot. The first byte of a piece is its kind.
//
//   records …   a piece of the record store
//   feed …      a chunk of the change feed
//   end         summary of the feed · checksum of all records

import { codeOf, QuorateError } from "@quorate/contracts";
import { messageOf } from "@quorate/contracts/adapter-kit";
import { DataReader, DataWriter } from "../encoding.ts";
import { isSameChecksum } from "../store/checksum.ts";
import { type Chunk, writeChunk } from "./change-feed.ts";
import type { CommittedState } from "./committed-state.ts";
import { describeChecksum, readChecksum, writeChecksum } from "./effects.ts";

const kinds = { records: 1, feed: 2, end: 3 } as const;

/** Captures the state of this moment. The pieces are made on demand. */
export function takeSnapshot({ store, feed }: CommittedState): Iterable<Uint8Array> {
  const end = new DataWriter();
  end.byte(kinds.end);
  feed.writeSummary(end);
  writeChecksum(end, store.checksum);
  const records = store.snapshot();
  const pieces = piecesOf(records, feed.captureChunks(), end.take());
  const iterator: IterableIterator<Uint8Array> = {
    [Symbol.iterator]: () => iterator,
    next: () => pieces.next(),
    // A generator that has not started would not tell the store to stop copying on write.
    return: () => {
      records.return?.();
      return pieces.return(undefined);
    },
  };
  return iterator;
}

/** Fills an empty state. Throws `QUORATE_SNAPSHOT_CORRUPT` or `QUORATE_VERSION_UNKNOWN`. */
export async function loadSnapshot(
  state: CommittedState,
  pieces: AsyncIterable<Uint8Array>,
): Promise<void> {
  let hasEnded = false;
  for await (const piece of pieces) {
    if (hasEnded) throw corrupt("a piece follows the last one");
    try {
      loadPiece(state, new DataReader(piece));
    } catch (error) {
      throw codeOf(error) === "QUORATE_BYTES_MALFORMED" ? corrupt(messageOf(error)) : error;
    }
    hasEnded = piece[0] === kinds.end;
  }
  if (!hasEnded) throw corrupt("its last piece is missing");
}

function* piecesOf(
  records: Iterator<Uint8Array>,
  chunks: readonly Chunk[],
  end: Uint8Array,
): Generator<Uint8Array, undefined> {
  const writer = new DataWriter();
  for (let next = records.next(); next.done !== true; next = records.next()) {
    writer.byte(kinds.records);
    writer.raw(next.value);
    yield writer.take();
  }
  for (const chunk of chunks) {
    writer.byte(kinds.feed);
    writeChunk(writer, chunk);
    yield writer.take();
  }
  yield end;
}

function loadPiece({ store, feed }: CommittedState, reader: DataReader): void {
  const kind = reader.byte();
  if (kind === kinds.records) return store.load(reader.rest());
  if (kind === kinds.feed) return feed.loadChunk(reader);
  if (kind !== kinds.end) {
    const message = `the snapshot of the tables has a piece of the unknown kind ${kind}`;
    throw new QuorateError({ code: "QUORATE_VERSION_UNKNOWN", message });
  }
  feed.loadSummary(reader);
  const expected = readChecksum(reader);
  reader.end();
  if (!isSameChecksum(store.checksum, expected)) {
    const actual = describeChecksum(store.checksum);
    throw corrupt(`its records have the checksum ${actual}, not ${describeChecksum(expected)}`);
  }
}

function corrupt(problem: string): QuorateError {
  const message = `the snapshot of the tables is damaged: ${problem}`;
  return new QuorateError({ code: "QUORATE_SNAPSHOT_CORRUPT", message });
}
