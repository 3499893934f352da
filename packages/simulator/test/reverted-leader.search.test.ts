// An idle leader that's reverted to a memory snapshot doesn't commit anything.
import { byDepth } from "@quorate/repo/depth";
import { search, seedsOf } from "@quorate/repo/seeds";
import { expect, test } from "vitest";
import { registers, simulate } from "../src/index.ts";

test("peers ignore a reverted leader, whenever their own generations end", async () => {
  const seeds = seedsOf(byDepth({ normal: 12, deep: 100 }));
  const options = { faults: { crash: 30 }, revertsLeader: true, ...registers() };
  await search({
    seeds,
    run: (seed) => simulate({ seed, nodes: seed % 2 === 0 ? 3 : 5, ...options }),
    expectGoals: (results) => {
      const reverted = results.filter(({ reached }) => reached.machinesReverted === 1);
      expect(reverted.length).toBeGreaterThan(seeds.length / 2);
    },
  });
});
