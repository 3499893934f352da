// Many seeds in clusters of one to seven nodes. Every property must hold, and every history must be
// linearizable. Together, the runs inject every fault and reach every rare situation.
import { byDepth } from "@quorate/repo/depth";
import { pinnedSeeds, search, seedsOf } from "@quorate/repo/seeds";
import { describe, expect, test } from "vitest";
import {
  describeClasses,
  faultClasses,
  faultKinds,
  presentBuild,
  registers,
  type SimulationResult,
  simulate,
} from "../src/index.ts";
import { expectLinearizable } from "./support/linearizable.ts";
import { sessionCounter } from "./support/session-counter.ts";
import { sumOf } from "./support/sums.ts";

/** The share of each group's seeds that run. */
const share = byDepth({ normal: 0.3, deep: 1 / 3, deepest: 1 });

const groups = [
  { nodes: 1, first: 1, count: 10, faults: "swarm", thinkMs: 200 },
  { nodes: 2, first: 1_000, count: 20, faults: "swarm", thinkMs: 200 },
  { nodes: 3, first: 2_000, count: 150, faults: "swarm", thinkMs: 200 },
  { nodes: 4, first: 3_000, count: 20, faults: "swarm", thinkMs: 200 },
  { nodes: 5, first: 4_000, count: 100, faults: "swarm", thinkMs: 200 },
  { nodes: 7, first: 5_000, count: 20, faults: "swarm", thinkMs: 200 },
  { nodes: 3, first: 7_000, count: 30, faults: "all", thinkMs: 20 },
  { nodes: 2, first: 8_000, count: 40, faults: "swarm", thinkMs: 200, witness: true },
] as const;

/** All runs of this file. */
const everything: SimulationResult[] = [];

const countsOf = ({ faults, reached }: SimulationResult): Record<string, number> => ({
  ...faults,
  ...reached,
});

function totalCounts(): Record<string, number> {
  const names = new Set(everything.flatMap((result) => Object.keys(countsOf(result))));
  return Object.fromEntries(
    [...names].map((name) => [name, sumOf(everything, (result) => countsOf(result)[name] ?? 0)]),
  );
}

function missingCounts(): readonly string[] {
  const counts = totalCounts();
  return Object.keys(counts).filter((name) => counts[name] === 0);
}

/** New seeds can miss a rare situation by chance, so let the default seeds fill any gaps. */
async function fillGaps(): Promise<void> {
  for (const { first, count, ...options } of groups) {
    for (const seed of pinnedSeeds(Math.round(share * count), first)) {
      if (missingCounts().length === 0) return;
      everything.push(await simulate({ seed, ...options, ...registers() }));
    }
  }
}

describe("every property holds, and the cluster recovers", () => {
  test.each(groups)(
    "$nodes nodes, $faults faults, default seeds from $first",
    async ({ first, count, ...options }) => {
      await search({
        seeds: seedsOf(Math.round(share * count), first),
        run: async (seed) => {
          const result = await simulate({ seed, ...options, ...registers() });
          everything.push(result);
          expectLinearizable(result);
          return result;
        },
        expectGoals: (results) => {
          const succeeded = sumOf(results, ({ operations }) => operations.ok);
          expect(succeeded).toBeGreaterThan(50 * results.length);
        },
      });
    },
  );

  test("every class of faults was injected, and every rare situation occurred", async () => {
    const builds = [presentBuild, { ...presentBuild, name: "another" }];
    for (const seed of pinnedSeeds(12)) {
      const options = {
        seed,
        nodes: 5,
        faults: "all",
        durationMs: 60_000,
        thinkMs: 50,
        builds,
      } as const;
      everything.push(await simulate({ ...options, ...registers() }));
    }
    for (const seed of pinnedSeeds(10, 20)) {
      const sessions = sessionCounter({ expireAfterTicks: 2 });
      everything.push(await simulate({ seed, faults: "all", thinkMs: 50, ...sessions }));
    }
    // Two leaders that change the members at the same time are too rare among other faults.
    // Without CheckQuorum, the old leader stays for longer.
    for (const seed of pinnedSeeds(12, 20)) {
      const faults = { membership: 240, isolate: 120, transfer: 60, slowFlush: 0.3 };
      const options = { seed, nodes: 5, faults, raft: { checkQuorum: false }, clients: 1 };
      everything.push(await simulate({ ...options, ...registers() }));
    }
    // A snapshot contradicts a log mainly at a leader that was cut off with entries of its own.
    for (const seed of pinnedSeeds(12, 10)) {
      const snapshots = { everyEntries: 2, retainEntries: 0, ballastBytes: 0 };
      const options = { seed, nodes: 3, faults: { isolate: 120 }, clients: 12, thinkMs: 500 };
      everything.push(await simulate({ ...options, snapshots, ...registers() }));
    }
    // Chunks from two snapshots mainly get mixed if leadership moves during a long transfer.
    for (const seed of pinnedSeeds(12)) {
      if (everything.some(({ reached }) => reached.chunksMixed > 0)) break;
      const snapshots = { everyEntries: 5, retainEntries: 0, ballastBytes: 160_000 };
      const faults = { crash: 60, transfer: 120, loss: 0.2 };
      const options = { seed, faults, snapshots, maxMessageBytes: 8192 };
      everything.push(await simulate({ ...options, ...registers() }));
    }
    // A snapshot overtakes a forwarded proposal mainly if the follower's entries are lost.
    for (const seed of pinnedSeeds(4)) {
      const snapshots = { everyEntries: 2, retainEntries: 0 };
      const options = { seed, faults: { loss: 0.2, duplicate: 0.2, crash: 30 }, snapshots };
      everything.push(await simulate({ ...options, forwardsProposals: true, ...registers() }));
    }
    // Initial voters outlive their lists, or fail the check for short lists, only in a growing
    // cluster.
    for (const seed of pinnedSeeds(12)) {
      const faults = { membership: 240, wipeInitialVoters: 12, foreignStore: 30 };
      const growing = {
        nodes: 1,
        spares: 3,
        bootstrapUntil: seed % 2 === 0,
        changingLists: seed > 4,
      };
      everything.push(await simulate({ seed, ...growing, faults, clients: 1, ...registers() }));
    }
    const pair = { witness: true, clients: 0, ...registers() };
    everything.push(await simulate({ seed: 1, ...pair, faults: { bucketCache: 1 } }));
    // Both voters of a pair claim at the same time mainly if the bucket is slow.
    for (const seed of pinnedSeeds(30)) {
      if (everything.some(({ reached }) => reached.ticketsTied > 0)) break;
      const faults = { isolate: 10, bucketDelay: 0.2 };
      everything.push(await simulate({ seed, ...pair, faults, durationMs: 40_000 }));
    }
    await fillGaps();
    console.log(describeClasses(totalCounts()).join("\n"));
    expect(missingCounts()).toEqual([]);
  });

  test("every fault and every counter of a class exists", () => {
    const known = new Set<string>(everything.flatMap((result) => Object.keys(countsOf(result))));
    const shown = faultClasses.flatMap(({ shownBy }) => shownBy);
    expect(shown.filter((name) => !known.has(name))).toEqual([]);
    expect(faultKinds.filter((kind) => !shown.includes(kind))).toEqual([]);
  });
});
