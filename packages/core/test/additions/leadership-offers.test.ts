// Tests when a leader offers leadership to its peer, n2. The usual wait before an offer is ten
// maximum election timeouts, or 3000 ms.
import { describe, expect, test } from "vitest";
import { LeadershipOffers } from "../../src/additions/preferred-leader.ts";
import { Progress } from "../../src/state/progress.ts";
import { bareServer, performWrites } from "../support/bare-server.ts";

/**
 * Returns leader n1, elected at time 0, and its peer n2, which is up to date and has the given
 * priority.
 */
function leader(priority: number) {
  const records = [{ id: "n2", priority }];
  const server = bareServer({ configuration: { voters: ["n1", "n2"], learners: [], records } });
  const offers = new LeadershipOffers(0);
  const peer = new Progress({ nextIndex: 1, now: 0, sinceRound: 0 });
  peer.onAccepted(0);
  return {
    server,
    peer,
    /**
     * Returns true if the leader makes an offer at `now`, having last heard from n2 `silentMs`
     * earlier.
     */
    offersAt: (now: number, silentMs = 0) => {
      server.now = now;
      peer.onContact(now - silentMs);
      return offers.takeTarget(server, new Map([["n2", peer]])) === "n2";
    },
  };
}

function reportWrites(peer: Progress, slowWriteMs: number): void {
  const header = { from: "n2", to: "n1", term: 1 };
  peer.onHeartbeatResponse({ type: "heartbeatResponse", ...header, round: 1, slowWriteMs }, 0);
}

describe("a higher-priority voter", () => {
  test("gets an offer ten timeouts after the election", () => {
    const { offersAt } = leader(1);
    expect([offersAt(2999), offersAt(3000)]).toEqual([false, true]);
  });

  test("gets an offer as soon as it has responded within the minimum timeout", () => {
    const { offersAt } = leader(1);
    expect([offersAt(3000, 150), offersAt(3001, 149)]).toEqual([false, true]);
  });

  test("doesn't get an offer while it's missing a committed entry", () => {
    const { server, offersAt } = leader(1);
    server.commitIndex = 1;
    expect(offersAt(3000)).toBe(false);
  });

  test("doesn't get an offer while it's waiting for a snapshot", () => {
    const { peer, offersAt } = leader(1);
    peer.awaitSnapshot();
    expect(offersAt(3000)).toBe(false);
  });

  test.each([
    [0, 50, false],
    [100, 200, true],
    [100, 201, false],
  ])(
    "may be up to twice as slow: with writes of %i and %i ms, it gets an offer: %s",
    (ownMs, peerMs, isMade) => {
      const { server, peer, offersAt } = leader(1);
      performWrites(server, [ownMs, ownMs, ownMs]);
      reportWrites(peer, peerMs);
      expect(offersAt(3000)).toBe(isMade);
    },
  );
});

describe("after a failed offer", () => {
  test("the wait doubles, up to six times", () => {
    const { offersAt } = leader(1);
    let now = 0;
    for (const factor of [1, 2, 4, 8, 16, 32, 64, 64]) {
      now += factor * 3000;
      expect([offersAt(now - 1), offersAt(now)], `${factor} times`).toEqual([false, true]);
    }
  });

  test.each([
    [299, false],
    [300, true],
  ])("an outage of %i ms resets the wait: %s", (silentMs, isEnded) => {
    const { offersAt } = leader(1);
    offersAt(3000);
    offersAt(6000, silentMs);
    expect(offersAt(6001)).toBe(isEnded);
  });
});

describe("a leader whose followers commit entries before it has persisted them", () => {
  /** Returns a leader whose writes have taken 100 ms each since `slowSince`. */
  function heldUp(slowSince: number) {
    const held = leader(0);
    held.server.now = slowSince;
    performWrites(held.server, [100, 100, 100]);
    held.server.commitIndex = 1;
    held.peer.onAccepted(1);
    return held;
  }

  test("makes an offer once it has been behind for a heartbeat interval", () => {
    const { offersAt } = heldUp(0);
    expect([offersAt(3000), offersAt(3049), offersAt(3050)]).toEqual([false, false, true]);
  });

  test("restarts that interval once its disk has caught up", () => {
    const { server, offersAt } = heldUp(0);
    offersAt(3000);
    server.commitIndex = 0;
    expect(offersAt(3050)).toBe(false);
    server.commitIndex = 1;
    expect([offersAt(3100), offersAt(3150)]).toEqual([false, true]);
  });

  test("tolerates slow writes for five timeouts", () => {
    const { offersAt } = heldUp(3000);
    expect([offersAt(4000), offersAt(4499), offersAt(4500)]).toEqual([false, false, true]);
  });

  test.each([
    [49, true],
    [50, false],
  ])("only picks a voter that's over twice as fast (%i ms writes: %s)", (peerMs, isMade) => {
    const { peer, offersAt } = heldUp(0);
    reportWrites(peer, peerMs);
    offersAt(3000);
    expect(offersAt(3050)).toBe(isMade);
  });
});
