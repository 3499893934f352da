// A stored snapshot as the source of a backup.

import type {
  ChecksummedSnapshot,
  Clock,
  SnapshotReader,
  StoredSnapshot,
} from "@quorate/contracts";
import { chunksOf } from "./bytes.ts";
import { ChecksumReader } from "./checksum.ts";

/** A snapshot and its bytes, from a store or a file. */
export type SnapshotSource<Snapshot extends StoredSnapshot = StoredSnapshot> = {
  readonly snapshot: Snapshot;
  readonly chunks: () => AsyncIterable<Uint8Array>;
};

/** The reader is closed if the checksum fails, or else when the iteration of the chunks ends. */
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
