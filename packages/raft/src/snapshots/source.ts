// Exposes a stored snapshot as a data source for backups.

import type {
  ChecksummedSnapshot,
  Clock,
  SnapshotReader,
  StoredSnapshot,
} from "@quorate/contracts";
import { chunksOf } from "./bytes.ts";
import { ChecksumReader } from "./checksum.ts";

/** A snapshot's metadata and contents, read from either a store or a file. */
export type SnapshotSource<Snapshot extends StoredSnapshot = StoredSnapshot> = {
  readonly snapshot: Snapshot;
  readonly chunks: () => AsyncIterable<Uint8Array>;
};

/**
 * Wraps an open snapshot as a `SnapshotSource`. The reader is closed once iteration over the chunks
 * ends, or immediately if the checksum can't be computed.
 */
export async function sourceOf(
  reader: SnapshotReader,
  clock: Clock,
): Promise<SnapshotSource<ChecksummedSnapshot>> {
  try {
    const snapshot = await new ChecksumReader(reader, clock).describe();
    return { snapshot, chunks: () => chunksOf(reader) };
  } catch (error) {
    await reader.close();
    throw error;
  }
}
