// A search must not run out of time while it's making progress, or because the host is busy.
import { expect, test } from "vitest";
import { StallClock } from "../../src/time-limit/stall-clock.ts";

test("progress restarts the clock", () => {
  const clock = new StallClock();
  const steps = ["a", "a", "a", "b", "b"];
  const timesMs = steps.map((progress) => clock.tick({ progress, loadPerCore: 0.5 }));
  expect(timesMs).toEqual([0, 1000, 2000, 0, 1000]);
});

test("the clock runs more slowly on an overloaded host", () => {
  const clock = new StallClock();
  const timesMs = [1, 4, 10].map((loadPerCore) => clock.tick({ progress: "a", loadPerCore }));
  expect(timesMs).toEqual([0, 250, 350]);
});
