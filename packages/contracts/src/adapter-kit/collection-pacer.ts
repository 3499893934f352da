// Spaces out full garbage collections while large commands are flowing. This only affects timing,
// never correctness.
//
// V8 starts a full collection when the memory held by buffers rises about 9 MiB above its lowest
// point since the last one. Freeing our own buffers isn't enough to prevent that. The amount in
// flight swings by more than 9 MiB, and we can't free the copies that belong to the application.
//
// We therefore keep a stock of unused buffers, and free them at the same rate as others are
// allocated, so that V8 sees a level total. When the stock runs out we replace it all at once, which
// costs one collection instead of a dozen. The stock only takes up address space, not memory.
//
// All of this depends on how V8 keeps count, so we only do it on runtimes where it's known to help.
// The stock is released as soon as the load subsides, and an idle node has no stock and no timer.

import { inEmptyContext } from "../internal/empty-context.ts";

const MiB = 2 ** 20;
const STOCK_BYTES = 128 * MiB;
/** How far the total may rise before we offset it. This has to be well below V8's 9 MiB. */
const SLACK_BYTES = 2 * MiB;
/** Reading V8's counter takes a few microseconds, so we only do it once per this many bytes. */
const CHECK_BYTES = MiB / 4;
/** We only keep a stock while at least `BUSY_BYTES` of large commands arrive every `BUSY_MS`. */
const BUSY_BYTES = 8 * MiB;
const BUSY_MS = 1000;

/** Keeps the total size of one thread's buffers level. */
export class CollectionPacer {
  /** Returns the memory held by all of the thread's buffers. Undefined on an unfamiliar runtime. */
  readonly #measure: (() => number) | undefined;
  readonly #stock: ArrayBuffer[] = [];
  /** The lowest total that we've seen since replacing the stock. */
  #lowestBytes = Infinity;
  #uncheckedBytes = 0;
  /** The size of the large commands in the current period, or undefined between periods. */
  #recentBytes: number | undefined;
  #isBusy = false;

  constructor(measure: (() => number) | undefined) {
    this.#measure = measure;
  }

  get stockBytes(): number {
    return this.#stock.length * MiB;
  }

  /** Reports that a node has received large commands with this total size. */
  onCommands(sizeBytes: number): void {
    if (this.#measure === undefined) return;
    if (this.#recentBytes === undefined) this.#startPeriod();
    this.#recentBytes = (this.#recentBytes ?? 0) + sizeBytes;
    this.#isBusy ||= this.#recentBytes >= BUSY_BYTES;
    this.#level(sizeBytes);
  }

  /** Reports that a buffer is no longer counted, which lowers the total that V8 compares with. */
  onFreed(sizeBytes: number): void {
    this.#level(sizeBytes);
  }

  #level(changedBytes: number): void {
    if (!this.#isBusy || this.#measure === undefined) return;
    this.#uncheckedBytes += changedBytes;
    if (this.#uncheckedBytes < CHECK_BYTES) return;
    this.#uncheckedBytes = 0;
    const totalBytes = this.#measure();
    this.#lowestBytes = Math.min(this.#lowestBytes, totalBytes);
    const excessBytes = totalBytes - this.#lowestBytes - SLACK_BYTES;
    if (excessBytes > this.stockBytes + SLACK_BYTES) this.#restock();
    else this.#shrinkTo(this.stockBytes - excessBytes);
  }

  #restock(): void {
    while (this.stockBytes < STOCK_BYTES) {
      // A resizable buffer gets fresh pages of its own, which take up no memory as we never use them.
      this.#stock.push(new ArrayBuffer(MiB, { maxByteLength: MiB }));
    }
    this.#lowestBytes = Infinity;
  }

  #shrinkTo(sizeBytes: number): void {
    while (this.stockBytes > Math.max(0, sizeBytes)) this.#stock.pop()?.transferToFixedLength(0);
  }

  #startPeriod(): void {
    this.#recentBytes = 0;
    inEmptyContext(() => setTimeout(() => this.#endPeriod(), BUSY_MS).unref());
  }

  #endPeriod(): void {
    this.#isBusy = (this.#recentBytes ?? 0) >= BUSY_BYTES;
    this.#recentBytes = undefined;
    if (this.#isBusy) this.#startPeriod();
    else this.#shrinkTo(0);
  }
}

type Runtime = {
  readonly navigator?: { readonly userAgent?: string | undefined };
  readonly process: {
    getBuiltinModule(name: "node:v8"): { getHeapStatistics(): { external_memory: number } };
  };
};

/** Returns a function that reads V8's counter, unless this is an unfamiliar runtime. */
export function counterOf({ navigator, process }: Runtime): (() => number) | undefined {
  if (navigator?.userAgent !== "Node.js/26") return undefined;
  // Look up `node:v8` at run time, because a static import would break browser bundles.
  return () => process.getBuiltinModule("node:v8").getHeapStatistics().external_memory;
}

/** V8 counts per thread, so all the nodes in a thread share this pacer. */
export const pacer: CollectionPacer = new CollectionPacer(counterOf(globalThis));
