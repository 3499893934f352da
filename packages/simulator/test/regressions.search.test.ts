// Continues regressions.test.ts with the seeds that take several seconds.
import { expect, test } from "vitest";
import { simulate } from "../src/index.ts";
import { asFound } from "./support/as-found.ts";

test("the checkers do not inspect a node between two chunks of a large snapshot", async () => {
  const snapshots = { everyEntries: 5, retainEntries: 0, ballastBytes: 200_000 };
  const { reached } = await simulate({
    seed: 1,
    faults: { slowLoop: 6 },
    snapshots,
    thinkMs: 10,
    ...asFound(),
  });
  expect(reached.snapshots).toBeGreaterThan(20);
});

test("a learner that was added again with a new store is promoted safely", async () => {
  const long = { durationMs: 300_000, thinkMs: 4000 };
  const { operations } = await simulate({ seed: 2_000_608, nodes: 5, ...long, ...asFound() });
  expect(operations.ok).toBeGreaterThan(0);
});

test("a candidate that fails in the turn of its campaign still counts as a candidate", async () => {
  const long = { durationMs: 300_000, thinkMs: 4000 };
  const { operations } = await simulate({ seed: 2_000_042, nodes: 7, ...long, ...asFound() });
  expect(operations.ok).toBeGreaterThan(0);
});
