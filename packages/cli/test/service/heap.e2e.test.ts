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
  tuneHeap();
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
