// The setup of the snapshot store suite, and the snapshots for its tests.

import { crc32 } from "../crc32.ts";
import type { SnapshotPosition, SnapshotReader, SnapshotStore, StoredSnapshot } from "../snapshot-store.ts";
import { assertEqual, assertThat } from "./harness.ts";
import type { StorageCrash, StoreHazards } from "./hazards.ts";

export type SnapshotToWrite = { readonly position: SnapshotPosition; readonly content: Uint8Array };

/**
 * The setup for the snapshot store suite. `Location` identifies the stored data, for example a path. Tests whose optional
 * parts are missing are reported as skipped, with the reason.
 */
export type SnapshotStoreConformance<Location> = StoreHazards<Location, SnapshotStore> & {
  /** Whether a committed snapshot survives the process. The store must then reject a second process. Default false. */
  readonly isDurable?: boolean;
  /**
   * Writes the snapshots in sequence to a new store. Yields the location as it may be after a crash between any two
   * operations on the disk. `acknowledged` counts commits.
   */
  crashes?(snapshots: readonly SnapshotToWrite[]): AsyncIterable<StorageCrash<Location>>;
};

/** Returns a position in term 3, with a configuration that uses every field. */
export function positionAt(index: number): SnapshotPosition {
  return {
    index,
    term: 3,
    configuration: {
      voters: ["n1", "n2", `ñ-${index}`],
      learners: ["n4"],
      outgoing: ["n1", "n5"],
      records: [
        { id: "n1", incarnation: "first", address: "n1.example:7101" },
        { id: "n4", promotes: true },
      ],
    },
  };
}

/** Returns bytes that differ by seed and offset. */
export function contentOf(seed: number, sizeBytes: number): Uint8Array {
  return Uint8Array.from(
    { length: sizeBytes },
    (_, at) => (at * 31 + (at >>> 8) * 17 + (at >>> 16) * 5 + seed * 7) & 255,
  );
}

/** Returns the description that a store must report for a snapshot with this content. */
export function storedAt(position: SnapshotPosition, content: Uint8Array): StoredSnapshot {
  return { ...position, sizeBytes: content.length, checksum: crc32(content) };
}

/** Writes a whole snapshot, in chunks of this size, and makes it the latest. */
export async function writeSnapshot(
  store: SnapshotStore,
  snapshot: { readonly position: SnapshotPosition; readonly content: Uint8Array; readonly chunkBytes?: number },
): Promise<StoredSnapshot> {
  const { position, content, chunkBytes = 10_000 } = snapshot;
  const writer = await store.create(position);
  for (let at = 0; at < content.length; at += chunkBytes) await writer.write(content.subarray(at, at + chunkBytes));
  return writer.commit();
}

/** Opens the latest snapshot. Fails if the store has no snapshot. */
export async function openedLatest(store: SnapshotStore): Promise<SnapshotReader> {
  const reader = await store.openLatest();
  assertThat(reader !== undefined, "there is a latest snapshot");
  return reader;
}

/** Fails unless the latest snapshot of the store is this one, by description and content. */
export async function assertLatest(
  store: SnapshotStore,
  expected: { readonly position: SnapshotPosition; readonly content: Uint8Array },
): Promise<void> {
  const { position, content } = expected;
  const reader = await openedLatest(store);
  assertEqual(reader.snapshot, storedAt(position, content), "latest snapshot");
  assertEqual(await reader.read(0, content.length + 1), content, "content of the latest snapshot");
  await reader.close();
}
