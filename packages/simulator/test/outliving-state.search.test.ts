// With a snapshot store, a state that outlives its process stays right, and causes no false alarm.
import { byDepth } from "@quorate/repo/depth";
import { search, seedsOf } from "@quorate/repo/seeds";
import { expect, test } from "vitest";
import { simulate } from "../src/index.ts";
import { outlivingState } from "./support/outliving-state.ts";

const seeds = seedsOf(byDepth({ normal: 20, deep: 100, deepest: 300 }));

function run(seed: number) {
  return simulate({
    seed,
    nodes: seed % 3 === 0 ? 5 : 3,
    // Every second run has only its first snapshot.
    snapshots: { everyEntries: seed % 2 === 0 ? 30 : 1e6, retainEntries: 10 },
    // A new cluster takes the old states as its initial states, which differ.
    mayLoseCluster: false,
    shrinkRuns: 0,
    ...outlivingState(),
  });
}

test.each(seeds)("seed %i ends with equal states", async (seed) => {
  await search({
    seeds: [seed],
    run,
    expectGoals: ([result]) => expect(result?.operations.ok).toBeGreaterThan(0),
  });
});
