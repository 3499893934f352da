// The setup of the snapshot store suite, and the helpers that write and compare snapshots.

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

/** The setup for the snapshot store suite. */
export type SnapshotStoreConformance<Location> = StoreSetup<Location, SnapshotStore> & {
  /**
   * True if a committed snapshot survives the process. The store must then survive kills, and
   * reject a second process. Default true.
   */
  readonly isDurable?: boolean;
  /**
   * Simulates losses of power. Writes the snapshots in sequence to a new store. Between any two
   * disk operations, yields the location as a crash could leave it. `acknowledged` counts commits.
   */
  crashes?(snapshots: readonly SnapshotToWrite[]): AsyncIterable<StorageCrash<Location>>;
};

export type SnapshotSession = StoreSession<SnapshotStore>;
export type SnapshotSuite = Suite<SnapshotStoreConformance<unknown>, SnapshotSession>;

/**
 * Returns a snapshot in term 3. Its configuration uses every field, and its bytes depend on the
 * index and the offset.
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

/** Fails unless `found` describes the snapshot. The checksum may be absent, but not wrong. */
export function assertDescribes(
  found: StoredSnapshot | undefined,
  { position, content }: SnapshotToWrite,
  what: string,
): void {
  const checksum = found?.checksum === undefined ? {} : { checksum: crc32(content) };
  assertEqual(found, { ...position, sizeBytes: content.length, ...checksum }, what);
}

/** Writes a whole snapshot in chunks, and commits it. */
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

/** Opens the latest snapshot. Fails if the store has no snapshot. */
export async function openedLatest(store: SnapshotStore): Promise<SnapshotReader> {
  const reader = await store.openLatest();
  assertThat(reader !== undefined, "there is a latest snapshot");
  return reader;
}

/** Fails unless the latest snapshot has the expected description and content. */
export async function assertLatest(store: SnapshotStore, expected: SnapshotToWrite): Promise<void> {
  const reader = await openedLatest(store);
  assertDescribes(reader.snapshot, expected, "latest snapshot");
  assertEqual(
    await reader.read(0, expected.content.length + 1),
    expected.content,
    "content of the latest snapshot",
  );
  await reader.close();
}

/** Fails unless `expected` is the latest snapshot, both now and after a restart. */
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
  assertDescribes(loaded, expected, "the result of load");
  await assertLatest(store, expected);
}
