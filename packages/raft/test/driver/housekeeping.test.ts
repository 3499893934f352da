// Which turns of the loop include the housekeeping.

import { expect, test, vi } from "vitest";
import { Housekeeping } from "../../src/loop/housekeeping.ts";

const ordinary = {
  events: [{ type: "commitAdvanced" }],
  snapshotNeeded: [],
  snapshotChunks: [],
  snapshotResponses: [],
};

/** Returns a function that runs a turn, and says whether an idle part saw its `Ready`. */
function turnsWith(other = {}) {
  const afterReady = vi.fn<() => void>();
  const housekeeping = new Housekeeping([{ afterReady, isIdle: () => true }, other]);
  const turn = (nowMs: number, { isShort = true, ready = {} } = {}) => {
    afterReady.mockClear();
    housekeeping.beforeReady(nowMs, isShort);
    housekeeping.afterReady({ ...ordinary, ...ready } as never, nowMs);
    return afterReady.mock.calls.length === 1;
  };
  turn(0);
  return turn;
}

const idle = { isIdle: () => true };

test("short turns only include it every 25 ms", () => {
  const turn = turnsWith(idle);
  expect([1, 24, 25, 26, 50].map((nowMs) => turn(nowMs))).toEqual([
    false,
    false,
    true,
    false,
    true,
  ]);
});

test("any other turn includes it", () => {
  expect(turnsWith(idle)(1, { isShort: false })).toBe(true);
});

test.each([
  { events: [{ type: "roleChanged" }] },
  { snapshotNeeded: ["n2"] },
  { snapshotChunks: [{}] },
  { snapshotResponses: [{}] },
])("a short turn includes it if the core reports %j", (ready) => {
  expect(turnsWith(idle)(1, { ready })).toBe(true);
});

test("a part that becomes busy between turns is noticed at once", () => {
  let isIdle = true;
  const turn = turnsWith({ isIdle: () => isIdle });
  expect(turn(1)).toBe(false);
  isIdle = false;
  expect(turn(2)).toBe(true);
});

test("a part that doesn't say whether it's idle sees every turn", () => {
  expect(turnsWith({})(1)).toBe(true);
});

test("the deadline is the earliest of the parts'", () => {
  const parts = [{ nextDeadline: () => 9 }, {}, undefined, { nextDeadline: () => 7 }];
  const housekeeping = new Housekeeping(parts);
  housekeeping.beforeReady(0, false);
  housekeeping.afterReady(ordinary as never, 0);
  expect(housekeeping.deadlineMs).toBe(7);
});
