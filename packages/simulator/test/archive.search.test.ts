// Many seeds of clusters whose archive fails too.
import { byDepth } from "@quorate/repo/depth";
import { search, seedsOf } from "@quorate/repo/seeds";
import { expect, test } from "vitest";
import { simulateArchive } from "./archive/simulate-archive.ts";
import { simulateLineage } from "./archive/simulate-lineage.ts";
import { sumOf } from "./support/sums.ts";

type Counts = Readonly<Record<string, number>>;

const seeds = byDepth({ normal: 30, deep: 100, deepest: 300 });

test("a restore to a random index equals the state at that index, whatever the uploads do", async () => {
  await search({
    seeds: seedsOf(seeds),
    run: (seed): Promise<Counts> => simulateArchive(seed),
    expectGoals: (runs) => {
      const countOf = (name: string) => sumOf(runs, (run) => run[name] ?? 0);
      const rare = [
        "failed",
        "hung",
        "slow",
        "unanswered",
        "repeated",
        "deleted",
        "snapshots",
        "gaps",
      ];
      expect(rare.filter((name) => countOf(name) === 0)).toEqual([]);
      // The faults may prevent every upload of a run, which then checks nothing.
      expect(countOf("unchecked")).toBeLessThanOrEqual(seeds / 10);
      expect(countOf("restores")).toBeGreaterThan(7 * seeds);
    },
  });
});

test("lost clusters and their successors keep every archived write, and a fork is found", async () => {
  await search({
    seeds: seedsOf(seeds),
    run: (seed): Promise<Counts> => simulateLineage(seed),
    expectGoals: (runs) => {
      const rare = ["moments", "returns", "lostEarly", "expired", "forks"];
      expect(rare.filter((name) => sumOf(runs, (run) => run[name] ?? 0) === 0)).toEqual([]);
    },
  });
});
