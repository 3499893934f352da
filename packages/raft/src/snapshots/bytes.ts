// Reads snapshot data from a state machine or a snapshot store.
//
// A state machine can yield chunks of any size, so we split or merge them into fixed-size chunks
// that are each quick to process.

import {
  isQuorateError,
  messageOf,
  QuorateError,
  type SnapshotContent,
  type SnapshotReader,
} from "@quorate/contracts";
import { snapshotBytes, snapshotChunks } from "@quorate/contracts/internal";

/** How many bytes of a snapshot to produce in each event loop iteration. */
export const CHUNK_BYTES: number = 64 * 1024;
/** How many bytes to read from the store at a time. */
const READ_BYTES = 256 * 1024;

/**
 * Lazily splits a point-in-time snapshot into chunks. Every chunk is the same size, except that the
 * last may be shorter.
 */
export class SnapshotChunks {
  /** The state machine's own chunk iterator, or undefined once it's exhausted. */
  #source: Iterator<Uint8Array> | undefined;
  /** Bytes that the state machine has produced but that haven't been put into a chunk yet. */
  #rest: Uint8Array = new Uint8Array(0);
  #isReleased = false;

  /** Calls `snapshot` immediately, although its chunks are only read on demand. */
  constructor(snapshot: () => SnapshotContent) {
    this.#source = wrapSnapshotErrors(() => snapshotChunks(snapshot()));
  }

  /**
   * Returns the next chunk, or undefined if there are no more. Throws `QUORATE_SNAPSHOT_STALE` if
   * `release` has been called.
   */
  next(): Uint8Array | undefined {
    if (this.#isReleased) {
      const message = "the state was replaced by a newer snapshot while it was being written";
      throw new QuorateError({ code: "QUORATE_SNAPSHOT_STALE", message });
    }
    const chunk = wrapSnapshotErrors(() => this.#fillChunk());
    return chunk.byteLength > 0 ? chunk : undefined;
  }

  *[Symbol.iterator](): Iterator<Uint8Array> {
    for (let chunk = this.next(); chunk !== undefined; chunk = this.next()) yield chunk;
  }

  /**
   * Lets the state machine free the snapshot's resources, even if no chunks have been read yet.
   * It's safe to call this more than once.
   */
  release(): void {
    const source = this.#source;
    this.#isReleased = true;
    this.#source = undefined;
    this.#rest = new Uint8Array(0);
    wrapSnapshotErrors(() => source?.return?.());
  }

  /**
   * Fills each chunk completely, so that the store can write it as a single block without copying
   * it again.
   */
  #fillChunk(): Uint8Array {
    const parts: Uint8Array[] = [];
    let missingBytes = CHUNK_BYTES;
    while (missingBytes > 0 && this.#hasMore()) {
      const part = this.#rest.subarray(0, missingBytes);
      this.#rest = this.#rest.subarray(part.byteLength);
      parts.push(part);
      missingBytes -= part.byteLength;
    }
    return snapshotBytes(parts);
  }

  #hasMore(): boolean {
    while (this.#rest.byteLength === 0 && this.#source !== undefined) {
      const step = this.#source.next();
      if (step.done === true) this.#source = undefined;
      else this.#rest = step.value;
    }
    return this.#rest.byteLength > 0;
  }
}

/** Wraps errors thrown by the state machine so that they aren't mistaken for disk failures. */
function wrapSnapshotErrors<Value>(work: () => Value): Value {
  try {
    return work();
  } catch (cause) {
    if (isQuorateError(cause)) throw cause;
    const message = `the state machine failed to take a snapshot: ${messageOf(cause)}`;
    const hint =
      "a state machine must not throw while producing a snapshot; fix the bug before " +
      "restarting the node";
    throw new QuorateError({ code: "QUORATE_SNAPSHOT_FAILED", message, hint, cause });
  }
}

/**
 * Wraps an error thrown by the state machine's `restore` method. A `QuorateError` is returned
 * unchanged.
 */
export function restoreFailed(cause: unknown): unknown {
  if (isQuorateError(cause)) return cause;
  const message = `the state machine failed to restore a snapshot: ${messageOf(cause)}`;
  const hint =
    "start the node with a state machine that can read this cluster's snapshots. If a newer " +
    "release changed their format, run that release on this node";
  return new QuorateError({ code: "QUORATE_SNAPSHOT_FAILED", message, hint, cause });
}

/** Yields the contents of an open snapshot, and closes the reader when iteration ends. */
export async function* chunksOf(reader: SnapshotReader): AsyncIterable<Uint8Array> {
  try {
    for (let offset = 0; offset < reader.snapshot.sizeBytes;) {
      const chunk = await reader.read(offset, READ_BYTES);
      if (chunk.byteLength === 0) throw incomplete();
      yield chunk;
      offset += chunk.byteLength;
    }
  } finally {
    await reader.close();
  }
}

function incomplete(): QuorateError {
  return new QuorateError({
    code: "QUORATE_SNAPSHOT_CORRUPT",
    message: "the latest snapshot is incomplete",
  });
}
