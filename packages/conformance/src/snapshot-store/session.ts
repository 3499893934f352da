// Options for the snapshot store suite, and helpers for writing and comparing snapshots.

import type {
  SnapshotPosition,
  SnapshotReader,
  SnapshotStore,
  StoredSnapshot,
} from "@quorate/contracts";
import { crc32 } from "@quorate/contracts/adapter-kit";
import { assertEqual, assertThat, type Suite } from "../harness.ts";
import type { StorageCrash, StoreSetup, StoreSession } from "../stores.ts";

export type SnapshotToWrite = { readonly position: SnapshotPosition; readonly content: Uint8Array };

/** Options for `snapshotStoreConformance`. */
export type SnapshotStoreConformance<Location> = StoreSetup<Location, SnapshotStore> & {
  /**
   * Whether committed snapshots outlive the process. A durable store must survive being killed, and
   * must prevent a second process from opening it. Defaults to true.
   */
  readonly isDurable?: boolean;
  /**
   * Simulates power failures. This should write the snapshots to a new store in order and, between
   * every two disk operations, yield a location in a state that a crash could have left it in.
   * `acknowledged` is the number of completed commits.
   */
  crashes?(snapshots: readonly SnapshotToWrite[]): AsyncIterable<StorageCrash<Location>>;
};

export type SnapshotSession = StoreSession<SnapshotStore>;
export type SnapshotSuite = Suite<SnapshotStoreConformance<unknown>, SnapshotSession>;

/**
 * Returns a test snapshot in term 3. Its configuration sets every field, and its contents vary with
 * both index and offset so that misplaced data is detected.
 */
export function snapshotAt(index: number, sizeBytes: number): SnapshotToWrite {
  const records = [
    { id: "n1", incarnation: "first", address: "n1.example:7101" },
    { id: "n4", promotes: true },
  ];
  const configuration = {
    voters: ["n1", "n2", `ñ-${index}`],
    learners: ["n4"],
    outgoing: ["n1", "n5"],
    ticket: `3-ticket-${index}`,
    records,
  };
  const content = new Uint8Array(sizeBytes).map(
    (_, at) => at * 31 + (at >>> 8) * 17 + (at >>> 16) * 5 + index * 7,
  );
  return { position: { clusterId: `cluster-ñ-${index}`, index, term: 3, configuration }, content };
}

/**
 * Asserts that `found` has the snapshot's metadata. The checksum is optional, but must be correct
 * if it's present.
 */
export function assertDescribes(
  found: StoredSnapshot | undefined,
  { position, content }: SnapshotToWrite,
  what: string,
): void {
  const checksum = found?.checksum === undefined ? {} : { checksum: crc32(content) };
  assertEqual(found, { ...position, sizeBytes: content.length, ...checksum }, what);
}

/** Writes a snapshot in chunks and commits it. */
export async function writeSnapshot(
  store: SnapshotStore,
  { position, content }: SnapshotToWrite,
  chunkBytes = 10_000,
): Promise<StoredSnapshot> {
  const writer = await store.create(position);
  for (let at = 0; at < content.length; at += chunkBytes) {
    await writer.write(content.subarray(at, at + chunkBytes));
  }
  return writer.commit();
}

/** Opens the latest snapshot, and fails the test if there isn't one. */
export async function openedLatest(store: SnapshotStore): Promise<SnapshotReader> {
  const reader = await store.openLatest();
  assertThat(reader !== undefined, "`openLatest` returns a snapshot");
  return reader;
}

/** Asserts that the latest snapshot has the expected metadata and contents. */
export async function assertLatest(store: SnapshotStore, expected: SnapshotToWrite): Promise<void> {
  const reader = await openedLatest(store);
  assertDescribes(reader.snapshot, expected, "the latest snapshot");
  assertEqual(
    await reader.read(0, expected.content.length + 1),
    expected.content,
    "the latest snapshot's contents",
  );
  await reader.close();
}

/** Asserts that `expected` is the latest snapshot, both before and after a restart. */
export async function assertKept(
  session: SnapshotSession,
  expected: SnapshotToWrite,
): Promise<void> {
  await assertLatest(session.store, expected);
  await session.reopen();
  await assertLoaded(session, expected);
}

export async function assertLoaded(
  { store, loaded }: Pick<SnapshotSession, "store" | "loaded">,
  expected: SnapshotToWrite,
): Promise<void> {
  assertDescribes(loaded, expected, "the result of `load`");
  await assertLatest(store, expected);
}
