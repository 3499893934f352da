// A disk that outlives processes. Writes are visible at once and become durable later, in order, one flush at a time. After a
// crash, any prefix of the pending writes is left, and nothing of a torn write.

import { QuorateError } from "@quorate/contracts";
import type { SeededRandom } from "../world/random.ts";
import type { Planned, World } from "../world/world.ts";
import { type DiskOperation, LogImage } from "./log-image.ts";

const MIN_FLUSH_MS = 0.3;
const MAX_FLUSH_MS = 3;
const MAX_SLOW_FLUSH_MS = 400;
/** How many older copies a disk keeps. */
const MAX_COPIES = 8;

/** Called once, when an operation and all before it are durable, or cannot be. The process receives the result after `delayMs`. */
type Report = (delayMs: number, failure?: QuorateError) => void;

export class Disk {
  /** The content that a read returns. */
  visible: LogImage = new LogImage();
  /** The content after a loss of power. */
  durable: LogImage = new LogImage();
  /** The contents of wiped disks, and those that an older copy has replaced. */
  readonly lost: LogImage[] = [];
  /** The durable content before each of the latest generations of the store, oldest first. */
  copies: readonly LogImage[] = [];
  /** Whether an older copy has taken the place of the content. */
  isOutdated = false;
  snapshotRot: "damaged" | "missing" | undefined;
  /** Set it to make the next flush fail. */
  nextFailure: "diskError" | "diskFull" | undefined;
  /** Why everything is refused until a new process opens the disk; undefined while it works. */
  failure: QuorateError | undefined;
  /** Nothing becomes durable before this time. */
  stalledUntilMs = 0;
  /** The time that every flush takes in addition, in ms. */
  flushDelayMs = 0;
  readonly #world: World;
  readonly #random: SeededRandom;
  /** In order of arrival. */
  readonly #underWay: { readonly operation: DiskOperation; readonly report: Report }[] = [];
  #flush: Planned | undefined;
  #decayed: number[] = [];

  constructor(world: World, random: SeededRandom) {
    this.#world = world;
    this.#random = random;
  }

  /** The indexes of stored entries that must be rejected, because their checksum or their place is wrong. */
  get rottenEntries(): readonly number[] {
    return this.#decayed.filter(
      (index) => index > this.durable.base.index && index <= this.durable.lastIndex,
    );
  }

  get isRotten(): boolean {
    return this.rottenEntries.length > 0 || this.snapshotRot !== undefined;
  }

  /** The records of entries go bad. False if none of them is stored. */
  decayEntries(indexes: readonly number[]): boolean {
    this.#decayed.push(...indexes);
    return this.rottenEntries.length > 0;
  }

  /** Damages or removes the snapshot. Returns false if there is none, or if the log does not need it. */
  decaySnapshot(how: "damaged" | "missing"): boolean {
    const { snapshot, base } = this.durable;
    if (snapshot === undefined || (how === "missing" && base.index === 0)) return false;
    this.snapshotRot = how;
    return true;
  }

  /** Replaces the content by an older copy, or without one by an empty disk. No process may be running. */
  replace(copy?: LogImage): void {
    this.lost.push(this.durable);
    this.durable = copy?.copy() ?? new LogImage();
    this.isOutdated = copy !== undefined;
    if (copy === undefined) this.copies = [];
    this.#decayed = [];
    this.snapshotRot = undefined;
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

  /** A new process opens what the last one left. */
  open(): void {
    this.failure = undefined;
    this.nextFailure = undefined;
    this.visible = this.durable.copy();
  }

  /** Starts an operation. */
  submit(operation: DiskOperation, report: Report): void {
    if (this.failure !== undefined) return report(0, this.failure);
    this.visible.take(operation);
    this.#underWay.push({ operation, report });
    if (this.#flush === undefined) this.#startFlush();
  }

  /** Nothing becomes durable for a while. */
  stall(ms: number): void {
    this.stalledUntilMs = Math.max(this.stalledUntilMs, this.#world.nowMs + ms);
  }

  /** The power goes, or the process: any number of the operations under way may have reached the disk, in order. */
  crash(): void {
    if (this.#flush !== undefined) this.#flush.isCancelled = true;
    this.#flush = undefined;
    const lostWrites = this.#keepPrefix();
    this.#world.reached.lostWrites += lostWrites;
    // A torn write fails its checksum and is dropped whole at the next start, so it looks like one that never began.
    if (lostWrites > 0 && this.#random.chance(0.5)) this.#world.reached.tornWrites += 1;
  }

  #startFlush(): void {
    const count = this.#underWay.length;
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
    if (this.nextFailure !== undefined) return this.#fail(this.nextFailure === "diskFull");
    const isLate = this.#world.strikes("lateReport", this.#random);
    for (const { operation, report } of this.#underWay.splice(0, count)) {
      this.#persist(operation);
      report(isLate ? this.#random.between(0, 30) : 0);
    }
    if (this.#underWay.length > 0) this.#startFlush();
  }

  /** Fails closed: rejects the pending operations and all later ones. */
  #fail(isFull: boolean): void {
    this.nextFailure = undefined;
    this.failure = new QuorateError({
      code: "QUORATE_STORAGE_FAILED",
      message: `The simulated disk refused a write: ${isFull ? "no space left on the disk" : "input/output error"}.`,
      hint: "Part of the simulation: the node must stop, and may come back when the disk works again.",
      details: { cause: isFull ? "ENOSPC" : "EIO" },
    });
    for (const { report } of this.#underWay) report(0, this.failure);
    this.#keepPrefix();
  }

  #persist(operation: DiskOperation): void {
    const before = operation.kind === "notes" ? this.durable.copy() : undefined;
    this.durable.take(operation);
    if (before !== undefined && this.durable.generation > before.generation) {
      this.copies = [...this.copies, before].slice(-MAX_COPIES);
    }
  }

  /** Makes a random prefix of the operations under way durable, and drops the others. Returns how many it dropped. */
  #keepPrefix(): number {
    const kept = this.#random.integer(this.#underWay.length + 1);
    for (const { operation } of this.#underWay.splice(0, kept)) this.#persist(operation);
    return this.#underWay.splice(0).length;
  }
}
