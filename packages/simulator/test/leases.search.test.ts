// Leases under the faults that threaten them most. A run in which no follower reads under a lease
// would pass without testing anything, so each case also counts those reads.
import { byDepth } from "@quorate/repo/depth";
import { search, seedsOf } from "@quorate/repo/seeds";
import { expect, test } from "vitest";
import { registers, simulate } from "../src/index.ts";
import { expectLinearizable } from "./support/linearizable.ts";
import { sumOf } from "./support/sums.ts";

const seeds = byDepth({ normal: 4, deep: 14, deepest: 40 });

test.each([
  { name: "clocks drift", faults: { clockDrift: 0.3, loss: 0.1, isolate: 30 } },
  { name: "leaders change", faults: { transfer: 600, delay: 0.2, clockDrift: 0.1 } },
  { name: "members change", faults: { membership: 240, loss: 0.1, partition: 20 } },
  { name: "machines stand still", faults: { pause: 30, suspend: 30, clockDrift: 0.1 } },
  { name: "processes are replaced", faults: { revert: 60, crash: 30, wipe: 20, oldCopy: 20 } },
])("reads under leases are current while $name", async ({ faults }) => {
  await search({
    seeds: seedsOf(seeds),
    run: async (seed) => {
      const options = { seed, nodes: seed % 2 === 0 ? 3 : 5, faults, leaseReaders: 5 };
      const result = await simulate({ ...options, ...registers() });
      expectLinearizable(result);
      return result;
    },
    expectGoals: (results) => {
      expect(sumOf(results, ({ reached }) => reached.followerLeaseReads)).toBeGreaterThan(
        50 * seeds,
      );
    },
  });
});
