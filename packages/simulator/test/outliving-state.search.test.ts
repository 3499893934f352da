// With a snapshot store, a state that outlives its process stays right, and causes no false alarm.
import { byDepth } from "@quorate/repo/depth";
import { expect, test } from "vitest";
import { simulate } from "../src/index.ts";
import { outlivingState } from "./support/outliving-state.ts";

const seeds = Array.from({ length: byDepth({ normal: 20, deep: 300 }) }, (_, at) => at + 1);

test.each(seeds)("seed %i ends with equal states", async (seed) => {
  const result = await simulate({
    seed,
    nodes: seed % 3 === 0 ? 5 : 3,
    // Every second run has only its first snapshot.
    snapshots: { everyEntries: seed % 2 === 0 ? 30 : 1e6, retainEntries: 10 },
    // A new cluster takes the old states as its initial states, which differ.
    mayLoseCluster: false,
    shrinkRuns: 0,
    ...outlivingState(),
  });
  expect(result.operations.ok).toBeGreaterThan(0);
});
