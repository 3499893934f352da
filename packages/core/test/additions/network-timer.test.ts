// Tests how long a leader has waited for its network. A healthy network is allowed 300 ms.
import { expect, test } from "vitest";
import { NetworkTimer } from "../../src/additions/network-timer.ts";
import { Progress } from "../../src/state/progress.ts";
import { bareServer } from "../support/bare-server.ts";

function timedLeader() {
  const [server, timer] = [bareServer(), new NetworkTimer()];
  const followers = ["n2", "n3"].map(
    (id) => [id, new Progress({ nextIndex: 1, now: 0, sinceRound: 0 })] as const,
  );
  const peers = new Map(followers);
  const leader = { peers, reads: { lastRound: 1 }, pace: { expectedPauseMs: 0 } };
  return { peers, advance: () => timer.advance(server, leader, 50) };
}

test("the wait for a heartbeat round ends as soon as a majority has acknowledged it", () => {
  const { peers, advance } = timedLeader();
  advance();
  expect(advance()).toEqual({ cause: "heartbeats", ms: 50 - 300 });
  for (const peer of peers.values()) peer.confirmedRound = 1;
  expect(advance().ms).toBe(-300);
});

test("probes are timed even if they were sent at the moment when the timer started", () => {
  const { peers, advance } = timedLeader();
  for (const peer of peers.values()) peer.probedAt = 0;
  expect(advance()).toEqual({ cause: "entries", ms: 50 - 300 });
});
