// Three members with real databases in virtual time. The log and the network are in memory, and
// Raft runs in the test's thread.

import { readFileSync } from "node:fs";
import { join } from "node:path";
import type { Archive, LogStorage, Message, Transport } from "@quorate/contracts";
import {
  type MemoryDisk,
  memoryDisk,
  memoryLogStorage,
  memoryNetwork,
  memorySnapshotStore,
  VirtualClock,
} from "@quorate/memory";
import { restoreCommand, startNode, type StartNodeOptions, type StateNode } from "@quorate/node";
import { VirtualThread } from "@quorate/node/fixtures";
import { type NodeEvent, readArchive, type SnapshotTuning, writeNewCluster } from "@quorate/raft";
import { ListedConditions } from "@quorate/raft/fixtures";
import type { State } from "@quorate/state";
import { seededRandom } from "@quorate/testkit/random";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { onTestFinished } from "vitest";
import type { SqlConsistency } from "../../src/calls/statement-router.ts";
import type { Database } from "../../src/database.ts";
import type { ReadPool } from "../../src/killable/pool.ts";
import { databasePath } from "../../src/pages/file-names.ts";
import type { DatabaseSettings } from "../../src/start/database-engine.ts";
import { startDatabase } from "../../src/start/start-database.ts";
import { databaseStore } from "../../src/store/database-store.ts";
import { immediateFileSystem } from "./immediate-file-system.ts";

type OfEngine = Pick<DatabaseSettings, "from" | "creation" | "setup" | "limits">;

export type MemberOptions = OfEngine & {
  readonly node?: Partial<Omit<StartNodeOptions<State>, "snapshots">> & {
    snapshots?: SnapshotTuning;
  };
  readonly consistency?: SqlConsistency;
  readonly timeoutMs?: number;
  /** Real processes. Await their reads without `settle`, which would let their time run out. */
  readonly readPool?: ReadPool;
  readonly statementHangMs?: number;
  readonly allowsLongWrites?: boolean;
  readonly onRunning?: (database: Database) => void;
  /** Puts Raft behind a port, as in a worker. A test can then block either side: see `threads`. */
  readonly hasWorker?: boolean;
};

export const members = ["a", "b", "c"];

export class VirtualCluster {
  readonly clock = new VirtualClock();
  readonly network = memoryNetwork();
  /** The members whose start has resolved, and that were not stopped. */
  readonly running = new Map<string, Database>();
  /** The events `failed` and `condition` of all members. */
  readonly problems: (NodeEvent & { readonly member: string })[] = [];
  /** The latest node of each member, even if its start has not resolved. */
  readonly nodes = new Map<string, StateNode<State>>();
  readonly threads = new Map<string, VirtualThread>();
  isLost = (_message: Message): boolean => false;
  delayMsOf = (_message: Message): number => 0;
  /** How long each log write takes, on every member. */
  writeDelayMs = 0;
  readonly #options: MemberOptions;
  readonly #places = new Map<string, { readonly disk: MemoryDisk; readonly directory: string }>();
  readonly #root = temporaryDirectory();
  readonly #closers: (() => Promise<void>)[] = [];
  #directories = 0;
  readonly #random = seededRandom(1);

