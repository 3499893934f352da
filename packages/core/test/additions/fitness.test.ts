// Tests what a server tells its leader about its fitness to lead.
import { expect, test } from "vitest";
import type { Server } from "../../src/state/server.ts";
import { bareServer } from "../support/bare-server.ts";

function reportAt(server: Server, now: number) {
  server.now = now;
  return server.fitness.report(server);
}

test.each([
  [25, {}],
  [26, { lagMs: 26 }],
])("a wait of %i ms is reported as %j", (ms, report) => {
  const server = bareServer();
  server.fitness.onWait(0, ms);
  expect(reportAt(server, 0)).toStrictEqual(report);
});

test("lag fades over 20 seconds, and is only replaced by a longer wait", () => {
  const server = bareServer();
  server.fitness.onWait(0, 2000);
  server.fitness.onWait(100, 50);
  server.fitness.onWait(10_000, 1500);
  const reports = [10_000, 20_000].map((now) => reportAt(server, now));
  expect(reports).toStrictEqual([{ lagMs: 1500 }, {}]);
});

test("a failed leader keeps its lag for 100 times as long as it held up the cluster", () => {
  const server = bareServer();
  server.fitness.onWait(0, 2000);
  server.fitness.onFailedAsLeader(10_000, 5000);
  server.fitness.onFailedAsLeader(20_000, 300);
  expect([509_999, 510_000].map((now) => reportAt(server, now))).toStrictEqual([
    { lagMs: 1500, unfitReason: "failedAsLeader" },
    {},
  ]);
});

test("a full disk is reported for as long as it lasts, even after a failure as leader", () => {
  const server = bareServer();
  server.fitness.onFailedAsLeader(0, 300);
  server.fitness.host.isDiskLow = true;
  expect(reportAt(server, 0)).toStrictEqual({ unfitReason: "diskLow" });
  server.fitness.host.isDiskLow = false;
  expect(reportAt(server, 30_000)).toStrictEqual({});
});

test("a failed leader's later waits fade as usual, so they can't excuse its successor", () => {
  const server = bareServer();
  server.fitness.onWait(0, 5000);
  server.fitness.onFailedAsLeader(0, 5000);
  server.fitness.onWait(55_000, 60_000);
  expect(reportAt(server, 75_000)).toMatchObject({ lagMs: 5000 });
});

test("the size of the calls that a follower is forwarding is reported", () => {
  const server = bareServer();
  server.fitness.host.sendingBytes = 3000;
  expect(reportAt(server, 0)).toStrictEqual({ sendingBytes: 3000 });
});
