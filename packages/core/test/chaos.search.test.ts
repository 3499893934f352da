// Checks that Raft's invariants hold under random faults, and that the cluster converges once the
// faults stop.
import { byDepth } from "@quorate/repo/depth";
import { reportSeed } from "@quorate/repo/progress";
import { search, seedsOf } from "@quorate/repo/seeds";
import { describe, expect, test } from "vitest";
import { Chaos, type ChaosReport } from "./support/chaos.ts";

const seedCount = byDepth({ normal: 25, deep: 60 });

/** If the run violates an invariant, the error includes its seed. */
function runChaos({ seed, size }: { readonly seed: number; readonly size: number }): ChaosReport {
  reportSeed(seed);
  try {
    return new Chaos(seed, size).run(10_000);
  } catch (error) {
    throw new Error(`seed ${seed}, ${size} nodes`, { cause: error });
  }
}

function sum(one: ChaosReport, other: ChaosReport): ChaosReport {
  return {
    committed: one.committed + other.committed,
    leaders: one.leaders + other.leaders,
    crashes: one.crashes + other.crashes,
    truncations: one.truncations + other.truncations,
    configurations: one.configurations + other.configurations,
    joint: one.joint + other.joint,
    installed: one.installed + other.installed,
    wiped: one.wiped + other.wiped,
    forwarded: one.forwarded + other.forwarded,
  };
}

describe("P77 invariants hold under random network, disk and server faults", () => {
  test.each([3, 5])(
    `P77 %i nodes and two spares converge after 10 s of faults (${seedCount} seeds)`,
    async (size) => {
      await search({
        seeds: seedsOf(seedCount),
        run: (seed) => runChaos({ seed, size }),
        expectGoals: (reports) => {
          const seen = reports.reduce(sum);
          const { committed, leaders, crashes, truncations, configurations, joint, installed } =
            seen;
          expect(committed, "entries were committed").toBeGreaterThan(seedCount * 50);
          expect(leaders, "leaders changed").toBeGreaterThan(seedCount * 3);
          expect(crashes, "servers crashed").toBeGreaterThan(seedCount * 3);
          expect(truncations, "logs diverged and were repaired").toBeGreaterThan(seedCount / 2);
          expect(configurations, "the membership changed").toBeGreaterThan(seedCount * 10);
          expect(installed, "snapshots were installed").toBeGreaterThan(seedCount);
          expect(seen.wiped, "disks were lost").toBeGreaterThan(seedCount / 4);
          expect(seen.forwarded, "followers' reads were confirmed").toBeGreaterThan(seedCount);
          expect(joint, "through joint configurations").toBeGreaterThan(seedCount / 2);
        },
      });
    },
  );
});
