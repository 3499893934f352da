// Tests when a leader slows its heartbeats and what interval it announces. Heartbeats are normally
// 50 ms apart, or 250 ms when the leader is idle.
import { describe, expect, test } from "vitest";
import { LeaderPace } from "../../src/additions/leader-pace.ts";
import { bareServer, delayedServer } from "../support/bare-server.ts";
import { LoneServer } from "../support/lone-server.ts";
import { timeoutOf } from "../support/lone-timer.ts";

/**
 * Returns a leader that was elected at time 0, and whose peer confirmed the first idle heartbeat
 * round at time 500.
 */
function resting(server = bareServer({ timing: { adaptive: true } })) {
  const pace = new LeaderPace(0);
  const peers = new Map([["n2", { confirmedRound: 1 }]]);
  const leader = { peers, reads: { lastRound: 1 }, heartbeatDue: 550 };
  server.now = 500;
  const announcedMs = pace.announceNextHeartbeat(server);
  pace.restIfConfirmed(server, leader);
  const continueAt = (now: number) => {
    server.now = now;
    return pace.continueResting(server, leader);
  };
  return { server, pace, leader, announcedMs, continueAt };
}

describe("an idle leader", () => {
  test("announces five heartbeat intervals plus its timeout extension", () => {
    const { announcedMs, continueAt } = resting(delayedServer());
    expect(announcedMs).toBe(250 + 650);
    expect(continueAt(750)).toBe(250 + 650);
  });

  test("starts a new round if its timer fires more than one heartbeat late", () => {
    expect(resting().continueAt(750 + 50)).toBe(250);
    expect(resting().continueAt(750 + 51)).toBeUndefined();
  });

  test.each([
    [875, 250],
    [876, undefined],
  ])("starts a new round after three and a half intervals: %i ms", (passedMs, nextWithinMs) => {
    const { leader, continueAt } = resting();
    leader.heartbeatDue = 500 + passedMs;
    expect(continueAt(500 + passedMs)).toBe(nextWithinMs);
  });

  test.each([500, 501])(
    "that was woken at %i needs a new round before it rests again",
    (wokenAt) => {
      const { server, pace, leader, continueAt } = resting();
      server.now = wokenAt;
      pace.wake(server, leader);
      leader.heartbeatDue = wokenAt + 500;
      expect(continueAt(wokenAt + 500)).toBeUndefined();
    },
  );

  test.each([
    [750 + 299, 300 + 250],
    [750 + 300, 300],
  ])("briefly adds its idle time to the contact timeout: at %i, it is %i ms", (now, ms) => {
    const { server, pace } = resting();
    server.now = now;
    expect(pace.includeRest(server, 300)).toBe(ms);
  });
});

describe("an expected pause", () => {
  test("doesn't trigger another heartbeat if it has already been announced", () => {
    const server = new LoneServer();
    server.elect();
    server.raft.expectPause(1000, server.now);
    server.raft.tick(server.now);
    server.raft.expectPause(1000, server.now);
    expect(timeoutOf(server)).toBe(50);
  });

  test.each([-1, Number.NaN, Number.POSITIVE_INFINITY])("of %s ms is rejected", (ms) => {
    expect(() => new LoneServer().raft.expectPause(ms, 0)).toThrow(
      expect.objectContaining({
        code: "QUORATE_OPTIONS_INVALID",
        message: expect.stringContaining(`pause duration: ${ms}`),
        hint: expect.stringContaining("non-negative"),
      }),
    );
  });
});
