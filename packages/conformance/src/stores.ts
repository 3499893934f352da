// Code shared by the log storage and snapshot store suites: their options and fixtures, and the
// tests for closing, file corruption, read-only disks and locking.

import { messageOf } from "@quorate/contracts";
import type { KillSetup } from "./child/protocol.ts";
import { explained, whenUnlocked } from "./child/recovery.ts";
import { type KillSubject, startChild } from "./child/trials.ts";
import {
  assertEqual,
  assertRejects,
  assertThat,
  type Check,
  failureOf,
  hasCode,
  SeededRandom,
  type Suite,
  withDeadline,
  withFlippedBit,
} from "./harness.ts";

/** Gives the suite access to a store's files. Only `list` is called while the store is open. */
export type StoreFiles<Location> = {
  list(location: Location): readonly string[] | Promise<readonly string[]>;
  read(location: Location, name: string): Uint8Array | Promise<Uint8Array>;
  /** Overwrites the file, or creates it if it doesn't exist. */
  write(location: Location, name: string, bytes: Uint8Array): void | Promise<void>;
  /** Copies all of the store's files to a new location and returns it. */
  copy(location: Location): Location | Promise<Location>;
};

/**
 * Options shared by the log storage and snapshot store suites. `Location` identifies where the data
 * is stored, such as a path.
 *
 * The optional properties enable fault injection. If you omit one, the tests that need it are
 * listed as not checked.
 */
export type StoreSetup<Location, Store> = KillSetup & {
  /** The name shown in test titles. */
  readonly name: string;
  /** Creates an empty location. You're responsible for deleting it after the tests. */
  newLocation(): Location | Promise<Location>;
  /**
   * Creates a store for the location without loading it. The suite may reopen the same location
   * after calling `close`.
   */
  open(location: Location): Store | Promise<Store>;
  /** How many single-bit corruptions to try in each file. Defaults to 100. */
  readonly flipsPerFile?: number;
  /** Enables the tests that corrupt files, or add unrelated files or another adapter's marker. */
  readonly files?: StoreFiles<Location>;
  /** Opens the store on a disk with only a few MiB of space. */
  openOnSmallDisk?(location: Location): Store | Promise<Store>;
  /** Creates a location that isn't writable by any user. */
  readOnlyLocation?(): Location | Promise<Location>;
  /**
   * Explains why a durable store can't stop a second process from opening it. If set, the locking
   * tests are listed as not checked. In-memory stores don't need this.
   */
  readonly cannotLock?: string;
};

/** A location as it was left by a simulated crash, along with how far the calls had progressed. */
export type StorageCrash<Location> = {
  readonly location: Location;
  /** The number of calls that resolved before the crash. */
  readonly acknowledged: number;
  /** The number of calls that started before the crash. */
  readonly begun: number;
  /** Describes the crash in failure messages, for example `halfway through the second write`. */
  readonly moment: string;
};

type AnyStore = { load(): Promise<unknown>; close(): Promise<void> };
type Loaded<Store extends AnyStore> = Awaited<ReturnType<Store["load"]>>;
type StoreSuite<Session> = Suite<StoreSetup<unknown, AnyStore>, Session>;

/** An open store, along with the result of its most recent `load`. */
export type StoreSession<Store extends AnyStore> = {
  readonly location: unknown;
  store: Store;
  loaded: Loaded<Store>;
  /**
   * Simulates a node restart by closing the store, then reopening and loading the same location.
   */
  reopen(): Promise<Loaded<Store>>;
};

export const noCrashes = "simulating a power failure requires the `crashes` option";
export const noFiles = "the `files` option isn't set";
export const noSmallDisk = "the `openOnSmallDisk` option isn't set";

/** Opens and loads a store, then runs `check`. The store is always closed afterwards. */
export async function withStore<Store extends AnyStore>(
  setup: Pick<StoreSetup<unknown, Store>, "open">,
  location: unknown,
  check: Check<StoreSession<Store>>,
): Promise<void> {
  let store: Store = await setup.open(location);
  // The cast is needed because TypeScript loses the return type when calling a method on a generic
  // type.
  const load = async () => (await store.load()) as Loaded<Store>;
  const reopen = async (): Promise<Loaded<Store>> => {
    await store.close();
    store = await setup.open(location);
    session.store = store;
    session.loaded = await load();
    return session.loaded;
  };
  let session: StoreSession<Store>;
  try {
    session = { location, store, loaded: await load(), reopen };
    await check(session);
  } finally {
    await store.close();
  }
}

