// Clusters whose disks, links or event loops stay slow replace their leader. The time counts from
// the crash until the successor has committed an entry.
import { byDepth } from "@quorate/repo/depth";
import { search, seedsOf } from "@quorate/repo/seeds";
import { expect, test } from "vitest";
import { type LastingDelay, registers, simulate } from "../src/index.ts";

const calm = { faults: "none", clients: 0, durationMs: 400, snapshots: false } as const;

type Case = Partial<LastingDelay> &
  Pick<LastingDelay, "of" | "delayMs"> & { readonly nodes: number; readonly adaptive?: boolean };

/** Returns how long the election took. The run fails if it takes 60 s. */
async function electionTimeMs(given: Case, seed: number): Promise<number> {
  const { nodes, adaptive = true, ...delay } = given;
  const lastingDelay = { members: "all", crash: "leader", ...delay } as const;
  const options = { ...calm, seed, nodes, raft: { adaptive }, lastingDelay, shrinkRuns: 0 };
  const { slowElectionMs = Infinity } = await simulate({ ...options, ...registers() });
  return slowElectionMs;
}

test.each<Case>([
  { of: "disk", delayMs: 200, nodes: 3 },
  { of: "disk", delayMs: 900, nodes: 3 },
  { of: "disk", delayMs: 900, nodes: 5 },
  { of: "disk", delayMs: 900, nodes: 3, members: "one" },
  { of: "disk", delayMs: 900, nodes: 3, crash: "all" },
  { of: "disk", delayMs: 400, nodes: 3, adaptive: false },
  { of: "link", delayMs: 70, nodes: 3 },
  { of: "link", delayMs: 900, nodes: 3 },
  { of: "link", delayMs: 400, nodes: 5 },
  { of: "link", delayMs: 400, nodes: 3, crash: "all" },
  { of: "link", delayMs: 400, nodes: 3, adaptive: false },
])("19 in 20 seeds elect within 30 times the delay: %j", async (given) => {
  const seeds = byDepth({ normal: 20, deep: 40, deepest: 100 });
  await search({
    seeds: seedsOf(seeds),
    run: (seed) => electionTimeMs(given, seed),
    expectGoals: (timesMs) => {
      const ascending = timesMs.toSorted((a, b) => a - b);
      expect(ascending[0.95 * seeds - 1]).toBeLessThan(Math.max(2000, 30 * given.delayMs));
    },
  });
});

test.each<Case>([
  { of: "loop", delayMs: 900, nodes: 3 },
  { of: "loop", delayMs: 400, nodes: 5, crash: "all" },
  { of: "disk", delayMs: 2000, nodes: 3 },
  { of: "link", delayMs: 2000, nodes: 3 },
])("every seed elects within 60 s: %j", async (given) => {
  for (const seed of seedsOf(10)) {
    expect(await electionTimeMs(given, seed), `seed ${seed}`).toBeLessThan(60_000);
  }
});
