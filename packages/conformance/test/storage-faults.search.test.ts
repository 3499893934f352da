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

const crash =
  "after a crash at any time, the store has everything acknowledged, and no call in part";
const bits = "a flipped bit in a closed store is rejected or harmless";
const full =
  "on a full disk a write fails, later writes are rejected, and everything acknowledged is kept";

describe("the fault tests of log storages", () => {
  test.each([
    crash,
    bits,
    full,
    "a truncated or replaced file is rejected or harmless",
    "unrelated files are not modified",
    "a read-only location is rejected, with a remedy",
    "a second process cannot open the store until the first has closed it",
  ])("hold for a correct store: %s", async (law) => {
    expect(await failureOf(lawsOf("none"), law)).toBeUndefined();
  });

  test.each<{ mistake: Mistake; law: string; reports: string }>([
    { mistake: "ignores the checksum", law: bits, reports: "is rejected with QUORATE_LOG_CORRUPT" },
    { mistake: "treats a corrupted file as an empty store", law: bits, reports: "bit" },
    {
      mistake: "treats a corrupted file as an empty store",
      law: "a truncated or replaced file is rejected or harmless",
      reports: "store.json truncated to half",
    },
    {
      mistake: "resolves before it has stored",
      law: crash,
      reports: 'after "initialise" was acknowledged',
    },
    { mistake: "stores half a write first", law: crash, reports: "hard state" },
    {
      mistake: "deletes files that it does not know",
      law: "unrelated files are not modified",
      reports: "the unrelated file",
    },
    { mistake: "goes on after a failed write", law: full, reports: "a read after a failed write" },
    { mistake: "forgets on a full disk", law: full, reports: "summary of the log" },
    { mistake: "gives no hint", law: full, reports: "a hint with a remedy" },
    {
      mistake: "gives no hint",
      law: "a read-only location is rejected, with a remedy",
      reports: "a hint with a remedy",
    },
    {
      mistake: "has no lock",
      law: "a second process cannot open the store until the first has closed it",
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
    expect(inapplicable).toEqual([
      "the lock excludes other processes, and ends when its process is killed " +
        "(reason: its disk has no locks)",
      "after a kill, a flipped bit is rejected, or costs at most the last write " +
        "(reason: the test setup has no access to the files (files))",
      `${crash} (reason: the test setup cannot simulate a loss of power (crashes))`,
      `${bits} (reason: the test setup has no access to the files (files))`,
      "a truncated or replaced file is rejected or harmless " +
        "(reason: the test setup has no access to the files (files))",
      "unrelated files are not modified " +
        "(reason: the test setup has no access to the files (files))",
      `${full} (reason: the test setup has no small disk (openOnSmallDisk))`,
      "a read-only location is rejected, with a remedy " +
        "(reason: the test setup has no such location (readOnlyLocation))",
      "a second process cannot open the store until the first has closed it " +
        "(reason: its disk has no locks)",
    ]);
  });
});

describe("the test of stores that reserve space", () => {
  const law =
    "a disk that fills up is reported early: " +
    "a vote still fits, larger writes wait, and opening needs no space";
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
    { mistake: "never reports a lack of space", reports: "while isDiskLow is false" },
    {
      mistake: "always reports a lack of space",
      reports: "isDiskLow of a store that has space",
    },
    { mistake: "fails instead of waiting", reports: "waits for space" },
    { mistake: "stops reading while it waits", reports: "no space" },
    {
      mistake: "never settles delayed writes",
      reports: "a write that waited for space when the store was closed",
    },
  ])("catches a store that $mistake", async ({ mistake, reports }) => {
    expect(await failureWith(mistake)).toContain(reports);
  });
});

test("a random history that fails is shrunk before it is reported", async () => {
  const law = "random histories leave the same log as an array";
  // This store ignores maxBytes, so some entries and one read suffice to fail.
  const failure = await failureOf(lawsOf("none"), law);
  expect(failure).toMatch(
    /^Failed with seed \d+\. entries \d+ to \d+: got \d+ elements, expected \d+/,
  );
  expect(failure).toMatch(
    /found that fails:(\n {2}[1-3]\. write [^\n]*){1,3}\n {2}[2-4]\. read entries [^\n]*$/,
  );
});

test("the suite also declares all other tests for such a store", async () => {
  const { bodies, inapplicable } = lawsOf("none");
  expect(inapplicable).toEqual(Array(6).fill(expect.stringContaining("its disk is an object")));
  expect(bodies.size).toBeGreaterThan(80);
  expect(
    await brokenLaws(
      lawsOf("none"),
      "an identity is found again, with everything else still empty",
    ),
  ).toEqual([]);
});
