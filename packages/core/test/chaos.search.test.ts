// Checks that Raft's invariants hold under random faults, and that the cluster converges once the
// faults stop.
import { byDepth } from "@quorate/repo/depth";
import { reportSeed } from "@quorate/repo/progress";
import { describe, expect, test } from "vitest";
import { Chaos, type ChaosReport } from "./support/chaos.ts";

const seedCount = byDepth({ normal: 25, deep: 60 });

/**
 * Runs every seed and returns the combined report. If a run violates an invariant, the error
 * includes its seed.
 */
function runAll(size: number): ChaosReport {
  const reports: ChaosReport[] = [];
  for (let seed = 1; seed <= seedCount; seed++) {
    reportSeed(seed);
    try {
      reports.push(new Chaos(seed, size).run(10_000));
    } catch (error) {
      throw new Error(`seed ${seed}, ${size} nodes`, { cause: error });
    }
  }
  return reports.reduce(sum);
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
    (size) => {
      const seen = runAll(size);
      const { committed, leaders, crashes, truncations, configurations, joint, installed } = seen;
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
  );
});
