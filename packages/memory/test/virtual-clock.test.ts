// The virtual clock passes the clock suite, and each of its methods moves time as documented.

import { setImmediate as nextTurn } from "node:timers/promises";
import { clockConformance } from "@quorate/conformance";
import { describe, expect, test } from "vitest";
import { VirtualClock } from "../src/index.ts";

const suiteClock = new VirtualClock();
clockConformance(
  { describe, test },
  { name: "VirtualClock", clock: suiteClock, advance: (ms) => suiteClock.run(ms) },
);

/** Schedules a timer for each name. Returns the log to which the timers add their name and time. */
function scheduleAll(clock: VirtualClock, timesMs: Record<string, number>): readonly string[] {
  const fired: string[] = [];
  for (const [name, atMs] of Object.entries(timesMs)) {
    clock.schedule(atMs, () => fired.push(`${name} at ${clock.now()}`));
  }
  return fired;
}

function sleep(clock: VirtualClock, ms: number): Promise<void> {
  return new Promise((resolve) => clock.schedule(clock.now() + ms, resolve));
}

test.each(["run", "runSync"] as const)("%s fires the due timers in order", async (method) => {
  const clock = new VirtualClock();
  const fired = scheduleAll(clock, { c: 20, a: 9.5, b: 10, d: 26 });
  await clock[method](25);
  expect(fired).toEqual(["a at 10", "b at 10", "c at 20"]);
  expect(clock.now()).toBe(25);
  expect(clock.dueTimesMs).toEqual([26]);
});

test("a timer can cancel another timer of the same millisecond", () => {
  const clock = new VirtualClock();
  clock.schedule(5, () => cancel());
  const cancel = clock.schedule(5, () => expect.unreachable());
  clock.runSync(5);
  expect(clock.dueTimesMs).toEqual([]);
});

test("run completes promises and deferred callbacks before time moves on", async () => {
  const clock = new VirtualClock();
  const work = async (): Promise<number> => {
    await sleep(clock, 10);
    for (let step = 0; step < 100; step += 1) {
      await new Promise<void>((resolve) => clock.defer(resolve));
    }
    await sleep(clock, 10);
    return clock.now();
  };
  const endMs = work();
  await clock.run(1000);
  expect(await endMs).toBe(20);
});

test("a deferred callback runs even if time does not move", async () => {
  const clock = new VirtualClock();
  await new Promise<void>((resolve) => clock.defer(resolve));
  expect(clock.now()).toBe(0);
});

test("settle stops at the time at which the promise settles", async () => {
  const clock = new VirtualClock();
  clock.schedule(90_000, () => {});
  await clock.settle(sleep(clock, 60_000));
  expect(clock.now()).toBe(60_000);
  await expect(clock.settle(Promise.reject(new Error("failed")))).rejects.toThrow("failed");
});

test("settle waits for idleTurns, and then rejects if no timer is left", async () => {
  const afterFiveTurns = async (): Promise<string> => {
    for (let turn = 0; turn < 5; turn += 1) await nextTurn();
    return "done";
  };
  await expect(new VirtualClock().settle(afterFiveTurns())).rejects.toThrow("no timers left");
  expect(await new VirtualClock({ idleTurns: 10 }).settle(afterFiveTurns())).toBe("done");
});

test("skip fires no timer, and jump fires the timers late", async () => {
  const clock = new VirtualClock();
  const fired = scheduleAll(clock, { a: 10, b: 60 });
  clock.skip(50);
  expect(fired).toEqual([]);
  await clock.jump(50);
  expect(fired).toEqual(["a at 100", "b at 100"]);
});

test("moveWallTime leaves the monotonic time unchanged", () => {
  const clock = new VirtualClock();
  clock.skip(100);
  clock.moveWallTime(-30);
  expect(clock.now()).toBe(100);
  expect(clock.wallTime()).toBe(70);
});
