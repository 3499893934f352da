// Locks and jobs in the simulator, and planted mistakes that it must find. `pnpm nightly` runs the long versions.

import { expect, test, vi } from "vitest";
import { locks } from "../src/index.ts";
import { simulateHolders, type Variant } from "./simulation/holders.ts";
import { simulateSchedule } from "./simulation/schedule.ts";

vi.setConfig({ testTimeout: 0 });
const isCi = process.env["CI"] === "true";
const seeds = (length: number) => Array.from({ length }, (_, at) => at + 1);
const { commands } = locks.state;
const withCommands = (changed: Partial<typeof commands>) => ({
  ...locks.state,
  commands: { ...commands, ...changed },
});
const timeOf = (input: object) => ({ term: 0, termMs: Number(Reflect.get(input, "sentAt")) });

const mistakes: readonly (readonly [string, string, Variant])[] = [
  [
    "expiry by the holder's clock",
    "one holder",
    {
      state: withCommands({
        acquire: (tables, input, context) =>
          commands.acquire(tables, input, { ...context, ...timeOf(input) }),
        renew: (tables, input, context) =>
          commands.renew(tables, input, { ...context, ...timeOf(input) }),
        release: (tables, input, context) =>
          commands.release(tables, input, { ...context, ...timeOf(input) }),
        revoke: () => false,
      }),
      callerOf: ({ node, clock }) => {
        const stamped =
          <I, O, R>(call: (input: I, options?: O) => R) =>
          (input: I, options?: O) =>
            call({ ...input, sentAt: clock.wallTime() }, options);
        const { acquire, renew, release } = node.call.locks;
        const calls = {
          ...node.call.locks,
          acquire: stamped(acquire),
          renew: stamped(renew),
          release: stamped(release),
        };
        return { call: { locks: calls }, read: node.read, watch: node.watch, signal: node.signal };
      },
    },
  ],
  [
    "a leader that grants only 70 % of the time",
    "one holder",
    {
      state: withCommands({
        acquire: (tables, input, context) =>
          commands.acquire(tables, { ...input, ttlMs: 0.7 * input.ttlMs }, context),
      }),
    },
  ],
  [
    "tokens from the time alone",
    "growing tokens",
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

test.each(seeds(isCi ? 30 : 2))(
  "two holders never act under the same or a lower token (seed %i)",
  async (seed) => {
    const { counts } = await simulateHolders({ seed, stretch: seed % 3 === 1 ? 1 : 10 });
    expect(counts.grants).toBeGreaterThan(5);
  },
);

test("a seed gives the same run twice", async () => {
  const run = async () => (await simulateHolders({ seed: 3, stretch: 1 })).traceHash;
  expect(await run()).toBe(await run());
});

test.each(mistakes)("the simulation finds %s", async (_mistake, property, variant) => {
  const search = async () => {
    for (const seed of seeds(50)) await simulateHolders({ seed: 2 * seed, stretch: 10 }, variant);
  };
  await expect(search()).rejects.toMatchObject({ property });
});

test("no due time of a job starts twice, and each incomplete one is reported and has a cause", async () => {
  const { complete, missed } = await simulateSchedule({ seed: 1, hours: isCi ? 12 : 2 });
  expect(complete).toBeGreaterThan(100);
  expect(missed).toBeGreaterThan(0);
});
