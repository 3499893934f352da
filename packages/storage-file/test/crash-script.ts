// Runs and records a random script of about 200 operations: appends of all sizes, votes,
// truncations, new segments, snapshots, compactions and restarts. Also checks the state that a
// store recovers after a crash in that script.

import { crc32 } from "node:zlib";
import type { LogStorage, SnapshotStore, StoreIdentity } from "@quorate/contracts";
import { mulberry } from "@quorate/testkit/random";
import { openFileLogStorage } from "../src/log/file-log-storage.ts";
import { openFileSnapshotStore } from "../src/snapshots/file-snapshot-store.ts";
import type { FileSystem } from "../src/disk/file-system.ts";
import {
  apply,
  type Change,
  emptyState,
  randomBase,
  randomWrite,
  type State,
} from "./histories.ts";
import { findIn } from "./logs.ts";
import { type CrashImage, diskWith, filesAfter, recording, type Step } from "./recorded-disk.ts";
import { contentOf, take } from "./snapshots.ts";
import { TestDisk, withPlentyOfSpace } from "./test-disk.ts";

/** Segments are small, so that a short script fills many. */
const segmentBytes = 8 * 1024;
const sizes = { usualBytes: 100, largestBytes: 1800 };
const identity: StoreIdentity = {
  clusterName: "c1",
  nodeId: "n1",
  incarnation: "i1",
};

/** The contents of both stores. */
type Whole = {
  readonly log: State;
  readonly hasIdentity: boolean;
  readonly snapshot: Uint8Array | undefined;
};

/**
 * The steps that a script made on the disk, and the states that it went through, one line for each.
 */
export type RecordedScript = {
  readonly steps: readonly Step[];
  readonly states: readonly string[];
};

type Stores = { readonly log: LogStorage; readonly snapshots: SnapshotStore };

/** Runs the script of a seed. With `reusesSegments`, the disk reports plenty of free space. */
export async function recordScript(
  seed: number,
  operations: number,
  { reusesSegments = false } = {},
): Promise<RecordedScript> {
  const steps: Step[] = [];
  const fileSystem = recording(new TestDisk(), steps);
  const run = new ScriptRun(reusesSegments ? withPlentyOfSpace(fileSystem) : fileSystem, steps);
  const random = mulberry(seed);
  await run.reopen();
  await run.initialise();
  while (run.operations < operations) await run.next(random);
  await run.close();
  return { steps, states: run.states.map(lineOf) };
}

class ScriptRun {
  readonly states: Whole[] = [{ log: emptyState, hasIdentity: false, snapshot: undefined }];
  operations = 0;
  readonly #fileSystem: FileSystem;
  readonly #steps: Step[];
  #stores: Stores | undefined;
  #acknowledged = 0;
  #snapshotIndex = 0;

  constructor(fileSystem: FileSystem, steps: Step[]) {
    this.#fileSystem = fileSystem;
    this.#steps = steps;
  }

