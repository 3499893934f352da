// Tests of a store against external faults: damaged files, full and read-only disks, a second process. The test setup
// provides the faults. All of them are optional; tests without their fault are skipped with the reason.

import { codeOf } from "../errors.ts";
import { assertEqual, assertRejects, assertThat, SeededRandom, skipTest, type TestFramework } from "./harness.ts";
import type { AnyStore, StoreSetup } from "./store-session.ts";

/** Access to the files of a closed store. */
export type StoreFiles<Location> = {
  list(location: Location): readonly string[] | Promise<readonly string[]>;
  read(location: Location, name: string): Uint8Array | Promise<Uint8Array>;
  /** Creates the file if it does not exist. */
  write(location: Location, name: string, bytes: Uint8Array): void | Promise<void>;
  /** Copies all files to a new location. */
  copy(location: Location): Location | Promise<Location>;
};

/** A test setup, with the faults that it can inject into a store. */
export type StoreHazards<Location, Store> = StoreSetup<Location, Store> & {
  /** Number of bits that are flipped in each file, one at a time. Default 100. */
  readonly flipsPerFile?: number;
  /** For tests with flipped bits, truncated files and unrelated files. */
  readonly files?: StoreFiles<Location>;
  /** Opens the store on a disk with a capacity of a few mebibytes. */
  openOnSmallDisk?(location: Location): Store | Promise<Store>;
  /** Creates a location that no user can write to. */
  readOnlyLocation?(): Location | Promise<Location>;
  /** Set, with the reason, if a durable store cannot reject a second process. Stores in memory need no lock. */
  readonly cannotLock?: string;
};

/** The location after a crash, and the progress of the calls. */
export type StorageCrash<Location> = {
  readonly location: Location;
  /** Number of calls that were acknowledged; `begun` is the number of calls that were begun. */
  readonly acknowledged: number;
  readonly begun: number;
  /** Shown in failures, for example `after the second write, its second half lost`. */
  readonly moment: string;
};

/** Declares a test that needs an optional part of the setup. Without it the test is skipped, with `missing` as the reason. */
export function declareIf<Needed>(
  framework: TestFramework,
  need: { readonly title: string; readonly needed: Needed | undefined; readonly missing: string },
  check: (needed: Needed) => Promise<void>,
): void {
  const { title, needed, missing } = need;
  if (needed === undefined) skipTest(framework, { title, reason: missing });
  else framework.test(title, async () => check(needed));
}

/** A location with one damaged file. */
type Damage<Location> = { readonly location: Location; readonly what: string };

/** Yields copies with a single flipped bit: up to `perFile` for each file, chosen by the seed. */
async function* flippedBits<Location>(
  files: StoreFiles<Location>,
  location: Location,
  { seed, perFile }: { readonly seed: number; readonly perFile: number },
): AsyncGenerator<Damage<Location>> {
  const random = new SeededRandom(seed);
  for (const name of await files.list(location)) {
    const { length } = await files.read(location, name);
    for (let count = 0; count < Math.min(perFile, length * 8); count += 1) {
      const bit = random.integer(0, length * 8 - 1);
      const bytes = (await files.read(location, name)).slice();
      bytes[bit >>> 3] = (bytes[bit >>> 3] ?? 0) ^ (1 << (bit & 7));
      yield { location: await copyWith(files, location, { name, bytes }), what: `bit ${bit} of ${name} flipped` };
    }
  }
}

/** Yields copies in which one file is truncated to half its size or replaced by unrelated bytes. */
async function* brokenFiles<Location>(
  files: StoreFiles<Location>,
  location: Location,
): AsyncGenerator<Damage<Location>> {
  for (const name of await files.list(location)) {
    const whole = await files.read(location, name);
    if (whole.length < 2) continue;
    const half = whole.slice(0, whole.length >>> 1);
    yield { location: await copyWith(files, location, { name, bytes: half }), what: `${name} truncated to half` };
    const foreign = Uint8Array.from(whole, (_, at) => 65 + (at % 23));
    yield {
      location: await copyWith(files, location, { name, bytes: foreign }),
      what: `${name} replaced by unrelated bytes`,
    };
  }
}

