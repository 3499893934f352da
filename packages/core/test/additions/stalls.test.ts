// Tests how a server detects its own stalls, and how a leader reacts when its peers report theirs.
import { describe, expect, test } from "vitest";
import { LeadershipOffers } from "../../src/additions/preferred-leader.ts";
import { PeerSpeed } from "../../src/additions/slow-hardware.ts";
import type { Server } from "../../src/state/server.ts";
import { Progress } from "../../src/state/progress.ts";
import { bareServer, beginWrite } from "../support/bare-server.ts";

const response = { type: "heartbeatResponse", from: "n2", to: "n1", term: 1, round: 1 } as const;

/** Runs one turn now, and then one every `stepMs` until `ms` have passed. */
function run(server: Server, ms: number, stepMs = 100): void {
  server.stallTimer.update(server);
  for (const end = server.now + ms; server.now < end; ) {
    server.now = Math.min(end, server.now + stepMs);
    server.stallTimer.update(server);
  }
}

function waitingToApply(ms: number, options?: Parameters<typeof bareServer>[0]): Server {
  const server = bareServer(options);
  server.commitIndex = 1;
  run(server, ms);
  return server;
}

describe("a committed entry that's waiting to be applied", () => {
  test.each([
    [999, undefined, undefined],
    [1000, 1000, undefined],
    [4999, 4999, undefined],
    [5000, 5000, { cause: "stateMachine", ms: 5000 }],
  ])("after %i ms, counts as a lag of %s and a stall of %j", (ms, applyLagMs, stall) => {
    expect(waitingToApply(ms).stallTimer).toMatchObject({ applyLagMs, stall });
  });

  test("keeps counting once it's applied, until the server has caught up", () => {
    const server = waitingToApply(2000);
    Object.assign(server, { lastApplied: 1, commitIndex: 2 });
    run(server, 100);
    expect(server.stallTimer.applyLagMs).toBe(2000);
    server.lastApplied = 2;
    run(server, 0);
    expect(server.stallTimer.applyLagMs).toBeUndefined();
  });

  test("only counts half a second of a process pause", () => {
    const server = waitingToApply(1000);
    run(server, 60_000, 60_000);
    expect(server.stallTimer.applyLagMs).toBe(1500);
  });
});

test.each([
  [49, undefined, undefined],
  [50, 50, undefined],
  [5000, 5000, { cause: "disk", ms: 5000 }],
])(
  "a write that has taken %i ms is reported as %s, with a stall of %j",
  (ms, reportedMs, stall) => {
    const server = bareServer();
    beginWrite(server);
    run(server, ms);
    expect(server.stallTimer.pendingWriteMs(server)).toBe(reportedMs);
    expect(server.stallTimer.stall).toEqual(stall);
  },
);

describe("a peer's report", () => {
  test("of lag counts for five seconds", () => {
    const speed = new PeerSpeed();
    speed.onHeartbeatResponse({ ...response, applyLagMs: 1000 }, 100);
    speed.onHeartbeatResponse(response, 200);
    expect([speed.isSlowToApply(5099), speed.isSlowToApply(5100)]).toEqual([true, false]);
  });

  test("of a slow write fades over 20 seconds, and isn't replaced by a shorter one", () => {
    const speed = new PeerSpeed();
    speed.onHeartbeatResponse({ ...response, pendingWriteMs: 2000 }, 100);
    speed.onHeartbeatResponse({ ...response, pendingWriteMs: 50 }, 200);
    const waitsMs = [100, 10_100, 30_000].map((now) => speed.comparableWaitMs(now));
    expect(waitsMs).toEqual([6000, 3000, 0]);
  });
});

test.each([
  [5000, true, {}, "n2"],
  [4999, true, {}, undefined],
  [5000, false, {}, undefined],
  [5000, true, { applyLagMs: 1000 }, undefined],
  [6000, true, { pendingWriteMs: 1999 }, "n2"],
  [6000, true, { pendingWriteMs: 2000 }, undefined],
])(
  "after a lag of %i ms, with handovers %s and a peer that reports %j, the leader offers to %s",
  (lagMs, handsOverIfStalled, report, target) => {
    const server = waitingToApply(lagMs, { handsOverIfStalled });
    const peer = new Progress({ nextIndex: 1, now: server.now, sinceRound: 0 });
    peer.onAccepted(1);
    peer.onHeartbeatResponse({ ...response, ...report }, server.now);
    expect(new LeadershipOffers(0).takeTarget(server, new Map([["n2", peer]]))).toBe(target);
  },
);
