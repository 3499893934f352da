// Tests the stores on a slow disk that keeps filling up, in virtual time. Each run is a random mix
// of writes, truncations, compactions, snapshots, failures and crashes, all of which overlap with
// the stores' background work. Set SEEDS to run more of them.

import { syncBuiltinESMExports } from "node:module";
import { basename } from "node:path";
import timers from "node:timers/promises";
import { isDeepStrictEqual } from "node:util";
import {
  codeOf,
  type Entry,
  type EntryId,
  type LogStorage,
  type SnapshotStore,
} from "@quorate/contracts";
import { seedsOf } from "@quorate/repo/seeds";
import { mulberry } from "@quorate/testkit/random";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { openFileLogStorage } from "../src/log/file-log-storage.ts";
import { openFileSnapshotStore } from "../src/snapshots/file-snapshot-store.ts";
import type { FileSystem } from "../src/disk/file-system.ts";
import { inspectLogIn } from "../src/inspect.ts";
import type { FileLogEvent } from "../src/options.ts";
import {
  apply,
  type Change,
  emptyState,
  randomBase,
  randomWrite,
  type State,
} from "./histories.ts";
import { take } from "./snapshots.ts";
import { TestDisk, withPlentyOfSpace } from "./test-disk.ts";

const seeds = seedsOf(Number(process.env["SEEDS"] ?? 60));
const segmentBytes = 8192;

beforeEach(() => {
  vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout"] });
  // Refreshing a pending fake timer disturbs the order of the others, and some of them never fire.
  const setFakeTimeout = globalThis.setTimeout;
  vi.spyOn(globalThis, "setTimeout").mockImplementation((callback, ms) => {
    const timer = setFakeTimeout(callback, ms);
    const refresh = timer.refresh.bind(timer);
    timer.refresh = () => {
      clearTimeout(timer);
      return refresh();
    };
    return timer;
  });
  // Fake timers do not replace this module.
  vi.spyOn(timers, "setTimeout").mockImplementation((ms, _value, options) =>
    sleep(ms, options?.signal),
  );
  syncBuiltinESMExports();
});

afterEach(() => {
  vi.restoreAllMocks();
  vi.useRealTimers();
  syncBuiltinESMExports();
});

test.each(seeds.flatMap((seed) => [[seed, false] as const, [seed, true] as const]))(
  "acknowledged changes survive, and waiting ones complete when there is space (seed %i, reuse: %s)",
  async (seed, reusesSegments) => {
    const history = new History(seed, reusesSegments);
    for (let life = 0; life < 4; life += 1) {
      await history.open();
      for (let step = 0; step < 30; step += 1) await history.step();
      await history.end();
    }
    await history.open();
    expect(history.problems).toEqual([]);
  },
);

/** The values that a restart may find: the last acknowledged value and all later values. */
class Allowed<Value> {
  values: Value[];

  constructor(found: Value) {
    this.values = [found];
  }

  async add(value: Value, call: Promise<unknown>): Promise<void> {
    this.values.push(value);
    await call;
    this.values.splice(0, this.values.indexOf(value));
  }
}

type Stores = { readonly log: LogStorage; readonly snapshots: SnapshotStore };

class History {
  readonly problems: string[] = [];
  readonly #random: () => number;
  readonly #disk: TestDisk;
  readonly #reusesSegments: boolean;
  #stores: Stores;
  /** The state after all calls. */
  #state = emptyState;
  #states = new Allowed(emptyState);
  #metadata = new Allowed<string | undefined>(undefined);
  #snapshotIndexes = new Allowed<number | undefined>(undefined);
  /**
   * Entries that compactions have removed since the start. The log may delete them ahead of waiting
   * writes.
   */
  #compacted: Entry[] = [];
  #calls: Promise<void>[] = [];
  #steps = 0;
  #mayReject = false;
  #isClosed = false;
  #wasToldOfShortage = false;

  constructor(seed: number, reusesSegments: boolean) {
    this.#reusesSegments = reusesSegments;
    this.#random = mulberry(seed);
    this.#disk = new TestDisk(this.#random);
    this.#stores = this.#newStores();
  }

