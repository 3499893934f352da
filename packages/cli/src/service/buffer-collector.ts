// Frees the buffers used for large values by triggering cheap collections of V8's young generation.
//
// Buffers are allocated off-heap, so they never fill the young generation. However, V8 counts them
// towards the growth of the old generation, which is small in a Quorate node. Left alone, it would
// run a full GC every few large values and spend half of the CPU time doing so.

import { constants, type PerformanceEntry, PerformanceObserver } from "node:perf_hooks";
import { getHeapStatistics, setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";

const MiB = 2 ** 20;

/**
 * Collect the young generation after this many bytes of new buffers. With a lower threshold, a
 * pending call's buffers would survive two collections and be promoted to the old generation.
 */
const COLLECT_BYTES = 24 * MiB;
/**
 * After this many bytes of new buffers, let the heap grow quickly to make room for the ones that
 * follow.
 */
const GROW_BYTES = 4 * MiB;
/**
 * How much the heap may grow between full collections. A value of 0 lets V8 decide, and it never
 * picks more than 300%.
 */
const GROWTH_PERCENT = { fast: 300, automatic: 0 };
/**
 * Caps the garbage that can build up during fast growth, so that a small container doesn't run out
 * of memory.
 */
const GARBAGE = { maxBytes: 256 * MiB, shareOfMemory: 1 / 12 };
const CHECK_MS = 20;
/**
 * Stop polling after this many checks without a collection, so that the timer doesn't keep waking
 * an idle node.
 */
const MAX_IDLE_CHECKS = 50;

/** Polls total buffer memory for a while after each full collection. */
export class BufferCollector {
  readonly #maxGarbageBytes: number;
  #timer: NodeJS.Timeout | undefined;
  #idleChecks = 0;
  /** The lowest total buffer size seen since the last collection. */
  #lowestBytes = 0;
  #growthPercent = GROWTH_PERCENT.automatic;
  #gc: NodeJS.GCFunction | undefined;

  /** `memoryBytes` is the amount of memory available to the process. */
  constructor(memoryBytes: number) {
    this.#maxGarbageBytes = Math.min(GARBAGE.maxBytes, GARBAGE.shareOfMemory * memoryBytes);
  }

  /** Starts the collector, which runs until the process exits but doesn't keep it alive. */
  start(): void {
    new PerformanceObserver((list) => {
      if (list.getEntries().some(isFullCollection)) this.#afterCollection();
    }).observe({ entryTypes: ["gc"] });
  }

  #afterCollection(): void {
    this.#lowestBytes = getHeapStatistics().external_memory;
    this.#idleChecks = 0;
    this.#timer ??= setInterval(() => this.#check(), CHECK_MS).unref();
  }

  #check(): void {
    const { external_memory: bufferBytes, used_heap_size: heapBytes } = getHeapStatistics();
    const garbageBytes = (heapBytes * GROWTH_PERCENT.fast) / 100;
    this.#idleChecks += 1;
    if (garbageBytes > this.#maxGarbageBytes || this.#idleChecks > MAX_IDLE_CHECKS) {
      this.#pause();
      return;
    }
    // V8 frees buffers in the background, so the total can keep falling for a while after a
    // collection.
    this.#lowestBytes = Math.min(this.#lowestBytes, bufferBytes);
    const newBytes = bufferBytes - this.#lowestBytes;
    if (newBytes >= GROW_BYTES) this.#setGrowth(GROWTH_PERCENT.fast);
    if (newBytes >= COLLECT_BYTES) this.#collect();
  }

  #collect(): void {
    this.#gc ??= exposeGc();
    this.#gc?.({ type: "minor" });
    this.#afterCollection();
  }

  #pause(): void {
    clearInterval(this.#timer);
    this.#timer = undefined;
    this.#setGrowth(GROWTH_PERCENT.automatic);
  }

  #setGrowth(percent: number): void {
    if (percent !== this.#growthPercent) setFlagsFromString(`--heap-growing-percent=${percent}`);
    this.#growthPercent = percent;
  }
}

function isFullCollection(entry: PerformanceEntry): boolean {
  return Reflect.get(entry, "detail")?.kind === constants.NODE_PERFORMANCE_GC_MAJOR;
}

/**
 * Returns V8's `gc` function. Setting the flag at run time only affects new contexts, so we have to
 * create one to get it.
 */
function exposeGc(): NodeJS.GCFunction | undefined {
  setFlagsFromString("--expose-gc");
  return runInNewContext("globalThis.gc");
}
