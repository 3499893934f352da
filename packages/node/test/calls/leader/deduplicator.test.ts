// How a leader tells new calls from duplicates, and when it opens and ends sessions.
import type { StateLimits } from "@quorate/state";
import { resolveLimits } from "@quorate/state/internal";
import type { RequestId } from "@quorate/state/protocol";
import { seededRandom } from "@quorate/testkit/random";
import { describe, expect, test } from "vitest";
import { ResultCache } from "../../../src/calls/committed/result-cache.ts";
import { Deduplicator } from "../../../src/calls/leader/deduplicator.ts";
import { cachedResult, sessionOf } from "../../support/batch-parts.ts";
import { callOf, rejectionMatching } from "../../support/leader-parts.ts";

const name = { session: 1, secret: "s" };
const isNew = { type: "new", started: undefined };
const done = { type: "ok", value: undefined };
const unknown = rejectionMatching("QUORATE_SESSION_UNKNOWN", /session 1 /, { session: 1 });

function requestIdOf(sequence: number, acknowledgedBelow = 1): RequestId {
  return { ...name, sequence, acknowledgedBelow };
}

/** Returns a result that takes this much memory in the cache. */
function resultOfSize(sizeBytes: number) {
  return cachedResult(sizeBytes - 400);
}

/** Session 1 is open. It has a window of 4 calls, and expires at 5000 ms. */
function started(limits: Partial<StateLimits> = {}) {
  const cache = new ResultCache();
  cache.open({ ...sessionOf(1), timeoutMs: 5000 }, 0);
  const deduplicator = new Deduplicator(cache, resolveLimits(limits));
  return {
    cache,
    deduplicator,
    lookUp: (requestId: RequestId, hash = 7) =>
      deduplicator.lookUp(callOf(1, { requestId }), hash, 0),
    open: (elapsedMs = 0) => deduplicator.openSession(seededRandom(1), elapsedMs, true),
    commit: () => {
      cache.commit(deduplicator.seal(), { index: 1, term: 1 }, 0);
      deduplicator.confirm();
    },
  };
}

function rejected(...reason: Parameters<typeof rejectionMatching>) {
  return { type: "rejected", completion: rejectionMatching(...reason) };
}

describe("a call with a request id", () => {
  test("gets its first result when it is retried", () => {
    const { deduplicator, lookUp } = started();
    const result = cachedResult(1);
    deduplicator.saveById(requestIdOf(1), result);
    const { completion } = result;
    expect(lookUp(requestIdOf(1))).toEqual({
      type: "duplicate",
      result,
      completion,
      isByKey: false,
    });
  });

  test("is new without a key, even if keys have been deleted since it began", () => {
    const { cache, lookUp } = started();
    cache.keys.completeSinceMs = 1000;
    expect(lookUp(requestIdOf(1))).toEqual(isNew);
  });

  test("is rejected if another request has its number", () => {
    const { deduplicator, lookUp } = started();
    deduplicator.saveById(requestIdOf(1), cachedResult(1));
    expect(lookUp(requestIdOf(1), 8)).toEqual(rejected("QUORATE_KEY_REUSED", /sequence number/));
  });

  test("is rejected if its result was acknowledged", () => {
    const { deduplicator, lookUp } = started();
    expect(deduplicator.keepSession(name, 3)).toEqual(done);
    const message = /call 2 .*acknowledged/;
    expect(lookUp(requestIdOf(2))).toEqual(
      rejected("QUORATE_RESULT_DISCARDED", message, { sequence: 2 }),
    );
  });

  test("must be within the window of its session", () => {
    const { lookUp } = started();
    const message = /call 5 .* 4 ahead/;
    expect([lookUp(requestIdOf(4)), lookUp(requestIdOf(5))]).toEqual([
      isNew,
      rejected("QUORATE_BUSY", message, { reason: "sessionWindow", maxInFlight: 4 }),
    ]);
  });
});

describe("a call with a key", () => {
  test("is rejected if another request has its key", () => {
    const { deduplicator } = started();
    deduplicator.saveByKey("k", cachedResult(1));
    expect(deduplicator.lookUp(callOf(1, { key: "k" }), 8, 0)).toEqual({
      type: "keyTaken",
      completion: rejectionMatching("QUORATE_KEY_REUSED", /idempotency key/),
      requestHash: 8,
    });
  });

  test("is logged as a duplicate only if its first result is in an earlier batch", () => {
    const { deduplicator } = started();
    const first = cachedResult(1);
    deduplicator.saveByKey("k", first);
    deduplicator.saveDuplicate(requestIdOf(1), "k", first);
    expect(deduplicator.seal().duplicates).toEqual([]);
    deduplicator.saveDuplicate(requestIdOf(2), "k", first);
    expect(deduplicator.seal().duplicates).toEqual([{ session: 1, sequence: 2, key: "k" }]);
  });
});

