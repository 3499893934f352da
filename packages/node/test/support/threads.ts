// Members whose Raft runs behind a port, in one thread and in virtual time. A test can block the
// application's side while the worker's side continues.

import { type Clock, QuorateError } from "@quorate/contracts";
import type { ChannelMessage } from "@quorate/contracts/adapter-kit";
import { memorySnapshotStore } from "@quorate/memory";
import type { CommonSetup, RaftSetup } from "../../src/state/state-raft.ts";
import type { StartNodeOptions } from "../../src/index.ts";
import { RaftHost } from "../../src/worker/raft-host.ts";
import { RemoteRaft, type Thread } from "../../src/worker/remote-raft.ts";
import { Cluster, counters, members, type Node } from "./state-cluster.ts";

type Options = Partial<StartNodeOptions<{ readonly counters: typeof counters }>>;
type Listener = (batch: readonly ChannelMessage[]) => void;

/** The event loop of one thread. While it is blocked, its timers and messages wait. */
export class Loop implements Clock {
  readonly #clock: Clock;
  #waiting: (() => void)[] | undefined;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  now(): number {
    return this.#clock.now();
  }

  wallTime(): number {
    return this.#clock.wallTime();
  }

  schedule(atMs: number, callback: () => void): () => void {
    let isCancelled = false;
    const cancel = this.#clock.schedule(atMs, () => this.#run(() => isCancelled || callback()));
    return () => {
      isCancelled = true;
      cancel();
    };
  }

  defer(callback: () => void): void {
    this.#clock.defer(() => this.#run(callback));
  }

  block(): void {
    this.#waiting ??= [];
  }

  resume(): void {
    const waiting = this.#waiting ?? [];
    this.#waiting = undefined;
    for (const work of waiting) this.defer(work);
  }

  #run(work: () => void): void {
    if (this.#waiting === undefined) work();
    else this.#waiting.push(work);
  }
}

export class VirtualThread implements Thread {
  readonly application: Loop;
  readonly worker: Loop;
  /** The batches of both directions. */
  readonly batches: (readonly ChannelMessage[])[] = [];
  keepsProcessAlive = true;
  hasEnded = false;
  #toApplication: Listener = () => {};
  #toWorker: Listener = () => {};
  #onCrash = (_error: QuorateError): void => {};

  constructor(clock: Clock) {
    this.application = new Loop(clock);
    this.worker = new Loop(clock);
  }

  start(setup: RaftSetup): Promise<RemoteRaft> {
    const { storage, transport, archive, random } = setup;
    const { store, ...snapshots } = setup.snapshots ?? {};
    void new RaftHost({
      port: {
        post: (batch) => this.#deliver(batch, this.application, this.#toApplication),
        listen: (listener) => (this.#toWorker = listener),
      },
      clock: this.worker,
      random,
      loadAdapters: async () => ({ storage, store, transport, archive }),
    });
    // `startNode` supplies all of its options.
    return RemoteRaft.start({ ...(setup as CommonSetup), snapshots, hangMs: 5000 }, this);
  }

  post(batch: readonly ChannelMessage[]): void {
    this.#deliver(batch, this.worker, this.#toWorker);
  }

  listen(listener: Listener): void {
    this.#toApplication = listener;
  }

  onCrash(listener: (error: QuorateError) => void): void {
    this.#onCrash = listener;
  }

  keepProcessAlive(isKept: boolean): void {
    this.keepsProcessAlive = isKept;
  }

  async end(): Promise<void> {
    this.hasEnded = true;
  }

  crash(): void {
    this.worker.block();
    this.#onCrash(new QuorateError({ code: "QUORATE_WORKER_FAILED", message: "it has crashed" }));
  }

  #deliver(batch: readonly ChannelMessage[], loop: Loop, listener: Listener): void {
    const copy = structuredClone(batch);
    this.batches.push(copy);
    loop.defer(() => listener(copy));
  }
}

export class ThreadedCluster extends Cluster {
  readonly #threads = new Map<string, VirtualThread>();

  /** Starts three members, and waits until they are ready. */
  static async start(options: Options = {}, definition = counters): Promise<ThreadedCluster> {
    const cluster = new ThreadedCluster();
    for (const id of members) await cluster.start(id, definition, options);
    await cluster.settle(Promise.all(members.map((id) => cluster.node(id).ready())));
    return cluster;
  }

  override start(id: string, definition = counters, options: Options = {}): Promise<Node> {
    const thread = new VirtualThread(this.clock);
    this.#threads.set(id, thread);
    const starting = super.start(id, definition, {
      snapshots: { store: memorySnapshotStore(), retainEntries: 0 },
      clock: thread.application,
      host: { startRaft: (setup) => thread.start(setup) },
      ...options,
    });
    return this.settle(starting);
  }

  thread(id: string): VirtualThread {
    const thread = this.#threads.get(id);
    if (thread === undefined) throw new Error(`no thread of ${id}`);
    return thread;
  }

  /** The leader first. */
  get roles(): readonly [string, string, string] {
    const [follower = "", other = ""] = members.filter((id) => id !== this.leader);
    return [this.leader, follower, other];
  }

  /** Blocks the application's thread of a member, and lets it read its messages afterwards. */
  async block(id: string, ms: number): Promise<void> {
    this.thread(id).application.block();
    await this.clock.run(ms);
    this.thread(id).application.resume();
    await this.clock.run(1);
  }
}
