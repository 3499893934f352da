// The checks that every snapshot store makes on its readers and writers.

import { outOfRange, snapshotCorrupt, storeClosed } from "../adapter-kit/store-errors.ts";
import { isCount } from "../adapter-kit/whole-number.ts";
import { QuorateError } from "../errors.ts";
import type { SnapshotReader } from "../snapshot-store.ts";

type ReaderOwner = {
  readonly path: string;
  readonly lifecycle: { use(): unknown };
  /** Holds the reader's `close` function while it's open, so that the store can shut it down. */
  readonly closers: Set<() => Promise<void>>;
  /** Called when a read fails. Returns the error to throw. */
  readonly onError: (error: unknown) => unknown;
  readonly onClosed?: (() => void) | undefined;
};
type Content = { readonly sizeBytes: number; readonly checksum: number };

/** Only lets `source` see non-empty reads that are in bounds, and closes it once they've ended. */
export function guardReader(source: SnapshotReader, owner: ReaderOwner): SnapshotReader {
  const { snapshot } = source;
  const reads = new Set<Promise<unknown>>();
  let closing: Promise<void> | undefined;
  const release = async (): Promise<void> => {
    await Promise.allSettled(reads);
    await source.close().catch(() => undefined);
    owner.onClosed?.();
    owner.closers.delete(close);
  };
  const close = (): Promise<void> => {
    closing ??= release();
    return closing;
  };
  const read: SnapshotReader["read"] = async (offsetBytes, lengthBytes) => {
    owner.lifecycle.use();
    if (closing !== undefined) throw storeClosed(owner.path);
    if (!isCount(offsetBytes) || !isCount(lengthBytes)) {
      throw outOfRange(`${lengthBytes} bytes at snapshot offset ${offsetBytes}`);
    }
    const insideBytes = Math.min(lengthBytes, snapshot.sizeBytes - offsetBytes);
    if (insideBytes <= 0) return new Uint8Array(0);
    const reading = source.read(offsetBytes, insideBytes).catch((error: unknown) => {
      throw owner.onError(error);
    });
    reads.add(reading);
    return reading.finally(() => reads.delete(reading));
  };
  owner.closers.add(close);
  return { snapshot, read, close };
}

/** Throws `QUORATE_SNAPSHOT_STALE` unless a snapshot at `index` would be newer than the latest. */
export function checkNotStale(index: number, latestIndex = 0): void {
  if (index > latestIndex) return;
  throw new QuorateError({
    code: "QUORATE_SNAPSHOT_STALE",
    message: `The latest snapshot, at index ${latestIndex}, already includes index ${index}.`,
    details: { index, latestIndex },
  });
}

/** Throws `QUORATE_SNAPSHOT_CORRUPT` if a writer didn't receive what its caller expected. */
export function checkContent(file: string, found: Content, expected: Content | undefined): void {
  if (expected === undefined || describe(expected) === describe(found)) return;
  throw snapshotCorrupt({ file, expected: describe(expected), found: describe(found) });
}

function describe({ sizeBytes, checksum }: Content): string {
  return `${sizeBytes} bytes with checksum ${checksum}`;
}
