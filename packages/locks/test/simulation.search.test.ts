// Locks and jobs in the simulator, and planted mistakes that it must find. `pnpm nightly` runs the
// long versions.

import { byDepth } from "@quorate/repo/depth";
import { pinnedSeeds, search, seedsOf } from "@quorate/repo/seeds";
import { expect, test } from "vitest";
import { definition } from "../src/state/definition.ts";
import { simulateHolders, type Variant } from "./simulation/holders.ts";
import { simulateJobRules } from "./simulation/job-rules.ts";
import { simulateOutages } from "./simulation/outages.ts";
import { simulateSchedule } from "./simulation/schedule.ts";
import { simulateWrongClocks } from "./simulation/wrong-clocks.ts";

const { commands } = definition;
const withCommands = (changed: Partial<typeof commands>) => ({
  ...definition,
  commands: { ...commands, ...changed },
});

/** If the first holder was paused at the second grant, it then acts under the lower token. */
const twoHolders = /one holder|growing tokens/;

const mistakes: readonly (readonly [string, RegExp, Variant])[] = [
  [
    "expiry by the leader's wall clock",
    twoHolders,
    {
      state: withCommands({
        acquire: (tables, input, context) => {
          const { name, ttlMs } = input;
          const renewedAt = tables.lockCounters.get(name) ?? context.now;
          if (context.now > renewedAt + ttlMs) {
            commands.revoke(tables, { name, immediately: true }, context);
            tables.lockCounters.delete(name);
          }
          return commands.acquire(tables, input, context);
        },
        renew: (tables, input, context) => {
          tables.lockCounters.set(input.name, context.now);
          return commands.renew(tables, input, context);
        },
        release: (tables, input, context) => {
          tables.lockCounters.delete(input.name);
          commands.release(tables, input, context);
        },
      }),
    },
  ],
  [
    "a revocation that drops the remaining time",
    twoHolders,
    {
      state: withCommands({
        revoke: (tables, { name }, context) =>
          commands.revoke(tables, { name, immediately: true }, context),
      }),
    },
  ],
  [
    "a leader that grants only 70 % of the time",
    twoHolders,
    {
      state: withCommands({
        acquire: (tables, input, context) =>
          commands.acquire(tables, { ...input, ttlMs: 0.7 * input.ttlMs }, context),
      }),
    },
  ],
  [
    "tokens from the time alone",
    /growing tokens/,
    {
      state: withCommands({
        acquire: (tables, input, context) => {
          tables.lockCounters.delete("token");
          return commands.acquire(tables, input, context);
        },
      }),
    },
  ],
];

test.each(seedsOf(byDepth({ normal: 2, deep: 10, deepest: 30 })))(
  "two holders never act under the same or a lower token (seed %i)",
  async (chosenSeed) => {
    await search({
      seeds: [chosenSeed],
      run: (seed) => simulateHolders({ seed, stretch: seed % 3 === 1 ? 1 : 10 }),
      expectGoals: ([result]) => expect(result?.counts.grants).toBeGreaterThan(5),
    });
  },
);

test.each(seedsOf(byDepth({ normal: 1, deep: 4, deepest: 10 })))(
  "a lock passes on while any one node is down (seed %i)",
  async (seed) => expect(await simulateOutages(seed)).toEqual([]),
);

test("the simulation finds claims that outlive their node", async () => {
  const state = withCommands({
    acquire: (tables, input, context) => {
      for (const [key, claim] of Array.from(tables.lockClaims.entries())) {
        if (claim.token === undefined) tables.lockClaims.set(key, claim, { ttlMs: claim.ttlMs });
      }
      return commands.acquire(tables, input, context);
    },
  });
  expect(await simulateOutages(1, { state })).not.toEqual([]);
});

test("a seed gives the same run twice", async () => {
  const run = async () => (await simulateHolders({ seed: 3, stretch: 1 })).traceHash;
  expect(await run()).toBe(await run());
});

test.each(mistakes)("the simulation finds %s", async (_mistake, property, variant) => {
  const hunt = async () => {
    for (const seed of pinnedSeeds(20)) {
      await simulateHolders({ seed: 2 * seed, stretch: 10 }, variant);
    }
  };
  await expect(hunt()).rejects.toMatchObject({ property: expect.stringMatching(property) });
});

test("no due time of a job starts twice, and each incomplete one is reported and has a cause", async () => {
  await search({
    seeds: seedsOf(1),
    run: (seed) => simulateSchedule({ seed, hours: byDepth({ normal: 2, deep: 12 }) }),
    expectGoals: ([result]) => {
      expect(result?.complete).toBeGreaterThan(100);
      expect(result?.missed).toBeGreaterThan(0);
    },
  });
});

test("a job survives clocks that jump, if it is reset when it is reported as blocked", async () => {
  await search({
    seeds: seedsOf(byDepth({ normal: 2, deep: 6 })),
    run: (seed) => simulateWrongClocks(seed),
    expectGoals: (results) => expect(results.some(({ resets }) => resets > 0)).toBe(true),
  });
});

test("the simulation finds a blocked job that is not reported", async () => {
  const state = withCommands({
    startRun: (tables, input, context) => {
      const latestDueAt = tables.lockJobs.get(input.name)?.latestDueAt ?? 0;
      return input.dueAt < latestDueAt ? {} : commands.startRun(tables, input, context);
    },
  });
  const hunt = async () => {
    for (const seed of pinnedSeeds(10)) await simulateWrongClocks(seed, { state });
  };
  await expect(hunt()).rejects.toMatchObject({ property: "job continues" });
});

test("runs never overlap and are retried, while nodes fail and close", async () => {
  await search({
    seeds: seedsOf(byDepth({ normal: 2, deep: 4 })),
    run: (seed) => simulateJobRules(seed),
    expectGoals: (results) =>
      expect(results.some(({ retried, closed }) => retried > 0 && closed > 0)).toBe(true),
  });
});

test.each<readonly [string, string, Partial<typeof commands>]>([
  [
    "a start during another run",
    "no overlap",
    {
      startRun: (tables, input, context) =>
        commands.startRun(tables, { ...input, noOverlap: false }, context),
    },
  ],
  [
    "a retry of a run in progress",
    "no overlap",
    {
      retryRun: (tables, input, context) => {
        const name = `${input.name}@${input.dueAt}`;
        commands.revoke(tables, { name, immediately: true }, context);
        return commands.retryRun(tables, input, context);
      },
    },
  ],
  ["a run that is never retried", "retry", { retryRun: () => ({}) }],
  [
    "a limit of runs that is ignored",
    "max runs",
    {
      startRun: (tables, input, context) =>
        commands.startRun(tables, { ...input, maxRuns: undefined }, context),
    },
  ],
])("the simulation finds %s", async (_mistake, property, changed) => {
  const hunt = async () => {
    for (const seed of pinnedSeeds(20)) {
      await simulateJobRules(seed, { state: withCommands(changed) });
    }
  };
  await expect(hunt()).rejects.toMatchObject({ property });
});
