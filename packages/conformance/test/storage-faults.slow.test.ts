// Tests the fault tests of log storages: a correct store passes, and each defect fails the test
// that forbids it. Also checks that a failing random history is shrunk.

import { describe, expect, test } from "vitest";
import {
  callStorage,
  logStorageConformance,
  type StorageCall,
  type StorageCrash,
} from "../src/index.ts";
import { CheckedStorage, type Mistake, newPlace, type Place } from "./checked-storage.ts";
import { type ReservingMistake, ReservingStorage } from "./reserving-storage.ts";
import { brokenLaws, collectLaws, failureOf } from "./suite-runner.ts";

const copyOf = (place: Place): Place => ({ ...newPlace(), files: new Map(place.files) });

const lawsOf = (mistake: Mistake) =>
  collectLaws((framework) =>
    logStorageConformance<Place>(framework, {
      name: "checked",
      newLocation: newPlace,
      open: (place) => new CheckedStorage(place, mistake),
      supports: { durable: true },
      runs: 5,
      flipsPerFile: 60,
      files: {
        list: ({ files }) => [...files.keys()],
        read: ({ files }, name) => files.get(name) ?? new Uint8Array(0),
        write: ({ files }, name, bytes) => void files.set(name, bytes),
        copy: copyOf,
      },
      openOnSmallDisk: (place) => {
        place.roomBytes = 500_000;
        return new CheckedStorage(place, mistake);
      },
      cannotKill: "its disk is an object",
      readOnlyLocation: () => ({ ...newPlace(), isReadOnly: true }),
      crashes: (calls) => crashesOf(calls, mistake),
    }),
  );

/** Yields the file as it is after every change. */
async function* crashesOf(
  calls: readonly StorageCall[],
  mistake: Mistake,
): AsyncGenerator<StorageCrash<Place>> {
  const place = newPlace();
  const changes: ReadonlyMap<string, Uint8Array>[] = [];
  const set = place.files.set.bind(place.files);
  place.files.set = (name, bytes) => {
    changes.push(new Map([...place.files, [name, bytes]]));
    return set(name, bytes);
  };
  const storage = new CheckedStorage(place, mistake);
  await storage.load();
  for (const [position, call] of calls.entries()) {
    await callStorage(storage, call);
    for (const files of changes.splice(0)) {
      const location = { ...newPlace(), files: new Map(files) };
      yield { location, acknowledged: position, begun: position + 1, moment: "within the call" };
    }
    yield {
      location: copyOf(place),
      acknowledged: position + 1,
      begun: position + 1,
      moment: "after the call",
    };
  }
  await storage.close();
}

const crash = "calls are durable and atomic when power is lost at any point";
const bits = "a flipped bit in a closed store is either detected or harmless";
const full =
  "when the disk is full, rejects the write and all later ones but keeps acknowledged data";
const marks = "marks its directory so that other adapters reject it";
const foreign = "rejects another adapter's directory and doesn't claim it";
const lost = "findLostFile() ignores files that the store itself deleted or replaced";
const unchanged = "doesn't modify the entries that it's given";

