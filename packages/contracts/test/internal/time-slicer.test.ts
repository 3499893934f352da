// How TimeSlicer spreads tasks over the turns of the event loop.

import { AsyncLocalStorage } from "node:async_hooks";
import { expect, test } from "vitest";
import { systemClock } from "../../src/index.ts";
import { TimeSlicer } from "../../src/internal/index.ts";

/** `work` takes 5 ms, and returns the number of its turn. */
function setUp() {
  let nowMs = 0;
  let turn = 0;
  const defer = (callback: () => void): void =>
    systemClock.defer(() => {
      turn += 1;
      callback();
    });
  const work = (): number => {
    nowMs += 5;
    return turn;
  };
  const slicer = new TimeSlicer({ ...systemClock, now: () => nowMs, defer });
  const run = async (task: () => unknown) => slicer.run(task);
  return { slicer, run, work };
}

test("runs a burst in order for 10 ms in each turn, and a later task at once", async () => {
  const { slicer, run, work } = setUp();

  const turns = await Promise.all([work, work, work, work, work].map(run));

  expect(turns).toEqual([0, 0, 1, 1, 2]);
  expect(slicer.run(work)).toBe(2);
});

test("counts the time of tasks that throw, and continues after them", async () => {
  const { run, work } = setUp();
  const fail = () => {
    throw new Error(`turn ${work()}`);
  };

  const results = await Promise.allSettled([fail, fail, fail, work].map(run));

  expect(results.slice(2)).toMatchObject([{ reason: { message: "turn 1" } }, { value: 1 }]);
});

test("does not wait for the promise of a task", async () => {
  const { run, work } = setUp();
  await Promise.all([work, work].map(run));

  void run(() => new Promise(() => {}));

  expect(await run(work)).toBe(1);
});

test("runs a waiting task in the context of its caller", async () => {
  const { run, work } = setUp();
  const user = new AsyncLocalStorage<string>();
  await Promise.all([work, work].map(run));

  const names = ["ann", "bob"].map((name) => user.run(name, run, () => user.getStore()));

  expect(await Promise.all(names)).toEqual(["ann", "bob"]);
});
