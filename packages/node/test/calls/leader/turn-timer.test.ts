// When the turns of a leader run.
import { VirtualClock } from "@quorate/memory";
import { expect, test, vi } from "vitest";
import { TurnTimer } from "../../../src/calls/leader/turn-timer.ts";

function started() {
  const clock = new VirtualClock();
  const turnsMs: number[] = [];
  const turn = vi.fn<() => void>(() => turnsMs.push(clock.now()));
  const onError = vi.fn<(error: unknown) => void>();
  return { clock, turnsMs, turn, onError, timer: new TurnTimer(clock, turn, onError) };
}

test("several requests for a turn share one turn", () => {
  const { clock, turnsMs, timer } = started();
  timer.runSoon();
  timer.runSoon();
  clock.runSync(0);
  expect(turnsMs).toEqual([0]);
});

test.each([0, -1])("a turn that is due in %i ms needs no timer", (ms) => {
  const { clock, turnsMs, timer } = started();
  timer.runAfter(ms);
  expect(clock.dueTimesMs).toEqual([]);
  clock.runSync(0);
  expect(turnsMs).toEqual([0]);
});

test("a turn that is never due sets no timer", () => {
  const { clock, timer } = started();
  timer.runAfter(Infinity);
  expect(clock.dueTimesMs).toEqual([]);
});

test.each([
  { ms: 9, expected: [9] },
  { ms: 11, expected: [10] },
])("of the timers for 10 ms and for $ms ms, only the earlier one remains", ({ ms, expected }) => {
  const { clock, turnsMs, timer } = started();
  timer.runAfter(10);
  timer.runAfter(ms);
  clock.runSync(100);
  expect(turnsMs).toEqual(expected);
});

test("after `stop`, no turn runs and no timer remains", () => {
  const { clock, turnsMs, timer } = started();
  timer.runSoon();
  timer.runAfter(10);
  timer.stop();
  timer.runAfter(5);
  expect(clock.dueTimesMs).toEqual([]);
  clock.runSync(100);
  expect(turnsMs).toEqual([]);
});

test("the error of a turn is reported instead of thrown", () => {
  const { clock, turn, onError, timer } = started();
  const error = new Error("oops");
  turn.mockImplementation(() => {
    throw error;
  });
  timer.runSoon();
  clock.runSync(0);
  expect(onError.mock.calls).toEqual([[error]]);
});