async function copyWith<Location>(
  files: StoreFiles<Location>,
  location: Location,
  { name, bytes }: { readonly name: string; readonly bytes: Uint8Array },
): Promise<Location> {
  const copy = await files.copy(location);
  await files.write(copy, name, bytes);
  return copy;
}

/**
 * Fails unless every damage is rejected with one of these codes or does not change the data. Returns the number of rejected
 * ones.
 */
async function assertNoticed<Location>(
  damages: AsyncIterable<Damage<Location>>,
  expected: {
    readonly codes: readonly string[];
    /** Opens the location, reads everything and closes it. Fails if the data differs from what was stored. */
    look(location: Location): Promise<void>;
  },
): Promise<number> {
  let refused = 0;
  for await (const { location, what } of damages) {
    try {
      await expected.look(location);
    } catch (error) {
      const code = codeOf(error);
      const found = error instanceof Error ? error.message : String(error);
      const isRefusal = code !== undefined && expected.codes.includes(code);
      assertThat(isRefusal, `${what} is rejected with ${expected.codes.join(" or ")}, or harmless; but: ${found}`);
      refused += 1;
    }
  }
  return refused;
}

/** Fails unless the error has a hint. */
export function assertRemedy(error: unknown): void {
  const hint: unknown = error instanceof Error && "hint" in error ? error.hint : undefined;
  assertThat(typeof hint === "string" && hint.length > 10, "the error has a hint with a remedy");
}

export type FileLaws<Location> = {
  readonly files: StoreFiles<Location> | undefined;
  readonly codes: readonly string[];
  readonly flips: { readonly seed: number; readonly perFile: number };
  newLocation(): Location | Promise<Location>;
  /** Opens a store at the location, writes to it and closes it. */
  fill(location: Location): Promise<void>;
  /**
   * Opens the location and compares everything with what `fill` has written. Rejects with the store's error or with the
   * difference.
   */
  look(location: Location): Promise<void>;
};

/** Declares the tests with damaged and unrelated files, which are the same for every store. */
export function declareFileLaws<Location>(framework: TestFramework, parts: FileLaws<Location>): void {
  const missing = "the test setup has no access to the files (files)";
  const declare = (title: string, check: (files: StoreFiles<Location>) => Promise<void>): void =>
    declareIf(framework, { title, needed: parts.files, missing }, check);
  const filledLocation = async (): Promise<Location> => {
    const location = await parts.newLocation();
    await parts.fill(location);
    return location;
  };

  declare("a flipped bit in a closed store is rejected or harmless", async (files) => {
    await assertNoticed(flippedBits(files, await filledLocation(), parts.flips), parts);
  });

  declare("a truncated or replaced file is rejected or harmless", async (files) => {
    const refused = await assertNoticed(brokenFiles(files, await filledLocation()), parts);
    assertThat(refused > 0, "at least one damaged file is detected");
  });

  declare("unrelated files are not modified", async (files) => {
    const location = await parts.newLocation();
    const note = Uint8Array.of(1, 2, 3);
    await files.write(location, "unrelated-note", note);
    await parts.fill(location);
    await parts.look(location);
    assertEqual(await files.read(location, "unrelated-note"), note, "the unrelated file");
  });
}

/** Declares the test with a read-only location. */
export function declareReadOnlyLaw<Location, Store extends AnyStore>(
  framework: TestFramework,
  options: StoreHazards<Location, Store>,
): void {
  const need = {
    title: "a read-only location is rejected, with a remedy",
    needed: options.readOnlyLocation?.bind(options),
    missing: "the test setup has no such location (readOnlyLocation)",
  };
  declareIf(framework, need, async (readOnlyLocation) => {
    const store = await options.open(await readOnlyLocation());
    assertRemedy(await assertRejects(store.load(), "QUORATE_STORAGE_FAILED", "load from a read-only location"));
    await store.close();
  });
}