/** Adds a deadline to a test, so that it fails instead of hanging if a store call never settles. */
export function inTime<Session>(check: Check<Session>, title: string): Check<Session> {
  return (session) => withDeadline(Promise.resolve(check(session)), title, 60_000);
}

export function declareCloseLaws({ law, options }: StoreSuite<{ readonly store: AnyStore }>): void {
  law("close() is idempotent, even when called concurrently", async ({ store }) => {
    await Promise.all([store.close(), store.close()]);
    await store.close();
  });

  law("a store can be closed without being loaded", async () => {
    const store = await options.open(await options.newLocation());
    await store.close();
    await assertRejects(store.load(), "QUORATE_CLOSED", "`load` after `close`");
  });
}

type StoredContent = {
  /** The error code that the store should use to report corruption. */
  readonly corrupt: string;
  /** The seed used to choose which bits to flip. */
  readonly seed: number;
  /** Opens a store at the location, writes test data to it, and closes it. */
  fill(location: unknown): Promise<void>;
  /**
   * Opens the store and checks that it contains the data written by `fill`. Rejects with either the
   * store's own error or a description of the mismatch.
   */
  verify(location: unknown): Promise<void>;
};

/** Yields corrupted versions of a file, each paired with a description. */
type Corruptions = (name: string, bytes: Uint8Array) => Iterable<readonly [string, Uint8Array]>;

const SILENT_CORRUPTION =
  "A node that doesn't detect corruption can vote twice and lose writes. Add checksums, and " +
  "store a record count separately from the records. Alternatively, omit the `files` option " +
  "and warn your users about the risk.";

/**
 * Returns the acceptable error codes for corrupted data. A version mismatch counts, because a
 * corrupted format version is indistinguishable from a file written by another release.
 */
export function corruptionCodes(corrupt: string): readonly string[] {
  return [corrupt, "QUORATE_VERSION_MISMATCH/files"];
}

export function declareFileLaws(
  { lawWith, options }: StoreSuite<unknown>,
  content: StoredContent,
): void {
  const law = lawWith(options.files, noFiles);
  const codes = corruptionCodes(content.corrupt);

  /**
   * Corrupts one file at a time in a copy of the store, and asserts that each corruption is either
   * detected or harmless. Returns the number that were detected.
   */
  const countRejected = async (
    files: StoreFiles<unknown>,
    corruptions: Corruptions,
  ): Promise<number> => {
    const location = await options.newLocation();
    await content.fill(location);
    let rejected = 0;
    for (const name of await files.list(location)) {
      for (const [what, bytes] of corruptions(name, await files.read(location, name))) {
        const copy = await files.copy(location);
        await files.write(copy, name, bytes);
        const failure = await failureOf(content.verify(copy));
        if (failure === undefined) continue;
        const expectation = `${what} is either harmless or reported as ${codes.join(" or ")}`;
        assertThat(
          codes.some((code) => hasCode(failure.reason, code)),
          `${expectation}. Actual: ${messageOf(failure.reason)}\n${SILENT_CORRUPTION}`,
        );
        rejected += 1;
      }
    }
    return rejected;
  };

  law("a flipped bit in a closed store is either detected or harmless", async (files) => {
    const random = new SeededRandom(content.seed);
    await countRejected(files, function* (name, bytes) {
      const flips = Math.min(options.flipsPerFile ?? 100, bytes.length * 8);
      for (let count = 0; count < flips; count += 1) {
        const bit = random.integer(0, bytes.length * 8 - 1);
        yield [`flipping bit ${bit} of "${name}"`, withFlippedBit(bytes, bit)];
      }
    });
  });

  law("a truncated or overwritten file is either detected or harmless", async (files) => {
    const rejected = await countRejected(files, function* (name, bytes) {
      if (bytes.length < 2) return;
      yield [`truncating "${name}" to half its size`, bytes.slice(0, bytes.length >>> 1)];
      yield [
        `overwriting "${name}" with unrelated data`,
        Uint8Array.from(bytes, (_, at) => 65 + (at % 23)),
      ];
    });
    assertThat(rejected > 0, "at least one corrupted file is detected");
  });

  law("doesn't modify unrelated files", async (files) => {
    const location = await options.newLocation();
    const note = Uint8Array.of(1, 2, 3);
    await files.write(location, "unrelated-note", note);
    await content.fill(location);
    await content.verify(location);
    assertEqual(await files.read(location, "unrelated-note"), note, "the unrelated file");
  });
}

