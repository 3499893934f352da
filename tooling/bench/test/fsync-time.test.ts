// The fsync time in a run's conditions is the typical cost of one durable write.
import { expect, test } from "vitest";
import { measureFsyncMs } from "../src/fsync-time.ts";

test("the fsync time includes the sync, and isn't skewed by a stall", () => {
  let nowMs = 0;
  const stallsMs = [900, 500];
  const sync = () => void (nowMs += stallsMs.shift() ?? 2);

  expect(measureFsyncMs({ now: () => nowMs, sync })).toBe(2);
});
