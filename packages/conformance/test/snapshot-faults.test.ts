// Tests the fault tests of snapshot stores: a correct store passes, and each defect fails the test
// that forbids it.

import { describe, expect, test } from "vitest";
import { snapshotStoreConformance, type SnapshotToWrite, type StorageCrash } from "../src/index.ts";
import { CheckedSnapshots, type SnapshotMistake } from "./checked-snapshots.ts";
import { newPlace, type Place } from "./checked-storage.ts";
import { collectLaws, failureOf } from "./suite-runner.ts";

const lawsOf = (mistake: SnapshotMistake) =>
  collectLaws((framework) =>
    snapshotStoreConformance<Place>(framework, {
      name: "checked",
      newLocation: newPlace,
      open: (place) => new CheckedSnapshots(place, mistake),
      isDurable: true,
      flipsPerFile: 30,
      files: {
        list: ({ files }) => [...files.keys()],
        read: ({ files }, name) => files.get(name) ?? new Uint8Array(0),
        write: ({ files }, name, bytes) => void files.set(name, bytes),
        copy: (place) => ({ ...newPlace(), files: new Map(place.files) }),
      },
      openOnSmallDisk: (place) => {
        place.roomBytes = 300_000;
        return new CheckedSnapshots(place, mistake);
      },
      cannotKill: "its disk is an object",
      readOnlyLocation: () => ({ ...newPlace(), isReadOnly: true }),
      crashes: (snapshots) => crashesOf(snapshots, mistake),
    }),
  );

/** Yields the file as it is before and after every call. */
async function* crashesOf(
  snapshots: readonly SnapshotToWrite[],
  mistake: SnapshotMistake,
): AsyncGenerator<StorageCrash<Place>> {
  const place = newPlace();
  const left = (acknowledged: number, begun: number, moment: string): StorageCrash<Place> => {
    return {
      location: { ...newPlace(), files: new Map(place.files) },
      acknowledged,
      begun,
      moment,
    };
  };
  const store = new CheckedSnapshots(place, mistake);
  await store.load();
  for (const [position, { position: at, content }] of snapshots.entries()) {
    const writer = await store.create(at);
    yield left(position, position, "at the beginning");
    await writer.write(content.subarray(0, 2));
    yield left(position, position, "in the middle");
    await writer.write(content.subarray(2));
    await writer.commit();
    yield left(position + 1, position + 1, "after the commit");
  }
  await store.close();
}

const crash =
  "after a power failure, holds a complete copy of the last committed or in-progress snapshot";
const bits = "a flipped bit in a closed store is either detected or harmless";
const full =
  "when the disk is full, fails the new snapshot or the " +
  "whole store but keeps the previous snapshot";
const broken = "a truncated or overwritten file is either detected or harmless";
const foreign = "doesn't modify unrelated files";
const readOnly = "rejects a read-only location with a hint on how to fix it";
const opener = "a second process can't open the store until the first has closed it";

describe("the fault tests of snapshot stores", () => {
  test.each([crash, bits, full, broken, foreign, readOnly, opener])(
    "hold for a correct store: %s",
    async (law) => {
      expect(await failureOf(lawsOf("none"), law)).toBeUndefined();
    },
  );

  test.each<{ mistake: SnapshotMistake; law: string; reports: string }>([
    {
      mistake: "ignores the checksum",
      law: bits,
      reports: "reported as QUORATE_SNAPSHOT_CORRUPT",
    },
    {
      mistake: "treats a corrupted file as an empty store",
      law: broken,
      reports: 'truncating "snapshot" to half',
    },
    { mistake: "shows half a snapshot", law: crash, reports: "in the middle" },
    { mistake: "resolves before it has stored", law: crash, reports: "after the commit" },
    { mistake: "drops the older one first", law: crash, reports: "at the beginning" },
    { mistake: "deletes files that it does not know", law: foreign, reports: "the unrelated file" },
    {
      mistake: "goes on after a failed write",
      law: full,
      reports: "`openLatest` after a failed write",
    },
    { mistake: "gives no hint", law: readOnly, reports: "has a `hint`" },
    { mistake: "has no lock", law: opener, reports: "QUORATE_DATA_LOCKED" },
  ])("catch a store that $mistake", async ({ mistake, law, reports }) => {
    expect(await failureOf(lawsOf(mistake), law)).toContain(reports);
  });

  test("are listed with the reason if the test setup provides no faults", () => {
    const { inapplicable } = collectLaws((framework) =>
      snapshotStoreConformance(framework, {
        name: "bare",
        newLocation: newPlace,
        open: (place) => new CheckedSnapshots(place, "none"),
        isDurable: false,
      }),
    );
    expect(inapplicable).toHaveLength(12);
    expect(inapplicable).toContain(`${opener} (reason: the store isn't durable)`);
  });
});