  /** The options apply to every member. All members are closed when the test ends. */
  constructor(options: MemberOptions = {}) {
    this.#options = options;
    onTestFinished(async () => {
      for (const { application } of this.threads.values()) application.resume();
      const closing = Promise.all(this.#closers.map((close) => close()));
      // The messages between the threads need virtual time.
      await (this.threads.size === 0 ? closing : this.settle(closing));
    });
  }

  /** Starts all members, and runs the steps of `migrate`. */
  static async start(steps: readonly string[] = [], options: MemberOptions = {}) {
    const cluster = new VirtualCluster(options);
    await cluster.settle(Promise.all(members.map((id) => cluster.start(id))));
    await cluster.settle(cluster.leader.migrate(steps));
    return cluster;
  }

  /** Resolves when the member has caught up. Time must pass for that: see `settle`. */
  async start(id: string, own: MemberOptions = {}): Promise<Database> {
    const { node, hasWorker, ...options } = { ...this.#options, ...own };
    const { disk, directory } = this.#placeOf(id);
    const thread = hasWorker === true ? new VirtualThread(this.clock) : undefined;
    if (thread !== undefined) this.threads.set(id, thread);
    const clock = thread?.application ?? this.clock;
    const random = this.#random;
    const wrapped = memorySnapshotStore(disk);
    const store = databaseStore({ directory, store: wrapped, fileSystem: immediateFileSystem });
    const listed = new ListedConditions();
    const { database, opened } = await startDatabase({
      ...options,
      directory,
      clock,
      random,
      startNode: (engine) =>
        startNode({
          cluster: "shop",
          id,
          members: Object.fromEntries(members.map((member) => [member, member])),
          state: {},
          storage: this.#storage(disk),
          transport: this.#transport(id),
          onEvent: (event) => {
            listed.check(event);
            const isProblem =
              event.type === "failed" || event.type === "condition" || event.type === "incident";
            if (isProblem) this.problems.push({ ...event, member: id });
          },
          // Time stands still while a test awaits `close()`, which stands for a crash there.
          closeTimeoutMs: 0,
          clock,
          wallClock: () => 1_700_000_000_000 + clock.now(),
          random,
          ...node,
          snapshots: { ...node?.snapshots, store },
          host: { database: engine, ...(thread && { startRaft: (setup) => thread.start(setup) }) },
        }),
    });
    listed.node = database.node;
    this.#own(database.node);
    options.onRunning?.(database);
    await opened;
    this.running.set(id, database);
    return database;
  }

  /** Starts a member of a release that has only tables. */
  async startWithoutDatabase<S extends State>(id: string, state: S): Promise<StateNode<S>> {
    const { disk } = this.#placeOf(id);
    const node = await startNode({
      cluster: "shop",
      id,
      members: Object.fromEntries(members.map((member) => [member, member])),
      state,
      storage: memoryLogStorage(disk),
      snapshots: { store: memorySnapshotStore(disk) },
      transport: this.#transport(id),
      onEvent: (event) => {
        if (event.type === "failed") this.problems.push({ ...event, member: id });
      },
      closeTimeoutMs: 0,
      clock: this.clock,
      wallClock: () => 1_700_000_000_000 + this.clock.now(),
      random: this.#random,
    });
    this.#closers.push(() => node.close());
    return node;
  }

  /** Stops a member without a hand-over. */
  async crash(id: string): Promise<void> {
    const database = this.member(id);
    this.running.delete(id);
    await this.settle(database.close());
  }

  /** Replaces the disk of a member that does not run by an empty one. */
  loseDisk(id: string): void {
    this.#places.delete(id);
  }

  /** Gives a stopped member the data for a new one-node cluster, as `quorate restore` does. */
  async restore(id: string, archive: Archive): Promise<void> {
    this.loseDisk(id);
    const { disk, directory } = this.#placeOf(id);
    const store = memorySnapshotStore(disk);
    const snapshots = databaseStore({ directory, store, fileSystem: immediateFileSystem });
    const data = await this.settle(readArchive(archive, { clock: this.clock }));
    const voter = { cluster: "shop", id, address: id, commands: [restoreCommand()] };
    await this.settle(writeNewCluster(data, voter, { storage: memoryLogStorage(disk), snapshots }));
  }

  /** Cuts all links from and to a member, until `network.heal()`. */
  isolate(id: string): void {
    for (const other of members) {
      this.network.cut({ from: id, to: other });
      this.network.cut({ from: other, to: id });
    }
  }

  /** Lets time pass until the promise is settled. */
  settle<Value>(promise: Promise<Value>): Promise<Value> {
    return this.clock.settle(promise);
  }

  member(id: string): Database {
    const database = this.running.get(id);
    if (database === undefined) throw new Error(`${id} does not run`);
    return database;
  }

  /** The leader of the latest term. */
  get leader(): Database {
    const statuses = [...this.running.values()].map(({ node }) => node.raft.currentStatus());
    const leaders = statuses.filter(({ role }) => role === "leader");
    return this.member(leaders.toSorted((a, b) => b.term - a.term)[0]?.id ?? "the leader");
  }

  get follower(): Database {
    const { leader } = this;
    return [...this.running.values()].find((database) => database !== leader) ?? leader;
  }

  /** Makes a checkpoint on each running member, and returns the bytes of their database files. */
  async files(): Promise<Buffer[]> {
    const files: Buffer[] = [];
    for (const { node, router, engine } of this.running.values()) {
      await this.settle(router.catchUp());
      await this.settle(node.takeSnapshot());
      const { directory } = engine;
      files.push(readFileSync(databasePath({ directory, generation: engine.generation })));
    }
    return files;
  }

  #own(node: StateNode<State>): void {
    this.nodes.set(node.id, node);
    this.#closers.push(() => node.close());
  }

  #placeOf(id: string): { readonly disk: MemoryDisk; readonly directory: string } {
    this.#directories += 1;
    const fresh = { disk: memoryDisk(), directory: join(this.#root, `${id}-${this.#directories}`) };
    const place = this.#places.get(id) ?? fresh;
    this.#places.set(id, place);
    return place;
  }

  #storage(disk: MemoryDisk): LogStorage {
    const storage = memoryLogStorage(disk);
    return {
      ...storage,
      write: (write) => {
        if (this.writeDelayMs === 0) return storage.write(write);
        const { promise, resolve } = Promise.withResolvers<void>();
        this.clock.schedule(this.clock.now() + this.writeDelayMs, resolve);
        return promise.then(() => storage.write(write));
      },
    };
  }

  #transport(id: string): Transport {
    const transport = this.network.transport(id);
    return {
      maxMessageBytes: transport.maxMessageBytes,
      start: (receiver) => transport.start(receiver),
      setPeers: (peers) => transport.setPeers(peers),
      send: (message) => {
        if (this.isLost(message)) return;
        const delayMs = this.delayMsOf(message);
        if (delayMs === 0) transport.send(message);
        else this.clock.schedule(this.clock.now() + delayMs, () => transport.send(message));
      },
      close: () => transport.close(),
    };
  }
}
