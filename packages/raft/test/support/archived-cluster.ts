// A test cluster with an in-memory archive. Tests can inspect or modify the archive's objects and
// inject failures.

import { type Archive, fullCodeOf } from "@quorate/contracts";
import { memoryArchive, memoryDisk, memorySnapshotStore } from "@quorate/memory";
import { onTestFinished } from "vitest";
import {
  type ArchivedData,
  listArchive,
  readArchive,
  type ReadArchiveOptions,
  type SnapshotTuning,
  writeNewCluster,
} from "../../src/index.ts";
import { withSnapshots } from "../../src/snapshots/with-snapshots.ts";
import { TestCluster, type TestNode, type TestOptions, word, WordList } from "./cluster.ts";

export const YEAR_MS = 365 * 86_400_000;

type Settings = Omit<TestOptions, "snapshots"> & { readonly snapshots?: SnapshotTuning };

export class ArchivedCluster extends TestCluster {
  readonly objects = new Map<string, Uint8Array>();
  /** Direct access to the archive, bypassing any failures injected by `before`. */
  readonly archive = memoryArchive(this.objects);
  /** The archive-related conditions and incidents so far, each formatted as "node code". */
  readonly reports: string[] = [];
  /**
   * Runs before each archive call that a node makes. Throw to fail the call, or wait to delay it.
   */
  before: (action: string, key: string) => void | Promise<void> = () => {};
  readonly #settings: Settings;

  constructor(size: number, settings: Settings = {}) {
    super(size);
    this.#settings = settings;
    this.clock.moveWallTime(Date.UTC(2027, 0, 15));
    onTestFinished(() => this.clock.settle(this.close()));
  }

  async startAll(): Promise<this> {
    for (const id of this.ids) await this.start(id);
    await this.elect();
    return this;
  }

  override start(id: string, options: TestOptions = {}): Promise<TestNode> {
    const store = memorySnapshotStore(this.disks.get(id));
    return super.start(id, {
      archive: this.#failingArchive(),
      archiveKey: "none",
      onEvent: (event) => {
        if (fullCodeOf(event).includes("ARCHIVE")) this.reports.push(`${id} ${fullCodeOf(event)}`);
      },
      ...this.#settings,
      // This state machine is durable, like the tables and SQLite ones, so its archive starts at
      // entry 1.
      stateMachine: withSnapshots(new WordList(), { store, clock: this.clock }),
      snapshots: { ...this.#settings.snapshots },
      ...options,
    });
  }

  set isAway(isAway: boolean) {
    this.before = () => (isAway ? Promise.reject(new Error("connection refused")) : undefined);
  }

  /** Delays every upload by this many milliseconds. */
  set uploadMs(ms: number) {
    const { clock } = this;
    const wait = () => new Promise<void>((resolve) => clock.schedule(clock.now() + ms, resolve));
    this.before = (action) => (action === "put" ? wait() : undefined);
  }

  get now(): Date {
    return new Date(this.clock.wallTime());
  }

  async leader(): Promise<TestNode> {
    return this.node(await this.elect());
  }

  /**
   * Writes each letter as a command, waiting `pauseMs` after each. Returns the last one's index.
   */
  async write(letters: string, pauseMs = 1000): Promise<number> {
    let index = 0;
    for (const letter of letters) {
      const leader = await this.leader();
      ({ index } = await this.clock.settle(leader.propose(word(letter))));
      await this.clock.run(pauseMs);
    }
    return index;
  }

  async stop(id: string): Promise<void> {
    await this.clock.settle(this.node(id).close({ handOver: false }));
  }

  keys(folder: "log" | "snapshots"): string[] {
    return [...this.objects.keys()].filter((key) => key.includes(`/${folder}/`)).toSorted();
  }

  /** Corrupts an archive object by flipping one bit in its body. */
  corrupt(key = ""): void {
    const content = this.objects.get(key) ?? new Uint8Array(0);
    this.objects.set(key, content.with(content.length - 5, (content.at(-5) ?? 0) ^ 1));
  }

  async periods(): Promise<readonly (readonly number[])[]> {
    const clusters = await listArchive(this.archive);
    return clusters.flatMap(({ periods }) => periods.map(({ from, to }) => [from.index, to.index]));
  }

  /** Restores the archive into a separate cluster and returns the letters that it contains. */
  async restore(options: ReadArchiveOptions = {}): Promise<string> {
    const data = await readArchive(this.archive, options);
    const restored = new TestCluster(1);
    const store = () => memorySnapshotStore(restored.disks.get("n1"));
    const stores = { storage: restored.storage("n1"), snapshots: store() };
    await writeNewCluster(data, { cluster: data.cluster, id: "n1", commands: [] }, stores);
    await using node = await restored.start("n1", { snapshots: { store: store() } });
    await restored.elect();
    const { result } = await restored.clock.settle(node.query("all"));
    return result.join("");
  }

  /** Stops the cluster, wipes every disk and restores the archive onto n1, without starting it. */
  async loseAndRestore(
    options: ReadArchiveOptions = {},
    changes: Partial<ArchivedData> = {},
  ): Promise<void> {
    await this.clock.settle(this.close());
    for (const id of this.ids) this.disks.set(id, memoryDisk());
    const archived = await readArchive(this.archive, { clock: this.clock, ...options });
    const data = { ...archived, ...changes };
    const stores = {
      storage: this.storage("n1"),
      snapshots: memorySnapshotStore(this.disks.get("n1")),
    };
    await writeNewCluster(data, { cluster: data.cluster, id: "n1", commands: [] }, stores);
  }

  /**
   * Replaces the cluster with an unrelated one that uses the same archive. Existing objects are
   * hidden during startup, because the new nodes would otherwise refuse to bootstrap.
   */
  async startUnrelated(): Promise<void> {
    await this.clock.settle(this.close());
    const hidden = new Map(this.objects);
    this.objects.clear();
    for (const id of this.ids) this.disks.set(id, memoryDisk());
    await this.startAll();
    await this.clock.run(1000);
    for (const [key, content] of hidden) this.objects.set(key, content);
  }

  #failingArchive(): Archive {
    const { archive } = this;
    const before = (action: string, key: string) => this.before(action, key);
    return {
      name: archive.name,
      async put(key, chunks, options) {
        await before("put", key);
        await archive.put(key, chunks, options);
      },
      async *get(key) {
        await before("get", key);
        yield* archive.get(key);
      },
      async *list(folder, options) {
        await before("list", folder);
        yield* archive.list(folder, options);
      },
      async delete(key) {
        await before("delete", key);
        await archive.delete(key);
      },
    };
  }
}
