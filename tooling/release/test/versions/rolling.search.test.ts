// Clusters roll between two separately loaded builds under all faults. Each message is written by
// the codec of one build and read by the codec of the other.
import { byDepth } from "@quorate/repo/depth";
import { search, seedsOf } from "@quorate/repo/seeds";
import { registers, simulate, type SimulationResult } from "@quorate/simulator";
import { describe, expect, test } from "vitest";
import { buildsWithCommit } from "./committed.ts";

const seeds = byDepth({ normal: 30, deep: 70, deepest: 200 });
const builds = await buildsWithCommit();

function sumOf(
  results: readonly SimulationResult[],
  pick: (result: SimulationResult) => number,
): number {
  return results.reduce((sum, result) => sum + pick(result), 0);
}

describe("from a commit to the working tree and back", () => {
  test("every property holds, and both versions together elect leaders and commit", async () => {
    await search({
      seeds: seedsOf(seeds),
      run: (seed) => {
        const faults = seed % 2 === 0 ? "all" : "swarm";
        return simulate({ seed, nodes: 3 + (seed % 3), faults, builds, ...registers() });
      },
      expectGoals: (results) => {
        expect(sumOf(results, ({ faults }) => faults.upgrade)).toBeGreaterThan(seeds);
        expect(sumOf(results, ({ reached }) => reached.rollbacks)).toBeGreaterThan(seeds / 5);
        expect(sumOf(results, ({ reached }) => reached.mixedElections)).toBeGreaterThan(seeds / 5);
        expect(sumOf(results, ({ reached }) => reached.mixedCommits)).toBeGreaterThan(seeds);
        expect(sumOf(results, ({ reached }) => reached.snapshotsInstalled)).toBeGreaterThan(0);
      },
    });
  });

  test("without other faults, few calls end with an unknown outcome during a rolling update", async () => {
    const script = ["n1", "n2", "n3"].map((node, position) => {
      return {
        atMs: 2_000 * (position + 1),
        fault: "upgrade",
        node,
        build: "present",
        downMs: 300,
      } as const;
    });
    const { faults, operations } = await simulate({
      seed: 1,
      builds,
      script,
      faults: "none",
      ...registers(),
    });
    expect(faults.upgrade).toBe(3);
    expect(operations.ok).toBeGreaterThan(10 * operations.unknown);
  });
});
