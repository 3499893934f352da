// A simulated disk that survives process restarts. Writes are visible immediately, but only become
// durable later, in order, one flush at a time. On a crash, a random prefix of the unflushed writes
// survives.

import { QuorateError } from "@quorate/contracts";
import type { SeededRandom } from "../world/random.ts";
import type { ScheduledEvent, World } from "../world/world.ts";
import { type DiskOperation, LogImage } from "./log-image.ts";

const MIN_FLUSH_MS = 0.3;
const MAX_FLUSH_MS = 3;
const MAX_SLOW_FLUSH_MS = 400;
/** How many old copies of its contents a disk keeps. */
const MAX_COPIES = 8;

/**
 * Called once per operation, when the operation becomes durable or fails. The callback must wait
 * `delayMs` before delivering the result to the process.
 */
type Report = (delayMs: number, failure?: QuorateError) => void;

export class Disk {
  /** The contents that reads see, including unflushed writes. */
  visible: LogImage = new LogImage();
  /** The contents that would survive a power failure. */
  durable: LogImage = new LogImage();
  /** What the disk held before each time it was wiped or replaced. */
  readonly lost: LogImage[] = [];
  /**
   * Copies of the durable contents from just before each of the store's recent generations, oldest
   * first.
   */
  copies: readonly LogImage[] = [];
  /** True if the disk has been rolled back to an older copy. */
  isOutdated = false;
  snapshotCorruption: "corrupted" | "missing" | undefined;
  /** If set, the next flush fails with this kind of error. */
  nextFailure: "diskError" | "diskFull" | undefined;
  /** If set, every operation fails with this error until a new process opens the disk. */
  failure: QuorateError | undefined;
  /** Flushes can't complete until this virtual time. */
  stalledUntilMs = 0;
  /** Extra latency added to every flush, in milliseconds. */
  flushDelayMs = 0;
  /** If set, every flush waits until this function calls `resume`. */
  holdFlush: ((resume: () => void) => void) | undefined;
  /** True if the disk is nearly full, although writes still succeed. */
  isLow = false;
  readonly #world: World;
  readonly #random: SeededRandom;
  /** Operations that haven't been flushed yet, oldest first. */
  readonly #pending: { readonly operation: DiskOperation; readonly report: Report }[] = [];
  #flush: ScheduledEvent | undefined;
  #corrupted: number[] = [];

  constructor(world: World, random: SeededRandom) {
    this.#world = world;
    this.#random = random;
  }