describe("the fault tests of log storages", () => {
  test.each([
    crash,
    bits,
    full,
    marks,
    foreign,
    unchanged,
    "a truncated or overwritten file is either detected or harmless",
    "doesn't modify unrelated files",
    "rejects a read-only location with a hint on how to fix it",
    "a second process can't open the store until the first has closed it",
  ])("hold for a correct store: %s", async (law) => {
    expect(await failureOf(lawsOf("none"), law)).toBeUndefined();
  });

  test.each<{ mistake: Mistake; law: string; reports: string }>([
    { mistake: "has no marker", law: marks, reports: "`markerFileName(kind)`" },
    { mistake: "ignores other markers", law: foreign, reports: "QUORATE_STORAGE_MISMATCH" },
    { mistake: "writes its marker before checking", law: foreign, reports: "before creating" },
    { mistake: "reports its own compaction as a lost file", law: lost, reports: "Call `forget`" },
    { mistake: "overwrites entries", law: unchanged, reports: "the entries passed to `write`" },
    { mistake: "ignores the checksum", law: bits, reports: "reported as QUORATE_LOG_CORRUPT" },
    { mistake: "treats a corrupted file as an empty store", law: bits, reports: "bit" },
    {
      mistake: "treats a corrupted file as an empty store",
      law: "a truncated or overwritten file is either detected or harmless",
      reports: 'truncating "raft-log.json" to half',
    },
    {
      mistake: "resolves before it has stored",
      law: crash,
      reports: 'after "initialise" was acknowledged',
    },
    { mistake: "stores half a write first", law: crash, reports: "hard state" },
    {
      mistake: "deletes files that it does not know",
      law: "doesn't modify unrelated files",
      reports: "the unrelated file",
    },
    {
      mistake: "goes on after a failed write",
      law: full,
      reports: "a read following a failed write",
    },
    { mistake: "forgets on a full disk", law: full, reports: "the log summary" },
    { mistake: "gives no hint", law: full, reports: "has a `hint`" },
    {
      mistake: "gives no hint",
      law: "rejects a read-only location with a hint on how to fix it",
      reports: "has a `hint`",
    },
    {
      mistake: "has no lock",
      law: "a second process can't open the store until the first has closed it",
      reports: "QUORATE_DATA_LOCKED",
    },
  ])("catch a store that $mistake ($law)", async ({ mistake, law, reports }) => {
    expect(await failureOf(lawsOf(mistake), law)).toContain(reports);
  });

  test("are listed with the reason if the test setup provides no faults", () => {
    const { inapplicable } = collectLaws((framework) =>
      logStorageConformance(framework, {
        name: "bare",
        newLocation: newPlace,
        open: (place) => new CheckedStorage(place, "none"),
        supports: { durable: true },
        cannotLock: "its disk has no locks",
      }),
    );
    const noLocks = "(reason: its disk has no locks)";
    const needs = (option: string) => `(reason: the \`${option}\` option isn't set)`;
    expect(inapplicable).toEqual([
      `the lock excludes other processes and is released when its holder is killed ${noLocks}`,
      "after a kill, a flipped bit is either detected or loses at most the last write " +
        needs("files"),
      `${crash} (reason: simulating a power failure requires the \`crashes\` option)`,
      `${bits} ${needs("files")}`,
      `a truncated or overwritten file is either detected or harmless ${needs("files")}`,
      `doesn't modify unrelated files ${needs("files")}`,
      `${full} ${needs("openOnSmallDisk")}`,
      `rejects a read-only location with a hint on how to fix it ${needs("readOnlyLocation")}`,
      `a second process can't open the store until the first has closed it ${noLocks}`,
      `${marks} ${needs("files")}`,
      `${foreign} ${needs("files")}`,
    ]);
  });
});

describe("the test of stores that reserve space", () => {
  const law =
    "on a nearly full disk, warns early, holds back large " +
    "writes, and can still vote and reopen";
  const failureWith = (mistake: ReservingMistake): Promise<string | undefined> => {
    const laws = collectLaws((framework) =>
      logStorageConformance<Place>(framework, {
        name: "reserving",
        newLocation: newPlace,
        open: (place) => new ReservingStorage(place, mistake),
        supports: { durable: true, reservesSpace: true },
        openOnSmallDisk: (place) => {
          place.roomBytes = 1_000_000;
          return new ReservingStorage(place, mistake);
        },
      }),
    );
    return failureOf(laws, law);
  };

  test("holds for a correct store", async () => {
    expect(await failureWith("none")).toBeUndefined();
  });

  test.each<{ mistake: ReservingMistake; reports: string }>([
    { mistake: "never reports a lack of space", reports: "while `isDiskLow` is false" },
    {
      mistake: "always reports a lack of space",
      reports: "`isDiskLow` when there's plenty of space",
    },
    { mistake: "fails instead of waiting", reports: "waits for disk space" },
    { mistake: "stops reading while it waits", reports: "no space" },
    {
      mistake: "never settles delayed writes",
      reports: "a write that was waiting for space when the store closed",
    },
  ])("catches a store that $mistake", async ({ mistake, reports }) => {
    expect(await failureWith(mistake)).toContain(reports);
  });
});

test("a random history that fails is shrunk before it is reported", async () => {
  const law = "matches an in-memory model after random sequences of calls";
  // This store ignores maxBytes, so some entries and one read suffice to fail.
  const failure = await failureOf(lawsOf("none"), law);
  expect(failure).toMatch(
    /^Failed with seed \d+\. entries \d+ to \d+: got \d+ elements, expected \d+/,
  );
  expect(failure).toMatch(
    /failing sequence found:(\n {2}[1-3]\. write [^\n]*){1,3}\n {2}[2-4]\. read entries [^\n]*$/,
  );
});

test("the suite also declares all other tests for such a store", async () => {
  const { bodies, inapplicable } = lawsOf("none");
  expect(inapplicable).toEqual(Array(6).fill(expect.stringContaining("its disk is an object")));
  expect(bodies.size).toBeGreaterThan(80);
  expect(
    await brokenLaws(
      lawsOf("none"),
      "initialise() persists the identity and leaves everything else empty",
    ),
  ).toEqual([]);
});