  async next(random: () => number): Promise<void> {
    const chance = random();
    if (chance < 0.04) await this.reopen();
    else if (chance < 0.12) await this.snapshotAndCompact(random);
    else if (chance < 0.16) await this.change({ base: randomBase(this.#last.log, random) });
    else if (chance < 0.3) await Promise.all([1, 2, 3].map(() => this.write(random)));
    else await this.write(random);
  }

  async write(random: () => number): Promise<void> {
    await this.change({ write: randomWrite(this.#last.log, random, sizes) });
  }

  async change(change: Change): Promise<void> {
    const { log } = this.#opened();
    const issued = this.#issue({ ...this.#last, log: apply(this.#last.log, change) });
    await ("base" in change ? log.compact(change.base) : log.write(change.write));
    this.#acknowledge(issued);
  }

  async snapshotAndCompact(random: () => number): Promise<void> {
    const base = randomBase(this.#last.log, random);
    if (base.index <= this.#snapshotIndex) return;
    this.#snapshotIndex = base.index;
    const sizeBytes = Math.floor(random() * 1500);
    const issued = this.#issue({ ...this.#last, snapshot: contentOf(base.index, sizeBytes) });
    await take(this.#opened().snapshots, { index: base.index, sizeBytes });
    this.#acknowledge(issued);
    await this.change({ base });
  }

  async initialise(): Promise<void> {
    const issued = this.#issue({ ...this.#last, hasIdentity: true });
    await this.#opened().log.initialise(identity);
    this.#acknowledge(issued);
  }

  async reopen(): Promise<void> {
    await this.close();
    this.operations += 1;
    this.#stores = storesOn(this.#fileSystem);
    await this.#stores.log.load();
    await this.#stores.snapshots.load();
  }

  async close(): Promise<void> {
    await this.#stores?.log.close();
    await this.#stores?.snapshots.close();
  }

  get #last(): Whole {
    return this.states.at(-1) ?? { log: emptyState, hasIdentity: false, snapshot: undefined };
  }

  #opened(): Stores {
    if (this.#stores === undefined) throw new Error("the script is not open");
    return this.#stores;
  }

  #issue(state: Whole): number {
    this.operations += 1;
    this.states.push(state);
    this.#note();
    return this.states.length - 1;
  }

  #acknowledge(issued: number): void {
    if (issued < this.#acknowledged) throw new Error("the store acknowledged out of order");
    this.#acknowledged = issued;
    this.#note();
  }

  #note(): void {
    this.#steps.push({
      type: "allowed",
      acknowledged: this.#acknowledged,
      issued: this.states.length - 1,
    });
  }
}

function storesOn(fileSystem: FileSystem): Stores {
  // A reused segment has to be larger than its placeholder, or the two couldn't be told apart.
  const size = fileSystem.freeBytes === undefined ? segmentBytes : 1.5 * segmentBytes;
  const options = { directory: "/disk", segmentBytes: size, sealAfterMs: 60_000 };
  return {
    log: openFileLogStorage(options, fileSystem, 0),
    snapshots: openFileSnapshotStore({ directory: "/disk" }, fileSystem),
  };
}

/**
 * Lets a new process take over after the first `until` steps of a script: it recovers, writes, and
 * ends. Returns the combined script of both processes.
 */
export async function goOnAfter(
  { steps, states }: RecordedScript,
  until: number,
): Promise<RecordedScript> {
  const both = steps.slice(0, until);
  const { files, numbers } = filesAfter(both);
  const fileSystem = recording(diskWith(files), both, numbers);
  const { log, snapshots } = storesOn(fileSystem);
  const found = await findIn(log);
  const snapshot = await snapshots.load();
  const reader = snapshot && (await snapshots.openLatest());
  const content = await reader?.read(0, reader.snapshot.sizeBytes);
  const whole = { log: found, hasIdentity: found.identity !== undefined, snapshot: content };
  const write = randomWrite(found, mulberry(until), sizes);
  const after = { ...whole, log: apply(found, { write }) };
  // Once `load` has reported a state, that state must survive like an acknowledged write.
  const reported = states.length;
  both.push({ type: "allowed", acknowledged: reported, issued: reported + 1 });
  await log.write(write);
  both.push({ type: "allowed", acknowledged: reported + 1, issued: reported + 1 });
  await log.close();
  await snapshots.close();
  return { steps: both, states: [...states, lineOf(whole), lineOf(after)] };
}

/** Opens a disk as a server does after a crash, and returns its whole contents as one line. */
export async function recover(fileSystem: FileSystem): Promise<string> {
  const { log, snapshots } = storesOn(fileSystem);
  try {
    const found = await findIn(log);
    await snapshots.load();
    const reader = await snapshots.openLatest();
    const snapshot = await reader?.read(0, reader.snapshot.sizeBytes);
    return lineOf({ log: found, hasIdentity: found.identity !== undefined, snapshot });
  } finally {
    await log.close();
    await snapshots.close();
  }
}

/**
 * Recovers from a crash and returns the state. Fails unless that state is allowed at this point.
 */
export async function expectRecovered(
  image: CrashImage,
  { states }: RecordedScript,
): Promise<string> {
  const found = await recover(diskWith(image.files).fileSystem).catch((error: unknown) => error);
  const allowed = states.slice(image.acknowledged, image.issued + 1);
  if (typeof found === "string" && allowed.includes(found)) return found;
  throw new Error(`${image.what}: found ${String(found)}, allowed are\n${allowed.join("\n")}`, {
    cause: found,
  });
}

/** Returns a short line that differs for any two states. */
function lineOf({ log, hasIdentity, snapshot }: Whole): string {
  let checksum = 0;
  for (const { index, term, kind, data } of log.entries) {
    checksum = crc32(data, crc32(`${index} ${term} ${kind}`, checksum));
  }
  const { hardState, base, entries } = log;
  const kept =
    snapshot === undefined
      ? "no snapshot"
      : `snapshot of ${snapshot.length} bytes, ${crc32(snapshot)}`;
  const vote = `term ${hardState.term}, vote ${hardState.votedFor}`;
  const owner = hasIdentity ? "" : "no identity, ";
  const range = `${entries.length} entries from ${base.index}/${base.term}`;
  return `${owner}${vote}, ${range}, ${checksum}, ${kept}`;
}