  /** The indexes of stored entries that have a bad checksum or are in the wrong position. */
  get corruptedEntries(): readonly number[] {
    return this.#corrupted.filter(
      (index) => index > this.durable.base.index && index <= this.durable.lastIndex,
    );
  }

  get isCorrupted(): boolean {
    return this.corruptedEntries.length > 0 || this.snapshotCorruption !== undefined;
  }

  /** Corrupts the entries at the given indexes. Returns false if none of them are on the disk. */
  corruptEntries(indexes: readonly number[]): boolean {
    this.#corrupted.push(...indexes);
    return this.corruptedEntries.length > 0;
  }

  /**
   * Corrupts or deletes the snapshot. Returns false if there isn't one, or if deleting it would be
   * harmless because the log hasn't been compacted.
   */
  corruptSnapshot(how: "corrupted" | "missing"): boolean {
    const { snapshot, base } = this.durable;
    if (snapshot === undefined || (how === "missing" && base.index === 0)) return false;
    this.snapshotCorruption = how;
    return true;
  }

  /**
   * Rolls the disk back to `copy`, or wipes it if no copy is given. Must not be called while a
   * process is using the disk.
   */
  replace(copy?: LogImage): void {
    this.lost.push(this.durable);
    this.durable = copy?.copy() ?? new LogImage();
    this.isOutdated = copy !== undefined;
    if (copy === undefined) this.copies = [];
    this.#corrupted = [];
    this.snapshotCorruption = undefined;
    this.open();
  }

  /**
   * Replaces the disk's contents with a store from somewhere else. Must not be called while a
   * process is using the disk.
   */
  mount(store: LogImage): void {
    this.replace();
    this.durable = store.copy();
    this.open();
  }

  /**
   * Returns a new disk containing everything that's visible on this one, including unflushed
   * writes.
   */
  clone(): Disk {
    const clone = new Disk(this.#world, this.#random);
    clone.durable = this.visible.copy();
    clone.lost.push(...this.lost);
    clone.copies = this.copies;
    return clone;
  }

  /** Opens the disk for a new process, which only sees data that was made durable. */
  open(): void {
    this.failure = undefined;
    this.nextFailure = undefined;
    this.visible = this.durable.copy();
  }

  /** Makes an operation visible to reads immediately, and queues it to be flushed. */
  submit(operation: DiskOperation, report: Report): void {
    if (this.failure !== undefined) {
      report(0, this.failure);
      return;
    }
    this.visible.apply(operation);
    this.#pending.push({ operation, report });
    if (this.#flush === undefined) this.#startFlush();
  }

  /** Prevents any flush from completing for the next `ms` milliseconds. */
  stall(ms: number): void {
    this.stalledUntilMs = Math.max(this.stalledUntilMs, this.#world.nowMs + ms);
  }

  /**
   * Simulates a crash or power failure. A random prefix of the pending operations becomes durable,
   * and the rest are lost.
   */
  crash(): void {
    if (this.#flush !== undefined) this.#flush.isCancelled = true;
    this.#flush = undefined;
    const lostWrites = this.#keepPrefix();
    this.#world.reached.lostWrites += lostWrites;
    // We only count torn writes rather than simulating them. A torn write fails its checksum and is
    // discarded on restart, so the effect is the same as if the write had never started.
    if (lostWrites > 0 && this.#random.chance(0.5)) this.#world.reached.tornWrites += 1;
  }

  #startFlush(): void {
    const count = this.#pending.length;
    const durationMs = this.#world.strikes("slowFlush", this.#random)
      ? this.#random.between(MAX_FLUSH_MS, MAX_SLOW_FLUSH_MS)
      : this.#random.between(MIN_FLUSH_MS, MAX_FLUSH_MS);
    const flush = this.#world.after(durationMs + this.flushDelayMs, () => {
      // The process may crash while the flush is being held.
      const finish = (): void => {
        if (!flush.isCancelled) this.#onFlushed(count);
      };
      if (this.holdFlush === undefined) finish();
      else this.holdFlush(finish);
    });
    this.#flush = flush;
  }

  /** Finishes a flush that covers the first `count` pending operations. */
  #onFlushed(count: number): void {
    if (this.#world.nowMs < this.stalledUntilMs) {
      this.#flush = this.#world.at(this.stalledUntilMs, () => this.#onFlushed(count));
      return;
    }
    this.#flush = undefined;
    if (this.nextFailure !== undefined) {
      this.#fail(this.nextFailure === "diskFull");
      return;
    }
    const isLate = this.#world.strikes("lateReport", this.#random);
    for (const { operation, report } of this.#pending.splice(0, count)) {
      this.#persist(operation);
      report(isLate ? this.#random.between(0, 30) : 0);
    }
    if (this.#pending.length > 0) this.#startFlush();
  }

  /** Fails all pending operations, and keeps failing new ones until the disk is reopened. */
  #fail(isFull: boolean): void {
    this.nextFailure = undefined;
    const reason = isFull ? "no space left on device" : "input/output error";
    this.failure = new QuorateError({
      code: "QUORATE_STORAGE_FAILED",
      message: `The simulated disk rejected a write: ${reason}.`,
      hint: "This is an injected fault. The node is expected to stop, and can be restarted later.",
      details: { cause: isFull ? "ENOSPC" : "EIO" },
    });
    for (const { report } of this.#pending) report(0, this.failure);
    this.#keepPrefix();
  }

  #persist(operation: DiskOperation): void {
    const before = operation.kind === "metadata" ? this.durable.copy() : undefined;
    this.durable.apply(operation);
    if (before !== undefined && this.durable.generation > before.generation) {
      this.copies = [...this.copies, before].slice(-MAX_COPIES);
    }
  }

  /**
   * Persists a random prefix of the pending operations and discards the rest. Returns the number
   * discarded.
   */
  #keepPrefix(): number {
    const kept = this.#random.integer(this.#pending.length + 1);
    for (const { operation } of this.#pending.splice(0, kept)) this.#persist(operation);
    return this.#pending.splice(0).length;
  }
}