describe("a full cache", () => {
  const limits = { maxResultBytes: 1000 };
  const message = /maxResultBytes.* 1000/;
  const isFull = rejected("QUORATE_BUSY", message, limits);

  test.each([
    [999, isNew],
    [1000, isFull],
  ])("counts pending results by number and by key: %i bytes", (sizeBytes, expected) => {
    const { deduplicator, lookUp } = started(limits);
    deduplicator.saveById(requestIdOf(1), resultOfSize(500));
    deduplicator.seal();
    deduplicator.saveByKey("k", resultOfSize(sizeBytes - 500));
    expect(lookUp(requestIdOf(2))).toEqual(expected);
  });

  test("still responds to a duplicate", () => {
    const { deduplicator, lookUp } = started(limits);
    deduplicator.saveById(requestIdOf(2), resultOfSize(1000));
    expect(lookUp(requestIdOf(2)).type).toBe("duplicate");
  });

  test("takes only the oldest open call, which lets the caller acknowledge later results", () => {
    const { deduplicator, lookUp, commit } = started(limits);
    deduplicator.saveById(requestIdOf(3), resultOfSize(1000));
    commit();
    expect([lookUp(requestIdOf(1)), lookUp(requestIdOf(2))]).toEqual([isNew, isFull]);
  });

  test("rejects the oldest open call if no later result waits for it", () => {
    const { deduplicator, lookUp, commit } = started(limits);
    deduplicator.saveById(requestIdOf(1), resultOfSize(1000));
    deduplicator.saveById(requestIdOf(2), cachedResult(0, { completion: undefined }));
    commit();
    expect(lookUp(requestIdOf(2, 2))).toEqual(isFull);
  });

  test.each([
    [999, isNew],
    [1000, isFull],
  ])("takes the oldest open call unless the keys alone fill it: %i bytes", (bytes, expected) => {
    const { deduplicator, lookUp, commit } = started(limits);
    deduplicator.saveById(requestIdOf(2), resultOfSize(500));
    // The key itself takes two bytes.
    deduplicator.saveByKey("k", resultOfSize(bytes - 2));
    commit();
    expect(lookUp(requestIdOf(1))).toEqual(expected);
  });

  test.each([
    [1999, isNew],
    [2000, isFull],
  ])("takes the oldest open call unless others fill it twice: %i bytes", (bytes, expected) => {
    const { cache, deduplicator, lookUp, commit } = started(limits);
    cache.save(cache.open(sessionOf(2), 0), 1, resultOfSize(bytes));
    deduplicator.saveById(requestIdOf(2), resultOfSize(500));
    commit();
    expect(lookUp(requestIdOf(1))).toEqual(expected);
  });
});

describe("a session", () => {
  test("counts towards the numbers and the limit before it is committed", () => {
    const { deduplicator, open } = started({ maxSessions: 3 });
    expect(open()).toMatchObject({ value: { session: 2 } });
    deduplicator.seal();
    expect(open()).toMatchObject({ value: { session: 3 } });
    expect(open()).toEqual(
      rejectionMatching("QUORATE_BUSY", /maxSessions.* 3/, { maxSessions: 3 }),
    );
  });

  test("is unknown as soon as it is closed", () => {
    const { deduplicator, lookUp } = started();
    expect(deduplicator.closeSession(name)).toEqual(done);
    expect([...deduplicator.seal().ended]).toEqual([1]);
    expect(lookUp(requestIdOf(1))).toEqual({ type: "rejected", completion: unknown });
    expect(deduplicator.keepSession(name, 1)).toEqual(unknown);
    expect(deduplicator.closeSession(name)).toEqual(unknown);
  });

  test.each([
    [4999, []],
    [5000, [1]],
  ])("expires exactly at its timeout: %i ms", (elapsedMs, ended) => {
    const { deduplicator } = started();
    expect(deduplicator.expireSessions(elapsedMs)).toBe(ended.length > 0);
    expect([...deduplicator.seal().ended]).toEqual(ended);
  });

  test("does not expire while a pending batch uses it", () => {
    const { deduplicator } = started();
    deduplicator.keepSession(name, 1);
    deduplicator.seal();
    expect(deduplicator.expireSessions(5000)).toBe(false);
    expect(deduplicator.nextExpiryMs).toBe(10_000);
  });

  test("does not expire again while a pending batch ends it", () => {
    const { deduplicator } = started();
    deduplicator.expireSessions(5000);
    deduplicator.seal();
    expect(deduplicator.expireSessions(6000)).toBe(false);
  });
});

describe("the next search for expired sessions", () => {
  test("is due at once if a new leader finds sessions", () => {
    expect(started().deduplicator.nextExpiryMs).toBe(0);
  });

  test("is not due before the first session can expire", () => {
    const limits = resolveLimits({ sessionTimeoutMs: 5000 });
    const deduplicator = new Deduplicator(new ResultCache(), limits);
    expect(deduplicator.nextExpiryMs).toBe(Infinity);
    deduplicator.openSession(seededRandom(1), 100, true);
    expect(deduplicator.nextExpiryMs).toBe(5100);
  });

  test.each([
    ["at the next expiry", 100, 5000],
    ["no sooner than in a second", 4500, 5500],
    ["never after the last session has ended", 5000, Infinity],
  ])("is due %s", (_rule, elapsedMs, expectedMs) => {
    const { deduplicator } = started();
    deduplicator.expireSessions(elapsedMs);
    expect(deduplicator.nextExpiryMs).toBe(expectedMs);
  });

  test("is due in a second if this search has missed a session that is not committed", () => {
    const { deduplicator, open } = started();
    open();
    deduplicator.seal();
    deduplicator.expireSessions(100);
    expect(deduplicator.nextExpiryMs).toBe(1100);
  });
});
