// A stored snapshot as the source of a backup.

import type { ChecksummedSnapshot, Clock, SnapshotReader } from "@quorate/contracts";
import type { SnapshotSource } from "../restore/new-cluster.ts";
import { chunksOf } from "./bytes.ts";
import { ChecksumReader } from "./checksum.ts";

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
