// The real call layer under all faults, with three releases: see `ledger/audit.ts` for the
// checks. `pnpm --filter @quorate/simulator ledger 17 1` repeats the seed 17.
import { byDepth } from "@quorate/repo/depth";
import { pinnedSeeds, search, seedsOf } from "@quorate/repo/seeds";
import { expect, test } from "vitest";
import { failovers } from "./ledger/failovers.ts";
import { simulateLedger } from "./ledger/simulate-ledger.ts";
import { sumOf } from "./support/sums.ts";

const MIN_SEEDS = 40;
/**
 * The maximum number of seeds to try. The rarest situation only occurs in about one seed in twenty,
 * and any timing change affects which seeds those are, so the test keeps going until it has seen
 * every situation.
 */
const MAX_SEEDS = 200;

/** The situations that must occur. Without them, the test would pass for the wrong reason. */
const situations = [
  "written",
  "rejected",
  "thrown",
  "outcome none",
  "outcome unknown",
  "duplicate",
  "replayed",
  "elected again",
  "QUORATE_RESULT_DISCARDED",
  "QUORATE_POISON_COMMAND",
  "QUORATE_NOT_DEFINED/command",
  "QUORATE_PROPOSAL_DROPPED",
  "QUORATE_SESSION_UNKNOWN",
  "clockJump",
  "rejectedProposal",
  "stalledProposal",
  "timedOutProposal",
  "timedOutCommand",
  "slowCommand",
  "closed",
  "QUORATE_ABORTED",
  "QUORATE_CLOSED",
  "rollbacks",
  "leaderOutages",
  "followerOutages",
  "snapshotsInstalled",
];

test("each call takes effect as its result says, in a linearizable order", async () => {
  const runs: Record<string, number>[] = [];
  const missing = () => situations.filter((name) => sumOf(runs, (run) => run[name] ?? 0) === 0);
  for (const seed of new Set([...seedsOf(MIN_SEEDS), ...pinnedSeeds(MAX_SEEDS)])) {
    if (runs.length >= MIN_SEEDS && missing().length === 0) break;
    const { counts, faults, reached } = await simulateLedger(seed);
    runs.push({ ...counts, ...faults, ...reached });
  }
  expect(missing()).toEqual([]);
});

test("the same holds when followers forward the requests of clients", async () => {
  await search({
    seeds: seedsOf(byDepth({ normal: 15, deep: 100, deepest: 300 })),
    run: async (seed) => (await simulateLedger(seed, { forwardsClients: true })).counts,
    expectGoals: (runs) => {
      const expected = ["forwarded once", "forwarded retry", "replayed", "outcome unknown"];
      expect(expected.filter((name) => sumOf(runs, (run) => run[name] ?? 0) === 0)).toEqual([]);
    },
  });
});

test("no write is rejected as poison because of failovers, pauses or stalled disks", async () => {
  const stalls = [
    { of: "disk", members: "leader" },
    { of: "disk", members: "all", delayMs: 2500 },
  ] as const;
  await search({
    seeds: seedsOf(byDepth({ normal: 12, deep: 100, deepest: 300 })),
    run: async (seed) => {
      const stall = stalls[seed % 6];
      const variant = { faults: failovers, forwardsClients: seed % 5 < 2, ...(stall && { stall }) };
      return await simulateLedger(seed, variant);
    },
    expectGoals: (runs) => {
      expect(sumOf(runs, ({ reached }) => reached.leaderships)).toBeGreaterThan(3 * runs.length);
    },
  });
});

test("a seed repeats its run", async () => {
  expect(await simulateLedger(3)).toEqual(await simulateLedger(3));
});
