// The bytes of a snapshot: a state machine produces them in slices of limited size, and a store returns them in chunks.

import {
  QuorateError,
  type SnapshotContent,
  type SnapshotReader,
  type SnapshotStore,
} from "@quorate/contracts";
import { messageOf, snapshotBytes, snapshotPieces } from "@quorate/contracts/adapter-kit";

/** Bytes of the state that are produced in one turn of the event loop. The last piece may exceed this. */
export const SLICE_BYTES: number = 64 * 1024;
/** Bytes that are read from the store at once. */
const READ_BYTES = 256 * 1024;

/** Yields the content in slices of at most `SLICE_BYTES`, each of which is made when it is asked for. */
export function* slicesOf(content: SnapshotContent): Generator<Uint8Array> {
  for (const bytes of joinedPieces(content)) {
    for (let offset = 0; offset < bytes.byteLength; offset += SLICE_BYTES) {
      yield bytes.subarray(offset, offset + SLICE_BYTES);
    }
  }
}

/** Joins the state machine's pieces until they fill a slice. */
function* joinedPieces(content: SnapshotContent): Generator<Uint8Array> {
  let pieces: Uint8Array[] = [];
  let sizeBytes = 0;
  try {
    for (const piece of snapshotPieces(content)) {
      pieces.push(piece);
      sizeBytes += piece.byteLength;
      if (sizeBytes < SLICE_BYTES) continue;
      yield snapshotBytes(pieces);
      pieces = [];
      sizeBytes = 0;
    }
  } catch (cause) {
    throw snapshotFailed(cause);
  }
  yield snapshotBytes(pieces);
}

/** Marks an error of the state machine, to distinguish it from a disk failure. */
export function snapshotFailed(cause: unknown): QuorateError {
  const message = `the state machine could not make its snapshot: ${messageOf(cause)}`;
  const hint =
    "a state machine must not throw while it is asked for its state: fix it before restarting";
  return new QuorateError({ code: "QUORATE_SNAPSHOT_FAILED", message, hint, cause });
}

/** Returns the whole content of the latest snapshot. Rejects with `QUORATE_SNAPSHOT_CORRUPT`. */
export async function readSnapshot(store: SnapshotStore): Promise<Uint8Array> {
  const reader = await store.openLatest();
  if (reader === undefined) throw incomplete();
  const content = new Uint8Array(reader.snapshot.sizeBytes);
  let offset = 0;
  for await (const chunk of chunksOf(reader)) {
    content.set(chunk, offset);
    offset += chunk.byteLength;
  }
  return content;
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
