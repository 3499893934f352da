// The setup and the snapshots of the snapshot store suite, and its tests with external faults: crashes, damaged files, full
// and read-only disks, a second process.

import { crc32 } from "../../adapter-kit/crc32.ts";
import { codeOf } from "../../errors.ts";
import type {
  SnapshotPosition,
  SnapshotReader,
  SnapshotStore,
  StoredSnapshot,
} from "../../snapshot-store.ts";
import {
  assertCode,
  assertEqual,
  assertRejects,
  assertThat,
  failureOf,
  type Suite,
} from "../harness.ts";
import {
  assertRemedy,
  declareAccessLaws,
  declareFileLaws,
  noCrashes,
  noSmallDisk,
  withStore,
} from "../stores.ts";
import type { StorageCrash, StoreHazards, StoreSession } from "../stores.ts";

export type SnapshotToWrite = { readonly position: SnapshotPosition; readonly content: Uint8Array };

/** The setup for the snapshot store suite. */
export type SnapshotStoreConformance<Location> = StoreHazards<Location, SnapshotStore> & {
  /** Whether a committed snapshot survives the process. The store must then reject a second process. Default false. */
  readonly isDurable?: boolean;
  /**
   * Writes the snapshots in sequence to a new store. Yields the location as it may be after a crash between any two
   * operations on the disk. `acknowledged` counts commits.
   */
  crashes?(snapshots: readonly SnapshotToWrite[]): AsyncIterable<StorageCrash<Location>>;
};

export type SnapshotSession = StoreSession<SnapshotStore>;
export type SnapshotSuite = Suite<SnapshotStoreConformance<unknown>, SnapshotSession>;

/** An upper bound: a small disk is full long before. */
const mostChunks = 1000;
const older = snapshotAt(5, 20_000);
const latest = snapshotAt(9, 100_000);

export function declareHazardLaws(suite: SnapshotSuite): void {
  declareCrashLaw(suite);
  declareFileLaws(suite, {
    corrupt: "QUORATE_SNAPSHOT_CORRUPT",
    seed: 1,
    fill: (location) =>
      withStore(suite.options, location, async ({ store }) => {
        for (const snapshot of [older, latest]) await writeSnapshot(store, snapshot);
      }),
    look: (location) =>
      withStore(suite.options, location, (session) => assertLoaded(session, latest)),
  });
  declareFullDiskLaw(suite);
  declareAccessLaws(suite, {
    needsNoLock:
      suite.options.isDurable === true
        ? undefined
        : "the store is not declared durable (isDurable)",
    before: ({ store }) => writeSnapshot(store, older),
    after: (session) =>
      writeSnapshot(session.store, latest).then(() => assertKept(session, latest)),
  });
}

function declareCrashLaw({ lawWith, options }: SnapshotSuite): void {
  const snapshots = [older, latest, snapshotAt(12, 3)];
  const title =
    "after a crash at any time, the store has the latest committed snapshot or the one being written, complete";
  lawWith(options.crashes?.bind(options), noCrashes)(title, async (crashes) => {
    const moments = new Set<number>();
    for await (const { location, acknowledged, begun, moment } of crashes(snapshots)) {
      await withStore(options, location, async ({ store, loaded }) => {
        const permitted = [undefined, ...snapshots].slice(acknowledged, begun + 1);
        const place = permitted.findIndex((each) => each?.position.index === loaded?.index);
        assertThat(
          place >= 0,
          `a crash (${moment}) after ${acknowledged} commits leaves a permitted snapshot`,
        );
        if (permitted[place] !== undefined) await assertLatest(store, permitted[place]);
      });
      moments.add(acknowledged);
    }
    const seen = [...moments].toSorted((one, other) => one - other);
    assertEqual(seen, [0, 1, 2, 3], "commits before the simulated crashes");
  });
}

function declareFullDiskLaw({ lawWith, options }: SnapshotSuite): void {
  const law = lawWith(options.openOnSmallDisk?.bind(options), noSmallDisk);
  law(
    "on a full disk a snapshot fails, alone or with the store, and the previous one is kept",
    async (open) => {
      const location = await options.newLocation();
      await withStore({ open }, location, async ({ store }) => {
        await writeSnapshot(store, older);
        const failure = await failureOf(fillUp(store));
        assertThat(
          failure !== undefined,
          `a small disk is full after ${mostChunks} chunks of 64 KiB`,
        );
        assertRemedy(failure.reason);
        if (codeOf(failure.reason) === "QUORATE_STORAGE_FULL") return assertLatest(store, older);
        assertCode(failure.reason, "QUORATE_STORAGE_FAILED", "a snapshot on a full disk");
        await assertRejects(
          store.openLatest(),
          "QUORATE_STORAGE_FAILED",
          "openLatest after a failed write",
        );
      });
      await withStore(options, location, (session) => assertLoaded(session, older));
    },
  );
}

/** Writes a snapshot that is too large for a small disk. */
async function fillUp(store: SnapshotStore): Promise<void> {
  const { position, content } = snapshotAt(9, 64 * 1024);
  const writer = await store.create(position);
  for (let count = 0; count < mostChunks; count += 1) await writer.write(content);
  await writer.commit();
}

/** Returns a snapshot in term 3. Its configuration uses every field; its bytes differ by index and offset. */
export function snapshotAt(index: number, sizeBytes: number): SnapshotToWrite {
  const records = [
    { id: "n1", incarnation: "first", address: "n1.example:7101" },
    { id: "n4", promotes: true },
  ];
  const configuration = {
    voters: ["n1", "n2", `ñ-${index}`],
    learners: ["n4"],
    outgoing: ["n1", "n5"],
    records,
  };
  const content = new Uint8Array(sizeBytes).map(
    (_, at) => at * 31 + (at >>> 8) * 17 + (at >>> 16) * 5 + index * 7,
  );
  return { position: { clusterId: `cluster-ñ-${index}`, index, term: 3, configuration }, content };
}

/** Fails unless a store's description fits the snapshot. The checksum may be absent, not wrong. */
export function assertDescribes(
  found: StoredSnapshot | undefined,
  { position, content }: SnapshotToWrite,
  what: string,
): void {
  const checksum = found?.checksum === undefined ? {} : { checksum: crc32(content) };
  assertEqual(found, { ...position, sizeBytes: content.length, ...checksum }, what);
}

/** Writes a whole snapshot, in chunks of this size, and makes it the latest. */
export async function writeSnapshot(
  store: SnapshotStore,
  { position, content }: SnapshotToWrite,
  chunkBytes = 10_000,
): Promise<StoredSnapshot> {
  const writer = await store.create(position);
  for (let at = 0; at < content.length; at += chunkBytes)
    await writer.write(content.subarray(at, at + chunkBytes));
  return writer.commit();
}

/** Opens the latest snapshot. Fails if the store has no snapshot. */
export async function openedLatest(store: SnapshotStore): Promise<SnapshotReader> {
  const reader = await store.openLatest();
  assertThat(reader !== undefined, "there is a latest snapshot");
  return reader;
}

/** Fails unless the latest snapshot of the store is this one, by description and content. */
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

/** Fails unless this is the latest snapshot, now and after a restart. */
export async function assertKept(
  session: SnapshotSession,
  expected: SnapshotToWrite,
): Promise<void> {
  await assertLatest(session.store, expected);
  await session.reopen();
  await assertLoaded(session, expected);
}

async function assertLoaded(
  { store, loaded }: SnapshotSession,
  expected: SnapshotToWrite,
): Promise<void> {
  assertDescribes(loaded, expected, "the result of load");
  await assertLatest(store, expected);
}
