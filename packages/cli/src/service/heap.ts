// Tunes V8's heap for a process that's dedicated to running a node.

import { PerformanceObserver } from "node:perf_hooks";
import { getHeapSpaceStatistics, setFlagsFromString } from "node:v8";
import { BufferCollector } from "./buffer-collector.ts";

/**
 * The normal combined size of the two semi-spaces, which is enough for hundreds of pending client
 * calls.
 */
const USUAL_BYTES = 16 * 1024 * 1024;
/**
 * Let the young generation grow beyond its normal size if a quarter of a semi-space is still in use
 * after this many consecutive collections. This happens when there are many concurrent HTTP
 * requests.
 */
const CROWDED_COLLECTIONS = 8;

/**
 * Sets V8 flags for the whole process. Does nothing on Bun or Deno. If Node.js was started with
 * `--max-semi-space-size` or `--heap-growing-percent`, those settings take precedence.
 *
 * @param memoryBytes The amount of memory available to the process.
 */
export function tuneHeap(memoryBytes: number): void {
  if ("bun" in process.versions || "deno" in process.versions) return;
  if (!/semi.space/.test(runtimeFlags())) limitYoungGeneration();
  if (!/heap.growing/.test(runtimeFlags())) new BufferCollector(memoryBytes).start();
}

/**
 * Under load, V8 grows the young generation to 128 MiB, which doubles a node's memory usage. The
 * maximum size can only be set on the Node.js command line, so we limit the growth factor instead.
 */
function limitYoungGeneration(): void {
  // With pretenuring enabled, a single slow commit would make V8 allocate all later calls in the
  // old generation, where they'd linger long after completing.
  setFlagsFromString("--no-allocation-site-pretenuring");
  let factor = 2;
  let crowded = 0;
  new PerformanceObserver(() => {
    const young = getHeapSpaceStatistics().find((space) => space.space_name === "new_space");
    if (young === undefined) return;
    const isCrowded = 8 * young.space_used_size > young.space_size;
    crowded = isCrowded ? crowded + 1 : 0;
    // V8 shrinks the young generation when the process is idle, so allow it to grow back
    // afterwards.
    const mayGrow = 2 * young.space_size <= USUAL_BYTES || crowded >= CROWDED_COLLECTIONS;
    const wanted = mayGrow ? 2 : 1;
    if (wanted !== factor) setFlagsFromString(`--semi-space-growth-factor=${wanted}`);
    factor = wanted;
  }).observe({ entryTypes: ["gc"] });
}

/** Returns the flags that Node.js was started with. */
function runtimeFlags(): string {
  return [process.env["NODE_OPTIONS"], ...process.execArgv].join(" ");
}
