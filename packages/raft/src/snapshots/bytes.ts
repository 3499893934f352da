// Reads the bytes of a snapshot from a state machine or from a store.
//
// A state machine yields chunks of any size. They are cut or joined to a fixed size, so that each
// chunk takes a short time.

import {
  isQuorateError,
  messageOf,
  QuorateError,
  type SnapshotContent,
  type SnapshotReader,
} from "@quorate/contracts";
import { snapshotBytes, snapshotChunks } from "@quorate/contracts/internal";

/** Bytes of the state that are produced in one turn of the event loop. */
export const CHUNK_BYTES: number = 64 * 1024;
/** Bytes that are read from the store at once. */
const READ_BYTES = 256 * 1024;

/** The state of one moment in chunks, which are made on demand. Only the last chunk is shorter. */
export class SnapshotChunks {
  /** The machine's own chunks. Undefined after the last of them. */
  #source: Iterator<Uint8Array> | undefined;
  /** Bytes that the machine has produced, and that no chunk contains yet. */
  #rest: Uint8Array = new Uint8Array(0);
  #isReleased = false;

  /** Calls `snapshot` at once. */
  constructor(snapshot: () => SnapshotContent) {
    this.#source = wrapSnapshotErrors(() => snapshotChunks(snapshot()));
  }

  /** Returns undefined after the last chunk. Throws `QUORATE_SNAPSHOT_STALE` after `release`. */
  next(): Uint8Array | undefined {
    if (this.#isReleased) {
      const message = "a later snapshot has replaced the state while it was being written";
      throw new QuorateError({ code: "QUORATE_SNAPSHOT_STALE", message });
    }
    const chunk = wrapSnapshotErrors(() => this.#fillChunk());
    return chunk.byteLength > 0 ? chunk : undefined;
  }

  *[Symbol.iterator](): Iterator<Uint8Array> {
    for (let chunk = this.next(); chunk !== undefined; chunk = this.next()) yield chunk;
  }

  /** Lets the machine free the state, even if no chunk was requested yet. Idempotent. */
  release(): void {
    const source = this.#source;
    this.#isReleased = true;
    this.#source = undefined;
    this.#rest = new Uint8Array(0);
    wrapSnapshotErrors(() => source?.return?.());
  }

  /** Every chunk is filled, so that a store can write it as one block without a further copy. */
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

/** Gives an error of the state machine a code that distinguishes it from a disk failure. */
function wrapSnapshotErrors<Value>(work: () => Value): Value {
  try {
    return work();
  } catch (cause) {
    if (isQuorateError(cause)) throw cause;
    const message = `the state machine could not make its snapshot: ${messageOf(cause)}`;
    const hint =
      "a state machine must not throw while it is asked for its state: fix it before restarting";
    throw new QuorateError({ code: "QUORATE_SNAPSHOT_FAILED", message, hint, cause });
  }
}

/**
 * Returns the error for a failed `restore` of the state machine. A `QuorateError` stays as it is.
 */
export function restoreFailed(cause: unknown): unknown {
  if (isQuorateError(cause)) return cause;
  const message = `the state machine could not restore a snapshot: ${messageOf(cause)}`;
  const hint = "start the node with a state machine that can read the snapshots of this cluster";
  return new QuorateError({ code: "QUORATE_SNAPSHOT_FAILED", message, hint, cause });
}

/** Yields the bytes of an open snapshot, and closes it when the iteration ends. */
export async function* chunksOf(reader: SnapshotReader): AsyncIterable<Uint8Array> {
  try {
    for (let offset = 0; offset < reader.snapshot.sizeBytes; ) {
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
