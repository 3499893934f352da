// Tests how a snapshot store handles external faults: crashes, corrupted files, full or read-only
// disks, and access from a second process.

import { codeOf, type SnapshotStore } from "@quorate/contracts";
import { CHILD_GROUP, declareKillLaws } from "../child/laws.ts";
import type { KillSubject } from "../child/trials.ts";
import { assertCode, assertEqual, assertRejects, assertThat, failureOf } from "../harness.ts";
import {
  assertHasHint,
  declareAccessLaws,
  declareFileLaws,
  declareLockLaw,
  noCrashes,
  noSmallDisk,
  withStore,
} from "../stores.ts";
import { openSnapshots, snapshotScripts } from "./kills.ts";
import {
  assertKept,
  assertLatest,
  assertLoaded,
  snapshotAt,
  type SnapshotSuite,
  type SnapshotToWrite,
  writeSnapshot,
} from "./session.ts";

/**
 * An upper bound on the number of chunks used to fill a small disk. The disk should fill up long
 * before this.
 */
const mostChunks = 1000;
const older = snapshotAt(5, 20_000);
const latest = snapshotAt(9, 100_000);

export function declareFaultLaws(suite: SnapshotSuite): void {
  const { options } = suite;
  const subject: KillSubject<SnapshotToWrite> = {
    port: "snapshot store",
    setup: options,
    isNotDurable: options.isDurable === false ? "the store isn't durable" : undefined,
    simulatesPowerLoss: options.crashes !== undefined,
    start: async (location) => openSnapshots(await options.open(location)),
    scripts: snapshotScripts,
    describe: ({ position }) => `commit snapshot at index ${position.index}`,
    failureCodes: ["QUORATE_STORAGE_FAILED", "QUORATE_STORAGE_FULL"],
  };
  suite.group(CHILD_GROUP, () => {
    declareKillLaws(suite, subject);
    declareLockLaw(suite, subject);
  });
  declareCrashLaw(suite);
  declareFileLaws(suite, {
    corrupt: "QUORATE_SNAPSHOT_CORRUPT",
    seed: 1,
    fill: (location) =>
      withStore(options, location, async ({ store }) => {
        for (const snapshot of [older, latest]) await writeSnapshot(store, snapshot);
      }),
    verify: (location) => withStore(options, location, (session) => assertLoaded(session, latest)),
  });
  declareFullDiskLaw(suite);
  declareAccessLaws(suite, {
    needsNoLock: subject.isNotDurable,
    before: ({ store }) => writeSnapshot(store, older),
    async after(session) {
      await writeSnapshot(session.store, latest);
      await assertKept(session, latest);
    },
  });
}

function declareCrashLaw({ lawWith, options }: SnapshotSuite): void {
  const snapshots = [older, latest, snapshotAt(12, 3)];
  const title =
    "after a power failure, holds a complete copy of the last committed or in-progress snapshot";
  lawWith(options.crashes?.bind(options), noCrashes)(title, async (crashes) => {
    const moments = new Set<number>();
    for await (const { location, acknowledged, begun, moment } of crashes(snapshots)) {
      await withStore(options, location, async ({ store, loaded }) => {
        const permitted = [undefined, ...snapshots].slice(acknowledged, begun + 1);
        const place = permitted.findIndex((each) => each?.position.index === loaded?.index);
        assertThat(
          place >= 0,
          `a crash (${moment}) after ${acknowledged} commits leaves either the last committed ` +
            "snapshot or the one being written",
        );
        if (permitted[place] !== undefined) await assertLatest(store, permitted[place]);
      });
      moments.add(acknowledged);
    }
    const seen = [...moments].toSorted((one, other) => one - other);
    assertEqual(seen, [0, 1, 2, 3], "the commit counts at which crashes were simulated");
  });
}

function declareFullDiskLaw({ lawWith, options }: SnapshotSuite): void {
  const law = lawWith(options.openOnSmallDisk?.bind(options), noSmallDisk);
  law(
    "when the disk is full, fails the new snapshot or the whole store but keeps the previous " +
      "snapshot",
    async (open) => {
      const location = await options.newLocation();
      await withStore({ open }, location, async ({ store }) => {
        await writeSnapshot(store, older);
        const failure = await failureOf(fillUp(store));
        assertThat(
          failure !== undefined,
          `the small disk fills up within ${mostChunks} chunks of 64 KiB`,
        );
        assertHasHint(failure.reason);
        if (codeOf(failure.reason) === "QUORATE_STORAGE_FULL") {
          await assertLatest(store, older);
          return;
        }
        assertCode(failure.reason, "QUORATE_STORAGE_FAILED", "writing a snapshot to a full disk");
        await assertRejects(
          store.openLatest(),
          "QUORATE_STORAGE_FAILED",
          "`openLatest` after a failed write",
        );
      });
      await withStore(options, location, (session) => assertLoaded(session, older));
    },
  );
}

/** Tries to write a snapshot that's too large for the small disk. */
async function fillUp(store: SnapshotStore): Promise<void> {
  const { position, content } = snapshotAt(9, 64 * 1024);
  const writer = await store.create(position);
  for (let count = 0; count < mostChunks; count += 1) await writer.write(content);
  await writer.commit();
}
