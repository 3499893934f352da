// One timer that wakes many items.
import { VirtualClock } from "@quorate/memory";
import { expect, test } from "vitest";
import { SharedTimer, type Wakeable } from "../../../src/calls/callers/shared-timer.ts";

function started() {
  const clock = new VirtualClock();
  const timer = new SharedTimer<Wakeable>(clock);
  /** The time for which each item had asked, and the time at which it woke. */
  const wakes: [number, number][] = [];
  function add(wakeAtMs: number): number {
    const wake = (nowMs: number) => {
      wakes.push([wakeAtMs, nowMs]);
      timer.remove(key);
    };
    const key = timer.add({ wakeAtMs, wake });
    return key;
  }
  return { clock, timer, wakes, add };
}

test("the clock has only the timer of the earliest item", () => {
  const { clock, add } = started();
  add(Infinity);
  expect(clock.dueTimesMs).toEqual([]);
  for (const wakeAtMs of [50, 3, 70]) add(wakeAtMs);
  expect(clock.dueTimesMs).toEqual([3]);
});

test("each item wakes at its time, but ticks are at least 10 ms apart", () => {
  const { clock, wakes, add } = started();
  for (const wakeAtMs of [50, 20, 21, 30]) add(wakeAtMs);
  clock.runSync(100);
  expect(wakes).toEqual([
    [20, 20],
    [21, 30],
    [30, 30],
    [50, 50],
  ]);
  expect(clock.dueTimesMs).toEqual([]);
});

test("items are listed in the order in which they were added", () => {
  const { timer, add } = started();
  // The keys of the remaining items wrap around in the slots of the map.
  for (let count = 0; count < 14; count += 1) timer.remove(add(0));
  for (const wakeAtMs of [3, 1, 4, 2]) add(wakeAtMs);
  expect(timer.all().map(({ wakeAtMs }) => wakeAtMs)).toEqual([3, 1, 4, 2]);
  expect(timer.size).toBe(4);
});

test("a stopped timer leaves nothing on the clock until the next item", () => {
  const { clock, timer, add } = started();
  timer.stop();
  timer.remove(add(20));
  timer.stop();
  expect(clock.dueTimesMs).toEqual([]);
  add(30);
  expect(clock.dueTimesMs).toEqual([30]);
});
