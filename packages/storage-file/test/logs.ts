// Helpers that build small logs on a test disk and read them back.

import {
  type Entry,
  type EntryId,
  fullCodeOf,
  type HardState,
  type LogStorage,
  type StoreIdentity,
} from "@quorate/contracts";
import { openFileLogStorage } from "../src/log/file-log-storage.ts";
import { viewOf } from "../src/bytes.ts";
import { BATCH_HEADER_BYTES, SEGMENT_HEADER_BYTES } from "../src/log/format.ts";
import type { FileLogEvent, FileLogStorageOptions } from "../src/options.ts";
import type { TestDisk } from "./test-disk.ts";

export type Found = {
  readonly identity: StoreIdentity | undefined;
  readonly hardState: HardState;
  readonly base: EntryId;
  readonly entries: readonly Entry[];
};

/** Returns a store with small segments, which is sealed only when it is closed. */
export function storageOn(
  disk: TestDisk,
  options: Partial<FileLogStorageOptions> = {},
): LogStorage {
  const settings = { directory: "/disk", segmentBytes: 64 * 1024, sealAfterMs: 60_000, ...options };
  return openFileLogStorage(settings, disk.fileSystem);
}

/**
 * Returns the offset at which the batches of an intact segment end. Searching for zeros would not
 * work, because the last checksum may end in zeros.
 */
export function endOfBatches(segment: Uint8Array): number {
  const bodyBytesAt = 12;
  let end = SEGMENT_HEADER_BYTES;
  while (segment[end] !== 0) {
    end += BATCH_HEADER_BYTES + viewOf(segment).getUint32(end + bodyBytesAt, true);
  }
  return end;
}

/** Opens the disk, reads everything and closes it. Rejects if the store rejects the disk. */
export async function findOn(
  disk: TestDisk,
  onEvent: (event: FileLogEvent) => void = () => {},
): Promise<Found> {
  const storage = storageOn(disk, { onEvent });
  try {
    return await findIn(storage);
  } finally {
    await storage.close();
  }
}

/** Loads a store and reads everything. */
export async function findIn(storage: LogStorage): Promise<Found> {
  const { identity, hardState, log } = await storage.load();
  const { base, lastIndex } = log;
  if (lastIndex === base.index) return { identity, hardState, base, entries: [] };
  const range = { firstIndex: base.index + 1, lastIndex, maxBytes: Number.MAX_SAFE_INTEGER };
  return { identity, hardState, base, entries: await storage.read(range) };
}

/** A command with `bytes` bytes that differ from one entry to the next. */
export function command(index: number, term: number, bytes = 40): Entry {
  return {
    index,
    term,
    kind: "command",
    data: new Uint8Array(bytes).fill((index * 31 + term) % 256),
  };
}

export function commands(range: {
  readonly firstIndex: number;
  readonly lastIndex: number;
  readonly term: number;
  readonly bytes?: number;
}): readonly Entry[] {
  const { firstIndex, lastIndex, term, bytes } = range;
  return Array.from({ length: lastIndex - firstIndex + 1 }, (_, offset) =>
    command(firstIndex + offset, term, bytes),
  );
}

/** The code a promise rejects with; undefined if it resolves. */
export async function codeOfRejection(promise: Promise<unknown>): Promise<unknown> {
  return promise.then(
    () => undefined,
    (error: unknown) => fullCodeOf(error) || error,
  );
}
