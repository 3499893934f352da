// Random histories on a slow disk that fills and empties, in virtual time: writes of all sizes, truncations, compactions,
// closes and crashes overlap with the work that the store does in the background. SEED repeats a history; SEEDS runs more.

import { syncBuiltinESMExports } from "node:module";
import { basename } from "node:path";
import timers from "node:timers/promises";
import { isDeepStrictEqual } from "node:util";
import type { LogStorage } from "@quorate/contracts";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { openFileLogStorage } from "../src/file-log-storage.ts";
import type { FileSystem } from "../src/file-system.ts";
import type { FileLogEvent } from "../src/options.ts";
import { apply, emptyState, mulberry, randomBase, randomWrite, type State } from "./histories.ts";
import { findIn } from "./logs.ts";
import { TestDisk } from "./test-disk.ts";

const firstSeed = Number(process.env["SEED"] ?? 1);
const seedCount = Number(process.env["SEEDS"] ?? (process.env["SEED"] === undefined ? 60 : 1));
const seeds = Array.from({ length: seedCount }, (_, offset) => firstSeed + offset);
const segmentBytes = 8192;

beforeEach(() => {
  vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout"] });
  // Fake timers do not replace this module.
  vi.spyOn(timers, "setTimeout").mockImplementation((ms, _value, options) => sleep(ms, options?.signal));
  syncBuiltinESMExports();
});

afterEach(() => {
  vi.restoreAllMocks();
  vi.useRealTimers();
  syncBuiltinESMExports();
});

test.each(seeds)(
  "acknowledged changes survive, and waiting ones complete when there is space (seed %i)",
  async (seed) => {
    const history = new History(seed);
    for (let life = 0; life < 4; life += 1) {
      await history.open();
      for (let step = 0; step < 30; step += 1) await history.step();
      await history.end();
    }
    await history.open();
    expect(history.problems).toEqual([]);
  },
);

class History {
  readonly problems: string[] = [];
  readonly #random: () => number;
  readonly #disk: TestDisk;
  #storage: LogStorage;
  /** The state after all calls. */
  #state = emptyState;
  /** The last acknowledged state, and all later ones. */
  #allowed: State[] = [emptyState];
  #calls: Promise<void>[] = [];
  #mayReject = false;
  #isClosed = false;
  #wasToldOfShortage = false;

  constructor(seed: number) {
    this.#random = mulberry(seed);
    this.#disk = new TestDisk(this.#random);
    this.#storage = this.#newStorage();
  }

  async open(): Promise<void> {
    this.#mayReject = this.#isClosed = this.#wasToldOfShortage = false;
    const { hardState, base, entries } = await completed(findIn(this.#storage));
    this.#state = { hardState, base, entries };
    const isAllowed = this.#allowed.some((state) => isDeepStrictEqual(state, this.#state));
    if (!isAllowed) throw new Error("the log has lost an acknowledged change");
    this.#allowed = [this.#state];
  }

  async step(): Promise<void> {
    const choice = this.#random();
    if (choice < 0.5) this.#change("write");
    else if (choice < 0.57) this.#change("compact");
    else if (choice < 0.67) this.#disk.capacityBytes = this.#disk.usedBytes + this.#random() * 2 * segmentBytes;
    else if (choice < 0.74) this.#disk.capacityBytes = Infinity;
    else await vi.advanceTimersByTimeAsync(Math.floor(this.#random() ** 2 * 600));
    const isReported = this.#storage.isShortOfSpace === this.#wasToldOfShortage;
    if (!isReported) this.problems.push("isShortOfSpace changed without an event");
  }

  /** Closes the store, with or without work in progress, or crashes. */
  async end(): Promise<void> {
    const choice = this.#random();
    if (choice < 0.4) await this.#catchUp();
    this.#mayReject = true;
    if (choice > 0.7) this.#disk.crashAfter(Math.floor(this.#random() * 10));
    await completed(this.#storage.close());
    this.#isClosed = true;
    await completed(Promise.all(this.#calls.splice(0)));
    await vi.advanceTimersByTimeAsync(1000);
    this.#disk.restart({ losesPower: this.#random() < 0.5 });
    this.#storage = this.#newStorage();
  }

  async #catchUp(): Promise<void> {
    this.#disk.capacityBytes = Infinity;
    await completed(Promise.all(this.#calls));
    await vi.advanceTimersByTimeAsync(2000);
    if (this.#storage.isShortOfSpace || this.#wasToldOfShortage) this.problems.push("the shortage did not end");
  }

  #change(kind: "write" | "compact"): void {
    const sizes = { usualBytes: 1500, largestBytes: 3 * segmentBytes };
    const change =
      kind === "write"
        ? { write: randomWrite(this.#state, this.#random, sizes) }
        : { base: randomBase(this.#state, this.#random) };
    const state = apply(this.#state, change);
    this.#state = state;
    this.#allowed.push(state);
    const call = "write" in change ? this.#storage.write(change.write) : this.#storage.compact(change.base);
    const onDurable = (): void => void this.#allowed.splice(0, this.#allowed.indexOf(state));
    const onRejected = (error: unknown): void => {
      if (!this.#mayReject) this.problems.push(`a call was rejected: ${String(error)}`);
    };
    this.#calls.push(call.then(onDurable, onRejected));
  }

  #onEvent({ type, file }: FileLogEvent): void {
    if (type === "tornWriteRemoved" || this.#mayReject) return;
    const isShort = type === "nextSegmentFailed";
    if (isShort === this.#wasToldOfShortage) this.problems.push(`${type} was repeated`);
    if (!isShort && !this.#disk.fileNames.includes(basename(file))) this.problems.push(`${type} without ${file}`);
    this.#wasToldOfShortage = isShort;
  }

  #newStorage(): LogStorage {
    const fileSystem = delayed(this.#disk.fileSystem, async () => {
      if (this.#random() < 0.3) await sleep(Math.floor(this.#random() * 40));
      if (this.#isClosed) this.problems.push("the disk was used after close");
    });
    const onEvent = (event: FileLogEvent): void => this.#onEvent(event);
    return openFileLogStorage({ directory: "/disk", segmentBytes, onEvent }, fileSystem);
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
