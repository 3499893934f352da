// Tests nodes that are half broken while clients are writing. Every run checks latency, readiness
// and the number of elections (see `src/run/during-stall.ts`).
import { byDepth } from "@quorate/repo/depth";
import { seedsOf } from "@quorate/repo/seeds";
import { describe, expect, test } from "vitest";
import { registers, simulate, type Stall } from "../src/index.ts";
import { paddedRegisters } from "./support/large-commands.ts";
import { expectLinearizable } from "./support/linearizable.ts";
import { calm, simulateStall } from "./support/stalled-run.ts";

const seeds = seedsOf(byDepth({ normal: 2, deep: 10, deepest: 50 }));

const faults: readonly Omit<Stall, "members">[] = [
  { of: "apply" },
  { of: "apply", delayMs: 7000 },
  { of: "apply", isIntermittent: true },
  { of: "disk" },
  { of: "disk", delayMs: 300 },
  { of: "disk", delayMs: 2500 },
  { of: "disk", delayMs: 7000 },
  { of: "disk", isIntermittent: true },
  { of: "diskSpace" },
  { of: "diskSpace", isIntermittent: true },
  { of: "appendLane" },
  { of: "appendLane", delayMs: 2000 },
  // The first entries arrive just before the leader resigns, and the rest keep coming afterwards.
  { of: "appendLane", delayMs: 5300 },
  { of: "appendLane", isIntermittent: true },
  { of: "controlLane" },
  // A preferred node that was deposed is considered again after 30 seconds.
  { of: "controlLane", delayMs: 1500, deadlineMs: 25_000 },
  { of: "controlLane", isIntermittent: true },
  { of: "largeMessages" },
  { of: "bandwidth" },
  // Large entries get some extra time, so these delays take longer to add up.
  { of: "largeMessages", isIntermittent: true, deadlineMs: 30_000 },
  { of: "bandwidth", isIntermittent: true, deadlineMs: 30_000 },
];

describe.each(faults)("%j", (fault) => {
  test.each<[string, Stall["members"]]>([
    ["a healthy node takes over from the leader", "leader"],
    ["a healthy node takes over from two of five", "minority"],
    ["a follower doesn't affect the others", "follower"],
    ["leadership settles if every node is affected", "all"],
  ])("%s", async (_title, members) => {
    for (const seed of seeds) expectLinearizable(await simulateStall({ ...fault, members }, seed));
  });
});

test.each<Stall>([
  { of: "apply", members: "minority" },
  { of: "apply", members: "minority", delayMs: 6000 },
  { of: "disk", members: "minority" },
])("the first successor is a healthy node: %j", async (stall) => {
  for (const seed of seeds) {
    const { reached } = await simulateStall({ ...stall, prefersLeader: false }, seed);
    expect(reached.leaderships, `seed ${seed}`).toBe(2);
  }
});

test.each(["leader", "all"] as const)(
  "a leader stays while it sends 900 KB at 1 Mbit/s (slow links: %s)",
  async (members) => {
    for (const seed of seeds) {
      // By operation 70, the stall has begun and the client has found the leader.
      const workload = paddedRegisters((operation) => (operation === 70 ? 900_000 : 0), {
        reads: 0,
      });
      const stall = { of: "bandwidth", members, kbitPerSecond: 1000, deadlineMs: 25_000 } as const;
      const limits = { maxMessageBytes: 2 ** 24, clients: 1 };
      const options = { ...calm, ...workload, ...limits, seed, stall };
      const { reached, operations } = await simulate(options);
      expect(reached.leaderships, `seed ${seed}`).toBe(1);
      expect(operations.unknown, `writes held up with seed ${seed}`).toBeGreaterThan(5);
    }
  },
);

test("a run fails if its stall has no effect", async () => {
  const stall = { of: "largeMessages", members: "leader" } as const;
  const run = simulate({ ...calm, ...registers(), seed: 1, snapshots: false, stall });
  await expect(run).rejects.toMatchObject({ property: "effective stalls" });
});
