// The limits on the heap depend on V8, so a new version of Node may break them.
import { execFileSync } from "node:child_process";
import { expect, test } from "vitest";

const heap = JSON.stringify(new URL("../../src/service/heap.ts", import.meta.url).href);

/**
 * Keeps objects for a while, as pending calls do, and prints the largest size of the young
 * generation in MiB.
 */
const program = `
  import { getHeapSpaceStatistics } from "node:v8";
  import { tuneHeap } from ${heap};
  tuneHeap(Infinity);
  const pending = [];
  let largest = 0;
  for (let turn = 0; turn < 8000; turn += 1) {
    pending[turn % 20] = new Array(8000).fill(turn);
    const young = getHeapSpaceStatistics().find((space) => space.space_name === "new_space");
    largest = Math.max(largest, young.space_size);
    await new Promise(setImmediate);
  }
  process.stdout.write(String(largest / 2 ** 20));`;

test("the young generation stops growing under load", () => {
  const output = execFileSync(process.execPath, ["--input-type=module", "--eval", program], {
    encoding: "utf8",
  });
  expect(Number(output)).toBeLessThanOrEqual(32);
});

/**
 * Drops 1 GiB of buffers beside a heap like that of a node, and then rests. It runs the timers
 * itself, so that the speed of the machine does not matter.
 */
const largeValues = (memoryBytes: number) => `
  import { constants, PerformanceObserver } from "node:perf_hooks";
  import { tuneHeap } from ${heap};
  const timers = new Set();
  globalThis.setInterval = (run) => (timers.add(run), { unref: () => run });
  globalThis.clearInterval = (run) => timers.delete(run);
  let forced = 0;
  new PerformanceObserver((list) => {
    for (const { detail } of list.getEntries()) {
      if (detail.kind !== constants.NODE_PERFORMANCE_GC_MINOR) continue;
      if (detail.flags & constants.NODE_PERFORMANCE_GC_FLAGS_FORCED) forced += 1;
    }
  }).observe({ entryTypes: ["gc"] });
  globalThis.live = new Array(1_500_000).fill(0);
  tuneHeap(${memoryBytes});
  for (let turn = 0; turn < 1200; turn += 1) {
    if (turn < 1024) globalThis.value = new Uint8Array(2 ** 20);
    for (const run of timers) run();
    await new Promise(setImmediate);
  }
  process.stdout.write(JSON.stringify({ forced, timers: timers.size }));`;

function collectionsWith(memoryBytes: number) {
  const flags = ["--single-threaded-gc", "--input-type=module"];
  const source = largeValues(memoryBytes);
  return JSON.parse(execFileSync(process.execPath, [...flags, "--eval", source]).toString());
}

test("large buffers cause collections of the young generation, and leave no timer behind", () => {
  const { forced, timers } = collectionsWith(Infinity);
  expect(forced).toBeGreaterThanOrEqual(5);
  expect(timers).toBe(0);
});

test("a small container leaves the collections to V8", () => {
  expect(collectionsWith(256 * 2 ** 20).forced).toBe(0);
});
