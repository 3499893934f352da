// Tests the settled index. A member that hasn't reached this index counts as lagging, which the
// `members wait` command relies on.
import { expect, test } from "vitest";
import { CommitTimes } from "../../src/monitor/commit-times.ts";

test("the first commit after an idle period doesn't lower the settled index", () => {
  const times = new CommitTimes();
  times.onCommit(10, 5000);
  times.onCommit(50_000, 5900);
  expect(times.settledIndex(60_000)).toBe(50_000);
  times.onCommit(50_001, 60_000);
  expect(times.settledIndex(60_000)).toBe(50_000);
  expect(times.settledIndex(61_000)).toBe(50_001);
});
