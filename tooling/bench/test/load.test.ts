// An open loop counts the waiting time of every operation that a pause delays.
import { expect, test } from "vitest";
import { openLoop } from "../src/load.ts";

test("a pause of the generator shows in all operations that were planned during it", async () => {
  let nowMs = 0;
  const wait = async (): Promise<void> => {
    await Promise.resolve();
    nowMs += nowMs === 100 ? 800 : 1;
  };
  const load = await openLoop(
    async () => {},
    { perSecond: 1000, forMs: 1000 },
    { now: () => nowMs, wait },
  );
  expect(load).toMatchObject({ completed: 1000, latenciesMs: { p50: 300, p99: 790 } });
});

test("operations begin while earlier ones wait", async () => {
  let nowMs = 0;
  const answer = Promise.withResolvers<void>();
  const operation = async (number: number) => (number === 99 ? answer.resolve() : answer.promise);
  const clock = { now: () => nowMs, wait: async () => void (nowMs += 1) };
  expect((await openLoop(operation, { perSecond: 1000, forMs: 100 }, clock)).latenciesMs).toEqual({
    p50: 50,
    p99: 99,
  });
});
