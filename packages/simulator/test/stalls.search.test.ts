// Tests state machines and disks that hang or slow down while clients are writing. See
// `src/faults/stall.ts` for the assertions.
import { byDepth } from "@quorate/repo/depth";
import { seedsOf } from "@quorate/repo/seeds";
import { expect, test } from "vitest";
import { registers, simulate, type Stall } from "../src/index.ts";
import { expectLinearizable } from "./support/linearizable.ts";

const seeds = seedsOf(byDepth({ normal: 2, deep: 10, deepest: 50 }));

function run(stall: Stall, seed: number) {
  const calm = { faults: "none", durationMs: 1000, shrinkRuns: 0 } as const;
  const varied = { nodes: seed % 2 === 0 ? 3 : 5, forwardsProposals: seed % 3 === 0 };
  return simulate({ seed, stall, ...calm, ...varied, ...registers() });
}

test.each<Stall>([
  { of: "apply", members: "leader" },
  { of: "apply", members: "minority" },
  { of: "apply", members: "minority", delayMs: 6000 },
  { of: "disk", members: "leader" },
  { of: "disk", members: "minority" },
])("a healthy node takes over and writes resume: %j", async (stall) => {
  for (const seed of seeds) {
    const result = await run(stall, seed);
    expectLinearizable(result);
    expect(result.reached.leaderships, `seed ${seed}`).toBe(2);
  }
});

test.each<Stall>([
  { of: "apply", members: "follower" },
  { of: "apply", members: "all" },
  { of: "apply", members: "all", delayMs: 7000 },
  { of: "disk", members: "follower" },
  { of: "disk", members: "all" },
  { of: "disk", members: "all", delayMs: 2500 },
  { of: "disk", members: "all", delayMs: 7000 },
])("leadership stays put if no other node would do better: %j", async (stall) => {
  for (const seed of seeds) {
    const result = await run(stall, seed);
    expectLinearizable(result);
    expect(result.reached.leaderships, `seed ${seed}`).toBe(1);
  }
});
