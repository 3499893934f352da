// The system clock passes the clock suite, and the suite detects a clock that calls back early.

import { afterEach, describe, expect, test, vi } from "vitest";
import { type Clock, systemClock } from "@quorate/contracts";
import { clockConformance } from "../src/index.ts";
import { brokenLaws, collectLaws } from "./suite-runner.ts";

clockConformance({ describe, test }, { name: "the system's clock", clock: systemClock });

afterEach(() => void vi.restoreAllMocks());

test("restarts a timer that the runtime fires early", async () => {
  const now = vi.spyOn(performance, "now");
  for (const nowMs of [0, 4.2, 4.2, 5.1]) now.mockReturnValueOnce(nowMs);
  await new Promise<void>((resolve) => void systemClock.schedule(5, resolve));
  expect(now).toHaveBeenCalledTimes(4);
});

test("adds a spare millisecond to a long timer, but not to a short timer", () => {
  vi.spyOn(performance, "now").mockReturnValue(0);
  const timers = vi.spyOn(globalThis, "setTimeout");
  const cancellations = [5, 250].map((atMs) => systemClock.schedule(atMs, () => {}));
  for (const cancel of cancellations) cancel();
  expect(timers.mock.calls.map(([, delayMs]) => delayMs)).toEqual([5, 251]);
});

test("the suite detects a clock that calls back early", async () => {
  const early: Clock = {
    now: () => 0,
    wallTime: () => 0,
    schedule: (_atMs, callback) => systemClock.schedule(0, callback),
    defer: (callback) => systemClock.defer(callback),
  };
  const laws = collectLaws((framework) =>
    clockConformance(framework, { name: "early", clock: early }),
  );
  expect(await brokenLaws(laws)).toEqual(["never runs a callback early"]);
});
