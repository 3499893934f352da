// Two voters and a witness, under the faults that threaten them most. A run without a failover
// would pass without testing anything, so each case counts the won tickets.
import { byDepth } from "@quorate/repo/depth";
import { search, seedsOf } from "@quorate/repo/seeds";
import { expect, test } from "vitest";
import { registers, simulate } from "../src/index.ts";
import { expectLinearizable } from "./support/linearizable.ts";
import { sumOf } from "./support/sums.ts";

const seeds = byDepth({ normal: 2, deep: 8 });
const pair = { witness: true, durationMs: 20_000, clients: 1, thinkMs: 500, ...registers() };
const faultyCalls = { bucketDelay: 0.03, bucketLateEffect: 0.01, bucketLostResponse: 0.01 };

test.each([
  { name: "calls to the bucket fail", faults: { isolate: 15, ...faultyCalls } },
  { name: "the bucket fails", faults: { pause: 30, bucketOutage: 20, bucketEmptied: 10 } },
  { name: "disks are lost", faults: { wipe: 30, crash: 10, diskStall: 10 } },
  { name: "nodes read under leases", faults: { oneWay: 20, clockDrift: 0.1 }, leaseReaders: 1 },
  { name: "members change", faults: { membership: 60, isolate: 30, crashMidTurn: 10 } },
])("a pair keeps every property while $name", async ({ faults, leaseReaders = 0 }) => {
  await search({
    seeds: seedsOf(seeds),
    run: async (seed) => {
      const result = await simulate({ seed, ...pair, faults, leaseReaders });
      expectLinearizable(result);
      return result;
    },
    expectGoals: (results) => {
      expect(sumOf(results, ({ reached }) => reached.ticketsWon)).toBeGreaterThan(0);
    },
  });
});

test("no node continues alone if listings come from a cache", async () => {
  const { reached } = await simulate({ seed: 1, ...pair, faults: { bucketCache: 1, isolate: 30 } });
  expect(reached.ticketsWon).toBe(0);
});

test("the script of a pair repeats its run", async () => {
  const { settings, script, traceHash } = await simulate({
    seed: 1,
    ...pair,
    faults: "all",
    leaseReaders: 0,
  });
  expect(await simulate({ ...settings, script, ...registers() })).toMatchObject({ traceHash });
});
