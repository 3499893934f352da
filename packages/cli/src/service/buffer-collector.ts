// Frees the buffers of large values with cheap collections of V8's young generation.
//
// Buffers lie outside of the heap, so they do not fill the young generation. But V8 counts them as
// growth of the old generation, which is small in a node. Every few large values would then cause a
// full collection, and those collections would take half of the CPU time.

import { constants, type PerformanceEntry, PerformanceObserver } from "node:perf_hooks";
import { getHeapStatistics, setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";

const MiB = 2 ** 20;

/**
 * The young generation is collected after this many bytes of new buffers. With fewer, the buffers
 * of a pending call would survive two collections, and move to the old generation.
 */
const COLLECT_BYTES = 24 * MiB;
/** After this many bytes of new buffers, the heap may grow fast to make room for the rest. */
const GROW_BYTES = 4 * MiB;
/** The growth between two full collections. V8 itself chooses at most 300 %; 0 lets it choose. */
const GROWTH_PERCENT = { fast: 300, automatic: 0 };
/** Limits the garbage that fast growth may leave, so that a small container does not overflow. */
const GARBAGE = { maxBytes: 256 * MiB, shareOfMemory: 1 / 12 };
const CHECK_MS = 20;
/** The checks end after this many without a collection, so that they do not wake an idle node. */
const MAX_IDLE_CHECKS = 50;

/** Checks the size of all buffers for a while after each full collection. */
export class BufferCollector {
  readonly #maxGarbageBytes: number;
  #timer: NodeJS.Timeout | undefined;
  #idleChecks = 0;
  /** The lowest size of all buffers since the latest collection. */
  #lowestBytes = 0;
  #growthPercent = GROWTH_PERCENT.automatic;
  #gc: NodeJS.GCFunction | undefined;

  /** `memoryBytes` is the memory that the process may use. */
  constructor(memoryBytes: number) {
    this.#maxGarbageBytes = Math.min(GARBAGE.maxBytes, GARBAGE.shareOfMemory * memoryBytes);
  }

  /** Runs until the process ends, and does not keep it alive. */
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
    // V8 frees buffers in the background, so their size falls some time after a collection.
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

/** Returns V8's function `gc`. The flag adds it only to new contexts. */
function exposeGc(): NodeJS.GCFunction | undefined {
  setFlagsFromString("--expose-gc");
  return runInNewContext("globalThis.gc");
}
