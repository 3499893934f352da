// Tunes V8's heap for a process that runs only a node.

import { PerformanceObserver } from "node:perf_hooks";
import { getHeapSpaceStatistics, setFlagsFromString } from "node:v8";
import { BufferCollector } from "./buffer-collector.ts";

/** The usual size of both semi-spaces together. It holds hundreds of pending calls of clients. */
const USUAL_BYTES = 16 * 1024 * 1024;
/**
 * The generation grows beyond its usual size if a quarter of a semi-space is still in use after
 * this many collections in a row. That happens with many concurrent HTTP requests.
 */
const CROWDED_COLLECTIONS = 8;

/**
 * Changes flags of V8 for the whole process. Does nothing in Bun and Deno. Node's options
 * `--max-semi-space-size` and `--heap-growing-percent` take precedence.
 *
 * @param memoryBytes The memory that the process may use.
 */
export function tuneHeap(memoryBytes: number): void {
  if ("bun" in process.versions || "deno" in process.versions) return;
  if (!/semi.space/.test(runtimeFlags())) limitYoungGeneration();
  if (!/heap.growing/.test(runtimeFlags())) new BufferCollector(memoryBytes).start();
}

/**
 * Under load V8 grows the young generation to 128 MiB, which doubles the memory of a node. The
 * option for its size works only on the command line of Node, so this stops its growth instead.
 */
function limitYoungGeneration(): void {
  // With pretenuring, one slow commit would make V8 allocate all later calls in the old generation.
  // There they would stay long after they have ended.
  setFlagsFromString("--no-allocation-site-pretenuring");
  let factor = 2;
  let crowded = 0;
  new PerformanceObserver(() => {
    const young = getHeapSpaceStatistics().find((space) => space.space_name === "new_space");
    if (young === undefined) return;
    const isCrowded = 8 * young.space_used_size > young.space_size;
    crowded = isCrowded ? crowded + 1 : 0;
    // V8 shrinks the generation of an idle process. It may then grow again.
    const mayGrow = 2 * young.space_size <= USUAL_BYTES || crowded >= CROWDED_COLLECTIONS;
    const wanted = mayGrow ? 2 : 1;
    if (wanted !== factor) setFlagsFromString(`--semi-space-growth-factor=${wanted}`);
    factor = wanted;
  }).observe({ entryTypes: ["gc"] });
}

/** Returns the options with which Node was started. */
function runtimeFlags(): string {
  return [process.env["NODE_OPTIONS"], ...process.execArgv].join(" ");
}
