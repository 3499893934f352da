// Tests how responses update the leader's record of a peer's replication progress, and when flow
// control lets the leader send more.
import { describe, expect, test } from "vitest";
import { defaultLimits } from "../../src/data/options.ts";
import { InvariantViolation } from "../../src/index.ts";
import { Progress } from "../../src/state/progress.ts";
import { newLeader, progressOf } from "../../src/state/roles.ts";
import { bareServer, delayedServer } from "../support/bare-server.ts";
import { logOf } from "../support/lone-server.ts";

const response = { type: "heartbeatResponse", from: "n2", to: "n1", term: 1, round: 7 } as const;

function probing(): Progress {
  return new Progress({ nextIndex: 5, now: 0, sinceRound: 0 });
}

/**
 * Returns the progress of a peer that has acknowledged entries up to index 4. Two 100-byte
 * messages, covering entries 5 to 8, are in flight.
 */
function streaming(): Progress {
  const progress = probing();
  progress.onAccepted(4);
  progress.onSent(6, 100);
  progress.onSent(8, 100);
  return progress;
}

test("a new peer is assumed to be connected and has nothing in flight", () => {
  expect(probing()).toMatchObject({ isDisconnected: false, inflightMessages: 0 });
});

test("a peer that lost its log is probed from the end, and older rounds are ignored", () => {
  const server = bareServer();
  server.append(logOf(1, 1));
  server.now = 30;
  const progress = streaming();
  progress.onHeartbeatResponse(response, 20);
  expect(progress.restarted(server)).toMatchObject({
    mode: "probe",
    matchIndex: 0,
    nextIndex: 3,
    sinceRound: 7,
    lastContact: 30,
  });
});

describe("a heartbeat", () => {
  test.each([
    [949, true],
    [950, false],
  ])("that's unanswered for %i ms leaves the peer responsive: %s", (ms, isResponsive) => {
    const server = delayedServer();
    const progress = probing();
    progress.onHeartbeatSent(server, 7);
    server.now += ms;
    expect(progress.isResponsive(server)).toBe(isResponsive);
  });

  test("measures the round-trip time, which a leadership transfer counts twice", () => {
    const progress = probing();
    progress.onHeartbeatSent(bareServer(), 7);
    progress.onHeartbeatResponse(response, 20);
    expect(progress.speed.transferDelayMs).toBe(40);
  });

  test("allows another probe once it's answered", () => {
    const progress = probing();
    progress.onSent(5, 100);
    expect(progress.isPaused(defaultLimits)).toBe(true);
    progress.onHeartbeatResponse(response, 0);
    expect(progress.isPaused(defaultLimits)).toBe(false);
  });
});

describe("the in-flight window", () => {
  test("is full at exactly maxInflightBytes", () => {
    expect(streaming().isPaused({ ...defaultLimits, maxInflightBytes: 200 })).toBe(true);
    expect(streaming().isPaused({ ...defaultLimits, maxInflightBytes: 201 })).toBe(false);
  });

  test("doesn't count an empty append", () => {
    const progress = streaming();
    progress.onSent(8, 0);
    expect(progress.inflightMessages).toBe(2);
  });

  test("is freed up to the index that the peer acknowledges", () => {
    const progress = streaming();
    progress.onAccepted(6);
    expect(progress).toMatchObject({ inflightMessages: 1, inflightBytes: 100 });
  });
});

describe("an acknowledgement", () => {
  test("only counts as progress if it's above matchIndex", () => {
    expect([3, 4, 5].map((index) => streaming().onAccepted(index))).toEqual([false, false, true]);
  });

  test("below matchIndex doesn't end a probe", () => {
    const progress = streaming();
    progress.onRejected(6, 5);
    progress.onAccepted(3);
    expect(progress).toMatchObject({ mode: "probe", nextIndex: 6 });
  });
});

describe("a rejection", () => {
  test("of an index that was already acknowledged is ignored as stale", () => {
    expect(streaming().onRejected(4, 2)).toBe(false);
  });

  test("moves the probe before the rejected index, even if its hint is higher", () => {
    const progress = probing();
    progress.onRejected(4, 9);
    expect(progress.nextIndex).toBe(4);
  });
});

describe("the server stops", () => {
  test("if nextIndex isn't greater than matchIndex", () => {
    const progress = streaming();
    progress.nextIndex = 4;
    expect(() => progress.awaitSnapshot()).toThrow(
      new InvariantViolation("nextIndex 4 must be greater than matchIndex 4"),
    );
  });

  test("if a member has no progress record", () => {
    expect(() => progressOf(newLeader(bareServer(), ["n2"]), "n3")).toThrow(
      new InvariantViolation("a member's replication progress is missing"),
    );
  });
});

test("an accepted probe resumes replication, even if the next entry is oversized", () => {
  const progress = new Progress({ nextIndex: 2, now: 0, sinceRound: 0 });
  progress.oversizedIndex = 2;
  progress.onAccepted(1);
  expect(progress.mode).toBe("replicate");
});
