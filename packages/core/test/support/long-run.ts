// Runs five cores that commit batches of entries and take snapshots, for detecting memory leaks.
// The disks discard every write, so any entry that's still in memory must be retained by a core.

import { setImmediate } from "node:timers/promises";
import { setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";
import { type Entry, type LimitOptions, type Message, Raft } from "../../src/index.ts";
import { electByHand } from "./lone-server.ts";

/** The number of proposals per batch, chosen to mimic a busy server. */
const BATCH = 500;
/** The number of trailing entries to keep in the log after a snapshot. */
const KEPT_LOG = 2_000;

/**
 * The sampling interval for leak detection: one in every `WATCHED` entries is tracked with a weak
 * reference.
 */
const WATCHED = 100;

const ids = ["n1", "n2", "n3", "n4", "n5"];

/** Returns a function that forces a garbage collection. */
function collector(): () => void {
  setFlagsFromString("--expose-gc");
  const collect: unknown = runInNewContext("gc");
  if (typeof collect !== "function") throw new Error("this Node has no gc to call");
  return () => void collect();
}

/** A cluster of five cores, led by n1. */
export class LongRun {
  readonly #rafts: ReadonlyMap<string, Raft>;
  readonly #collect = collector();
  /**
   * Weak references to the sampled entries. The cores share entry objects, so each one only needs
   * to be tracked once.
   */
  readonly #entries = new Set<WeakRef<Entry>>();
  #proposed = 0;

  constructor(limits: Partial<LimitOptions>) {
    const configuration = { voters: ids, learners: [] };
    const make = (id: string) => new Raft({ id, configuration, random: () => 0.5, limits });
    this.#rafts = new Map(ids.map((id) => [id, make(id)]));
    const leader = this.#raft("n1");
    for (const raft of this.#rafts.values()) raft.tick(0);
    electByHand(leader, 300);
    this.#beat();
  }

  propose(count: number): void {
    for (let done = 0; done < count; done += BATCH) {
      for (let each = 0; each < BATCH; each++) {
        this.#proposed += 1;
        const data = new Uint8Array(new BigUint64Array([BigInt(this.#proposed)]).buffer);
        if (!this.#raft("n1").propose(data).accepted) {
          throw new Error(`proposal ${this.#proposed} was rejected`);
        }
      }
      this.#settle();
    }
  }

  /** Returns the commit index of each core. */
  committed(): readonly number[] {
    this.#beat();
    return [...this.#rafts.values()].map((raft) => raft.status().commitIndex);
  }

  /**
   * Forces a garbage collection, then returns the heap size and an estimate of how many entries are
   * still in memory.
   */
  async memory(): Promise<{ readonly heapBytes: number; readonly entries: number }> {
    // Yield first, because the target of a dereferenced WeakRef can't be collected until the
    // current task ends.
    await setImmediate();
    this.#collect();
    const { heapUsed: heapBytes } = process.memoryUsage();
    for (const entry of this.#entries) if (entry.deref() === undefined) this.#entries.delete(entry);
    return { heapBytes, entries: this.#entries.size * WATCHED };
  }

  /** Delivers messages until there are none left. */
  #settle(): void {
    for (let messages = this.#turn(); messages.length > 0; messages = this.#turn()) {
      for (const message of messages) this.#raft(message.to).step(message, 300);
    }
  }

  #turn(): readonly Message[] {
    return [...this.#rafts.values()].flatMap((raft) => this.#perform(raft));
  }

  #perform(raft: Raft): readonly Message[] {
    const messages: Message[] = [];
    for (let isBusy = true; isBusy;) {
      const ready = raft.ready();
      messages.push(...ready.messages);
      if (raft.isLeader) this.#watch(ready.write?.entries ?? []);
      if (ready.write !== undefined) raft.persisted(ready.write.sequence);
      const last = ready.committed.at(-1);
      if (last !== undefined) raft.applied(last.index);
      if (last !== undefined && last.index > raft.status().firstIndex + 2 * KEPT_LOG) {
        raft.compact(last.index - KEPT_LOG);
      }
      isBusy = ready.write !== undefined || last !== undefined;
    }
    return messages;
  }

  #watch(entries: readonly Entry[]): void {
    for (const entry of entries) {
      if (entry.index % WATCHED === 0) this.#entries.add(new WeakRef(entry));
    }
  }

  /** Sends a round of heartbeats so that the followers learn the commit index. */
  #beat(): void {
    const leader = this.#raft("n1");
    leader.tick(leader.nextDeadline());
    this.#settle();
  }

  #raft(id: string): Raft {
    const raft = this.#rafts.get(id);
    if (raft === undefined) throw new Error(`no core ${id}`);
    return raft;
  }
}