  async open(): Promise<void> {
    while (this.#steps > 0 && this.#random() < 0.4) await this.#openWithFault();
    this.#mayReject = this.#isClosed = this.#wasToldOfShortage = false;
    const { report } = await inspectLogIn("/disk", this.#disk.clone().fileSystem);
    const { hardState, log, metadata } = await completed(this.#stores.log.load());
    const inspected = [report.hardState, report.base, report.last.index, report.corruption];
    const isAgreed = isDeepStrictEqual(inspected, [hardState, log.base, log.lastIndex, undefined]);
    if (!isAgreed) this.problems.push("the inspection differs from the loaded log");
    const range = {
      firstIndex: log.base.index + 1,
      lastIndex: log.lastIndex,
      maxBytes: Number.MAX_SAFE_INTEGER,
    };
    const entries =
      log.lastIndex === log.base.index ? [] : await completed(this.#stores.log.read(range));
    const snapshot = await completed(this.#stores.snapshots.load());
    this.#state = { hardState, base: log.base, entries };
    const states = this.#states.values.flatMap((state) => [
      state,
      this.#compactedEarly(state, log.base),
    ]);
    if (!states.some((state) => isDeepStrictEqual(state, this.#state))) {
      throw new Error("the log has lost a change");
    }
    if (!this.#metadata.values.includes(metadata)) throw new Error("the log has lost its metadata");
    if (!this.#snapshotIndexes.values.includes(snapshot?.index)) {
      throw new Error("a snapshot was lost");
    }
    this.#states = new Allowed(this.#state);
    this.#metadata = new Allowed(metadata);
    this.#snapshotIndexes = new Allowed(snapshot?.index);
    this.#compacted = [];
  }

  async step(): Promise<void> {
    this.#steps += 1;
    const choice = this.#random();
    const sizes = { usualBytes: 1500, largestBytes: 3 * segmentBytes };
    if (choice < 0.45) this.#change({ write: randomWrite(this.#state, this.#random, sizes) });
    else if (choice < 0.53) this.#change({ base: randomBase(this.#state, this.#random) });
    else if (choice < 0.57) this.#writeMetadata();
    else if (choice < 0.61) this.#takeSnapshot();
    else if (choice < 0.71) {
      this.#disk.capacityBytes = this.#disk.usedBytes + this.#random() * 2 * segmentBytes;
    } else if (choice < 0.77) this.#disk.capacityBytes = Infinity;
    else if (choice < 0.8) await this.#checkFreedSpace();
    else await vi.advanceTimersByTimeAsync(Math.floor(this.#random() ** 2 * 600));
    const isReported = this.#stores.log.isDiskLow === this.#wasToldOfShortage;
    if (!isReported) this.problems.push("isDiskLow changed without an event");
  }

  /** Closes the stores, with or without work in progress, or after a fault. */
  async end(): Promise<void> {
    const choice = this.#random();
    if (choice < 0.3) await this.#catchUp();
    this.#mayReject = true;
    if (choice > 0.5) {
      this.#planFault();
      this.#writeMetadata();
      await vi.advanceTimersByTimeAsync(Math.floor(this.#random() * 600));
    }
    await this.#restart();
  }

  async #openWithFault(): Promise<void> {
    this.#isClosed = false;
    this.#planFault();
    await completed(Promise.allSettled([this.#stores.log.load(), this.#stores.snapshots.load()]));
    await this.#restart();
  }

  /** Makes one of the next disk operations fail or crash the process. */
  #planFault(): void {
    let operations = Math.floor(this.#random() * 25);
    if (this.#random() < 0.5) return this.#disk.crashAfter(operations);
    this.#disk.onOperation = () => {
      if (operations-- === 0) throw Object.assign(new Error("EIO"), { code: "EIO" });
    };
  }

  async #restart(): Promise<void> {
    await completed(Promise.all([this.#stores.log.close(), this.#stores.snapshots.close()]));
    this.#isClosed = true;
    await completed(Promise.all(this.#calls.splice(0)));
    await vi.advanceTimersByTimeAsync(1000);
    this.#disk.onOperation = () => {};
    this.#disk.restart({ losesPower: this.#random() < 0.5 });
    this.#stores = this.#newStores();
  }

  async #catchUp(): Promise<void> {
    this.#disk.capacityBytes = Infinity;
    await completed(Promise.all(this.#calls));
    await vi.advanceTimersByTimeAsync(2000);
    if (this.#stores.log.isDiskLow || this.#wasToldOfShortage) {
      this.problems.push("the shortage did not end");
    }
  }

  /**
   * Checks that the segments before a compacted entry are eventually deleted, even if writes wait.
   */
  async #checkFreedSpace(): Promise<void> {
    await vi.advanceTimersByTimeAsync(5000);
    const copy = this.#disk.clone();
    const { corruption, segments } = (await inspectLogIn("/disk", copy.fileSystem)).report;
    if (corruption !== undefined) {
      this.problems.push(`corruption was reported: ${corruption.found}`);
    }
    // Without the slots, the inspection also yields the entries that were compacted early.
    copy.replace("hard-state.bin", undefined);
    const inspection = await inspectLogIn("/disk", copy.fileSystem);
    for await (const { file, offset: _, ...entry } of inspection.entries({
      firstIndex: 1,
      lastIndex: Infinity,
    })) {
      const isCompacted = this.#compacted.some((other) => isDeepStrictEqual(other, entry));
      if (isCompacted && file !== segments[0]?.file) {
        this.problems.push(`the segments before ${file} were not deleted`);
      }
    }
  }

  /**
   * Returns the state compacted to `base`, if `base` is among its entries and has been compacted.
   */
  #compactedEarly(state: State, base: EntryId): State {
    const entry = state.entries.find(
      ({ index, term }) => index === base.index && term === base.term,
    );
    return entry !== undefined && this.#compacted.includes(entry) ? apply(state, { base }) : state;
  }

  #change(change: Change): void {
    const { log } = this.#stores;
    if ("base" in change) {
      const { index, term } = change.base;
      const isCovered = (entry: Entry) =>
        entry.index < index || (entry.index === index && entry.term === term);
      this.#compacted.push(...this.#state.entries.filter(isCovered));
    }
    this.#state = apply(this.#state, change);
    this.#track(
      this.#states.add(
        this.#state,
        "write" in change ? log.write(change.write) : log.compact(change.base),
      ),
    );
  }

  #writeMetadata(): void {
    const metadata = `${this.#steps} ${this.#random()} `.repeat(100);
    this.#track(this.#metadata.add(metadata, this.#stores.log.writeMetadata(metadata)));
  }

  #takeSnapshot(): void {
    const index = this.#steps;
    const taking = take(this.#stores.snapshots, {
      index,
      sizeBytes: Math.floor(this.#random() * 2 * segmentBytes),
    });
    this.#track(this.#snapshotIndexes.add(index, taking), [
      "QUORATE_STORAGE_FULL",
      "QUORATE_SNAPSHOT_STALE",
    ]);
  }

  #track(call: Promise<void>, toleratedCodes: readonly unknown[] = []): void {
    const onRejected = (error: unknown): void => {
      if (this.#mayReject || toleratedCodes.includes(codeOf(error))) return;
      this.problems.push(`a call was rejected: ${String(error)}`);
    };
    this.#calls.push(call.catch(onRejected));
  }

  #onEvent({ type, file }: FileLogEvent): void {
    if (type === "tornWriteRemoved" || this.#mayReject) return;
    const isShort = type === "nextSegmentFailed";
    if (isShort === this.#wasToldOfShortage) this.problems.push(`${type} was repeated`);
    if (!isShort && !this.#disk.fileNames.includes(basename(file))) {
      this.problems.push(`${type} without ${file}`);
    }
    this.#wasToldOfShortage = isShort;
  }

  #newStores(): Stores {
    const fileSystem = delayed(this.#disk.fileSystem, async () => {
      if (this.#random() < 0.3) await sleep(Math.floor(this.#random() * 40));
      if (this.#isClosed) this.problems.push("the disk was used after close");
    });
    const onEvent = (event: FileLogEvent): void => this.#onEvent(event);
    const options = { directory: "/disk", segmentBytes, onEvent };
    const reusing = { ...options, segmentBytes: 1.5 * segmentBytes };
    return {
      log: this.#reusesSegments
        ? openFileLogStorage(reusing, withPlentyOfSpace(fileSystem), 0)
        : openFileLogStorage(options, fileSystem),
      snapshots: openFileSnapshotStore({ directory: "/disk" }, fileSystem),
    };
  }
}

/** A file system whose changes each begin after `wait`. */
function delayed(inner: FileSystem, wait: () => Promise<void>): FileSystem {
  return {
    ...inner,
    rename: (step) => wait().then(() => inner.rename(step)),
    remove: (path) => wait().then(() => inner.remove(path)),
    syncDirectory: (path) => wait().then(() => inner.syncDirectory(path)),
    async open(path, mode) {
      const file = await wait().then(() => inner.open(path, mode));
      return {
        ...file,
        write: (bytes, position) => wait().then(() => file.write(bytes, position)),
        datasync: () => wait().then(() => file.datasync()),
      };
    },
  };
}

/** Advances the time until the promise settles. Throws if it takes more than a minute. */
async function completed<Result>(promise: Promise<Result>): Promise<Result> {
  let isSettled = false;
  void Promise.allSettled([promise]).then(() => (isSettled = true));
  for (let ms = 0; ms < 60_000; ms += 100) {
    await vi.advanceTimersByTimeAsync(100);
    if (isSettled) return promise;
  }
  throw new Error("a call did not settle");
}

function sleep(ms?: number, signal?: AbortSignal): Promise<void> {
  return new Promise((resolve, reject) => {
    const abort = (): void => reject(new Error("aborted"));
    signal?.addEventListener("abort", abort);
    setTimeout(() => resolve(signal?.removeEventListener("abort", abort)), ms);
  });
}
