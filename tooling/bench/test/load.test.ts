// An open loop counts the time that a pause delays an operation. A paced sequence does not.
import { expect, test } from "vitest";
import { oneByOne, openLoop } from "../src/load.ts";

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

test("a paced sequence keeps its rate, and its pauses are not latency", async () => {
  let nowMs = 0;
  const wait = async (ms: number) => void (nowMs += ms);
  const load = await oneByOne(() => wait(3), { count: 5, everyMs: 10 }, { now: () => nowMs, wait });
  expect(load).toEqual({
    completed: 5,
    perSecond: 100,
    latenciesMs: { p50: 3, p99: 3 },
    allLatenciesMs: [3, 3, 3, 3, 3],
  });
});

test("operations begin while earlier ones wait", async () => {
  let nowMs = 0;
  const response = Promise.withResolvers<void>();
  const operation = async (number: number) =>
    number === 99 ? response.resolve() : response.promise;
  const clock = { now: () => nowMs, wait: async () => void (nowMs += 1) };
  expect((await openLoop(operation, { perSecond: 1000, forMs: 100 }, clock)).latenciesMs).toEqual({
    p50: 50,
    p99: 99,
  });
});
