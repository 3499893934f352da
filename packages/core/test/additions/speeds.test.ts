// Tests how a server measures the speed of its own disk and of the links to its peers. A write
// counts as slow if it takes 50 ms or more.
import { describe, expect, test } from "vitest";
import { PeerSpeed } from "../../src/additions/slow-hardware.ts";
import { bareServer, beginWrite, delayedServer, performWrites } from "../support/bare-server.ts";
import { LoneServer } from "../support/lone-server.ts";
import { expire } from "../support/lone-timer.ts";

describe("a disk", () => {
  const fast = (count: number) => Array.from({ length: count }, () => 1);

  test.each([
    ["isn't slow after only two slow writes", [90, 90], undefined],
    ["isn't slow if its writes take less than a heartbeat", [49, 49, 49], undefined],
    ["is slow after three writes that each take a heartbeat", [50, 50, 50], 50],
    ["reports the shortest of its last three slow writes", [60, 90, 70, 80], 70],
    ["is slow if three of its last nine writes were", [90, 90, 90, ...fast(6)], 90],
    ["isn't slow if only two of its last nine writes were", [90, 90, 90, ...fast(7)], undefined],
  ])("%s", (_, durationsMs, slowWriteMs) => {
    const server = bareServer();
    performWrites(server, durationsMs);
    expect(server.disk.slowWriteMs(server.now)).toBe(slowWriteMs);
  });

  test("counts as slow until a minute after its last slow write", () => {
    const server = bareServer();
    performWrites(server, [10, 100, 100, 100]);
    expect(server.disk.slowWriteMs(310 + 59_999)).toBe(100);
    expect(server.disk.slowWriteMs(310 + 60_000)).toBeUndefined();
  });

  test.each([
    [true, 400, 1000],
    [true, 800, 1600],
    [false, 800, 1000],
  ])("(adaptive: %s) that last took %i ms stalls after %i ms", (adaptive, lastMs, ms) => {
    const server = bareServer({ timing: { adaptive } });
    performWrites(server, [900, 900, lastMs]);
    expect(server.disk.stallMs(server)).toBe(ms);
  });

  test("takes longer to count as stalled while timeouts are extended", () => {
    const server = delayedServer();
    beginWrite(server);
    expect(server.disk.stallDeadline(server)).toBe(server.now + 1000 + 650);
  });
});

describe("a vote that is being persisted", () => {
  const header = { from: "n2", to: "n1", term: 1 };
  const heartbeat = { type: "heartbeatRequest", ...header, commitIndex: 0, round: 1 } as const;

  /**
   * Returns a server that started persisting its vote for n2 at time 0. Its election timeout is 225
   * ms.
   */
  function voter(): LoneServer {
    const server = new LoneServer();
    const log = { lastLogIndex: 0, lastLogTerm: 0 };
    server.raft.step({ type: "voteRequest", ...header, ...log, isTransfer: false }, 0);
    server.ready();
    return server;
  }

  function deadlineAfterWrite(server: LoneServer, now: number): number {
    server.raft.tick(now);
    server.completeWrites();
    return server.raft.nextDeadline();
  }

  test("postpones the election timeout by as long as the write takes", () => {
    expect(deadlineAfterWrite(voter(), 100)).toBe(100 + 225);
  });

  test("doesn't postpone the timeout once the leader is known", () => {
    const server = voter();
    server.raft.step(heartbeat, 0);
    expect(deadlineAfterWrite(server, 100)).toBe(225);
  });

  test("doesn't delay the next pre-vote if the winner stops responding", () => {
    const server = voter();
    server.raft.step(heartbeat, 0);
    expire(server);
    expect(server.raft.status().role).toBe("preCandidate");
    expect(deadlineAfterWrite(server, 300)).toBe(225 + 225);
  });
});

describe("a leadership transfer to a peer", () => {
  const response = { type: "heartbeatResponse", from: "n2", to: "n1", term: 1 } as const;

  /** Returns a peer that was sent heartbeat round 2 at time 100 and round 3 at time 150. */
  function peer(): PeerSpeed {
    const speed = new PeerSpeed();
    speed.onHeartbeatSent(2, 100);
    speed.onHeartbeatSent(3, 150);
    return speed;
  }

  test("is given extra time for two round trips and two writes", () => {
    const speed = peer();
    speed.onHeartbeatResponse({ ...response, round: 2, slowWriteMs: 300 }, 180);
    expect(speed.transferDelayMs).toBe(2 * (80 + 300));
  });

  test("ignores responses to earlier rounds when measuring the round trip", () => {
    const speed = peer();
    speed.onHeartbeatResponse({ ...response, round: 1 }, 160);
    speed.onHeartbeatResponse({ ...response, round: 2 }, 180);
    expect(speed.transferDelayMs).toBe(2 * 80);
  });

  test("measures the round trip with the next heartbeat if one was lost", () => {
    const speed = peer();
    speed.onHeartbeatResponse({ ...response, round: 3 }, 160);
    expect(speed.transferDelayMs).toBe(0);
    speed.onHeartbeatSent(4, 200);
    speed.onHeartbeatResponse({ ...response, round: 4 }, 210);
    expect(speed.transferDelayMs).toBe(2 * 10);
  });
});
