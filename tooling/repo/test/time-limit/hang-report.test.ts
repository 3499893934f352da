// The report for a hang has to blame the right test and seed.
import { expect, test } from "vitest";
import { describeHang } from "../../src/time-limit/hang-report.ts";
import type { Progress } from "../../src/time-limit/progress.ts";

const running: readonly Progress[] = [
  { type: "file", path: "a.search.test.ts" },
  { type: "limit", limitMs: 5000 },
  { type: "testStarted", id: "1", name: "first" },
  { type: "seed", seed: 99, thread: "a" },
  { type: "testEnded", id: "1" },
  { type: "testStarted", id: "2", name: "second" },
];

test("a test isn't reported until it reaches the limit", () => {
  expect(describeHang(running, 4999)).toBeUndefined();
  expect(describeHang(running, 5000)).toContain('"second" in a.search.test.ts made no progress');
});

test("a file can raise its limit", () => {
  expect(describeHang([...running, { type: "limit", limitMs: 6000 }], 5000)).toBeUndefined();
});

test("an earlier test's seed isn't blamed", () => {
  expect(describeHang(running, 5000)).toContain("Seed: QUORATE_SEED=");
});

test("when several threads run seeds, the one that has been stuck longest comes first", () => {
  const seeds: readonly Progress[] = [
    { type: "seed", seed: 1, thread: "a" },
    { type: "seed", seed: 2, thread: "b" },
    { type: "seed", seed: 3, thread: "a" },
  ];
  expect(describeHang([...running, ...seeds], 5000)).toContain("Seed: one of 2, 3 ");
});
