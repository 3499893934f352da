// Two versions take turns, and each pair of runs gives one ratio.
import { expect, test } from "vitest";
import { comparePairs, type Side } from "../src/against.ts";

/**
 * Returns a version that reports the next of `rates` in each run, and appends its name to `log`.
 */
function side(
  name: string,
  rates: readonly number[],
  log: string[] = [],
  more: readonly string[] = [],
): Side {
  let run = 0;
  return async () => {
    log.push(name);
    const rate = rates[run++] ?? 0;
    return ["write", ...more].map((each) => ({ name: each, unit: "writes/s", median: rate }));
  };
}

test("each version is the first one in every other pair", async () => {
  const log: string[] = [];
  const shown: number[] = [];
  const sides = { here: side("here", [1, 1, 1], log), there: side("there", [1, 1, 1], log) };
  await comparePairs(sides, 3, (pair) => shown.push(pair));
  expect(log).toEqual(["there", "here", "here", "there", "there", "here"]);
  expect(shown).toEqual([1, 2, 3]);
});

test("ratios compare the runs of one pair, so that a slow moment does not count", async () => {
  const sides = { here: side("here", [110, 11, 90]), there: side("there", [100, 10, 100]) };
  const { comparisons } = await comparePairs(sides, 3, () => {});
  const ratio = { median: 1.1, min: 0.9, max: 1.1 };
  expect(comparisons).toEqual([
    { name: "write", unit: "writes/s", ratio, here: 90, there: 100, ratios: [1.1, 1.1, 0.9] },
  ]);
});

test("values that only one version reports are named", async () => {
  const sides = { here: side("here", [1], [], ["new"]), there: side("there", [1], [], ["old"]) };
  const { comparisons, unmatched } = await comparePairs(sides, 1, () => {});
  expect(comparisons.map(({ name }) => name)).toEqual(["write"]);
  expect(unmatched).toEqual(["new", "old"]);
});