type LockedUse<Session> = {
  /** Explains why the store doesn't need a lock. Undefined if it does. */
  readonly needsNoLock: string | undefined;
  /** Writes some data before a second process tries to open the store. */
  before(session: Session): Promise<unknown>;
  /**
   * Writes more data after the second process has been turned away, then restarts the store and
   * verifies its contents.
   */
  after(session: Session): Promise<unknown>;
};

export function declareAccessLaws<Session extends { readonly location: unknown }>(
  { lawUnless, lawWith, options }: StoreSuite<Session>,
  use: LockedUse<Session>,
): void {
  const assertLoadFails = async (location: unknown, code: string, what: string): Promise<void> => {
    const store = await options.open(location);
    assertHasHint(await assertRejects(store.load(), code, what));
    await store.close();
  };

  const noReadOnly = "the `readOnlyLocation` option isn't set";
  const readOnlyLaw = lawWith(options.readOnlyLocation?.bind(options), noReadOnly);
  readOnlyLaw(
    "rejects a read-only location with a hint on how to fix it",
    async (readOnlyLocation) => {
      await assertLoadFails(
        await readOnlyLocation(),
        "QUORATE_STORAGE_FAILED",
        "`load` on a read-only location",
      );
    },
  );

  const lockLaw = lawUnless(options.cannotLock ?? use.needsNoLock);
  lockLaw(
    "a second process can't open the store until the first has closed it",
    async (session) => {
      await use.before(session);
      await assertLoadFails(session.location, "QUORATE_DATA_LOCKED", "`load` in a second process");
      await assertLoadFails(
        session.location,
        "QUORATE_DATA_LOCKED",
        "another `load` after closing the rejected store",
      );
      await use.after(session);
    },
  );
}

/**
 * Tests locking against a real child process. The in-process test above can't catch a lock that's
 * only held in memory, or a lock file that's left behind after a crash.
 */
export function declareLockLaw(
  suite: StoreSuite<unknown>,
  subject: Pick<KillSubject<unknown>, "port" | "setup" | "isNotDurable">,
): void {
  const { options } = suite;
  const law = suite.testUnless(options.cannotLock ?? subject.isNotDurable ?? options.cannotKill);
  law("the lock excludes other processes and is released when its holder is killed", async () => {
    const location = await options.newLocation();
    const trials = [{ location, fault: { type: "none" } } as const];
    const holder = await startChild(subject, { script: [], trials });
    const store = await options.open(location);
    try {
      await holder.until(() => holder.trials[0]?.isFinished === true);
      await assertRejects(
        store.load(),
        "QUORATE_DATA_LOCKED",
        "`load` while another process holds the lock",
      );
    } finally {
      await holder.kill();
    }
    const loading = whenUnlocked(() => store.load());
    await explained(loading, "`load` can be retried, and succeeds once the lock holder has exited");
  });
}

/** Asserts that a healthy store doesn't report a lost file, which would stop its node. */
export function assertNoLostFile(store: { findLostFile?(): string | undefined }): void {
  const lost = store.findLostFile?.();
  assertThat(
    lost === undefined,
    `\`findLostFile\` returns undefined, but it returned "${lost}". Call \`forget\` before ` +
      "deleting or replacing a file",
  );
}

/** Asserts that the error includes a hint. */
export function assertHasHint(error: unknown): void {
  const hint: unknown = error instanceof Error && "hint" in error ? error.hint : undefined;
  assertThat(
    typeof hint === "string" && hint.length > 10,
    "the error has a `hint` that explains how to fix the problem",
  );
}
