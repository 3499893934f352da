// A simulated disk, which outlives the processes that use it. Writes are visible at once. They
// become durable later, in order, one flush at a time. A crash keeps a random prefix of the pending
// writes.

import { QuorateError } from "@quorate/contracts";
import type { SeededRandom } from "../world/random.ts";
import type { ScheduledEvent, World } from "../world/world.ts";
import { type DiskOperation, LogImage } from "./log-image.ts";

const MIN_FLUSH_MS = 0.3;
const MAX_FLUSH_MS = 3;
const MAX_SLOW_FLUSH_MS = 400;
/** How many older copies a disk keeps. */
const MAX_COPIES = 8;

/**
 * Called once for each operation, when it is durable or has failed. The process must receive the
 * result after `delayMs`.
 */
type Report = (delayMs: number, failure?: QuorateError) => void;

export class Disk {
  /** The content that a read returns. */
  visible: LogImage = new LogImage();
  /** The content after a loss of power. */
  durable: LogImage = new LogImage();
  /** The earlier contents of this disk, before each wipe or replacement. */
  readonly lost: LogImage[] = [];
  /** The durable content before each of the latest generations of the store, oldest first. */
  copies: readonly LogImage[] = [];
  /** True if the content was replaced by an older copy. */
  isOutdated = false;
  snapshotCorruption: "corrupted" | "missing" | undefined;
  /** If set, the next flush fails. */
  nextFailure: "diskError" | "diskFull" | undefined;
  /** If set, every operation fails with this error until a new process opens the disk. */
  failure: QuorateError | undefined;
  /** Nothing becomes durable before this time. */
  stalledUntilMs = 0;
  /** An additional delay of every flush, in ms. */
  flushDelayMs = 0;
  readonly #world: World;
  readonly #random: SeededRandom;
  /** The operations that are not durable yet, oldest first. */
  readonly #pending: { readonly operation: DiskOperation; readonly report: Report }[] = [];
  #flush: ScheduledEvent | undefined;
  #corrupted: number[] = [];

  constructor(world: World, random: SeededRandom) {
    this.#world = world;
    this.#random = random;
  }

  /** The indexes of the stored entries that have a wrong checksum or a wrong position. */
  get corruptedEntries(): readonly number[] {
    return this.#corrupted.filter(
      (index) => index > this.durable.base.index && index <= this.durable.lastIndex,
    );
  }

  get isCorrupted(): boolean {
    return this.corruptedEntries.length > 0 || this.snapshotCorruption !== undefined;
  }

  /** Corrupts the entries at these indexes. Returns false if the disk has none of them. */
  corruptEntries(indexes: readonly number[]): boolean {
    this.#corrupted.push(...indexes);
    return this.corruptedEntries.length > 0;
  }

  /**
   * Corrupts or removes the snapshot. Returns false if there is no snapshot, or if a missing
   * snapshot would do no harm because the log is complete.
   */
  corruptSnapshot(how: "corrupted" | "missing"): boolean {
    const { snapshot, base } = this.durable;
    if (snapshot === undefined || (how === "missing" && base.index === 0)) return false;
    this.snapshotCorruption = how;
    return true;
  }

  /** Replaces the content by an older copy, or empties the disk. No process may be running. */
  replace(copy?: LogImage): void {
    this.lost.push(this.durable);
    this.durable = copy?.copy() ?? new LogImage();
    this.isOutdated = copy !== undefined;
    if (copy === undefined) this.copies = [];
    this.#corrupted = [];
    this.snapshotCorruption = undefined;
    this.open();
  }

  /** Replaces the content by a store that this disk never had. No process may be running. */
  mount(store: LogImage): void {
    this.replace();
    this.durable = store.copy();
    this.open();
  }

  /** Returns another disk with the content that a process reads from this one. */
  clone(): Disk {
    const clone = new Disk(this.#world, this.#random);
    clone.durable = this.visible.copy();
    clone.lost.push(...this.lost);
    clone.copies = this.copies;
    return clone;
  }

  /** Opens the disk for a new process, which sees only the durable content. */
  open(): void {
    this.failure = undefined;
    this.nextFailure = undefined;
    this.visible = this.durable.copy();
  }

  /** Makes an operation visible, and queues it for a flush. */
  submit(operation: DiskOperation, report: Report): void {
    if (this.failure !== undefined) {
      report(0, this.failure);
      return;
    }
    this.visible.apply(operation);
    this.#pending.push({ operation, report });
    if (this.#flush === undefined) this.#startFlush();
  }

  /** Delays all flushes for `ms` milliseconds. */
  stall(ms: number): void {
    this.stalledUntilMs = Math.max(this.stalledUntilMs, this.#world.nowMs + ms);
  }

  /**
   * Simulates a crash or a power loss. A random prefix of the pending operations becomes durable.
   */
  crash(): void {
    if (this.#flush !== undefined) this.#flush.isCancelled = true;
    this.#flush = undefined;
    const lostWrites = this.#keepPrefix();
    this.#world.reached.lostWrites += lostWrites;
    // A torn write fails its checksum and is dropped at the next start. It has the same effect as a
    // write that never began, so it is only counted.
    if (lostWrites > 0 && this.#random.chance(0.5)) this.#world.reached.tornWrites += 1;
  }

  #startFlush(): void {
    const count = this.#pending.length;
    const durationMs = this.#world.strikes("slowFlush", this.#random)
      ? this.#random.between(MAX_FLUSH_MS, MAX_SLOW_FLUSH_MS)
      : this.#random.between(MIN_FLUSH_MS, MAX_FLUSH_MS);
    this.#flush = this.#world.after(durationMs + this.flushDelayMs, () => this.#onFlushed(count));
  }

  /** Completes the first `count` operations. */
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

  /** Rejects the pending operations, and all later operations until the disk is opened again. */
  #fail(isFull: boolean): void {
    this.nextFailure = undefined;
    const reason = isFull ? "no space left on the disk" : "input/output error";
    this.failure = new QuorateError({
      code: "QUORATE_STORAGE_FAILED",
      message: `The simulated disk rejected a write: ${reason}.`,
      hint: "This is an injected fault. The node must stop, and may restart later.",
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
   * Persists a random prefix of the pending operations. Drops the rest, and returns their number.
   */
  #keepPrefix(): number {
    const kept = this.#random.integer(this.#pending.length + 1);
    for (const { operation } of this.#pending.splice(0, kept)) this.#persist(operation);
    return this.#pending.splice(0).length;
  }
}
