// How a batch or a restore changes the state that every member derives from the log.
import { describe, expect, test } from "vitest";
import { CommittedState } from "../../../src/calls/committed/committed-state.ts";
import { batchOf, fragmentOf, sessionOf } from "../../support/batch-parts.ts";
import { Tape } from "../../support/tape.ts";

const place = { index: 20, term: 1 };
const noEffects = new Uint8Array(0);

/** Returns an engine that records its effects at once, and returns a value that is no promise. */
function synchronous(applied: number[]): Tape {
  return Object.assign(new Tape(), { apply: (effects: Uint8Array) => applied.push(...effects) });
}

test.each([
  ["that follows the last batch", batchOf(), true],
  ["with another predecessor", batchOf({ predecessor: { term: 0, counter: 1 } }), false],
  ["of another term than its entry", batchOf({ name: { term: 0, counter: 1 } }), false],
])("a batch %s is accepted or skipped by all nodes alike", (_, batch, isAccepted) => {
  expect(new CommittedState([]).accepts(batch, place)).toBe(isAccepted);
});

describe.each(["apply", "confirm"] as const)("%s", (method) => {
  test("takes the name, the revision, the time and the sessions of the batch", async () => {
    const state = new CommittedState([]);
    const batch = batchOf({ revision: 4, elapsedMs: 5 });
    batch.results.opened.push(sessionOf(8));
    await state[method](batch, place);
    expect(state).toMatchObject({ lastBatch: batch.name, revision: 4, elapsedMs: 5 });
    expect(state.results.sessions.get(8)?.usedAtMs).toBe(5);
  });

  test("ends a restore only with the batch that says so", async () => {
    const state = new CommittedState([]);
    state.restore(6);
    await state[method](batchOf(), place);
    expect(state.restoredAt).toBe(6);
    await state[method](batchOf({ endsRestore: true }), place);
    expect(state.restoredAt).toBeUndefined();
  });
});

describe("the effects of a batch", () => {
  const sections = [Uint8Array.of(1), Uint8Array.of(2)];

  test("reach synchronous engines without a promise", () => {
    const applied: number[] = [];
    const state = new CommittedState([synchronous(applied), synchronous(applied)]);
    expect(state.apply(batchOf({ sections }), place)).toBeUndefined();
    expect(applied).toEqual([1, 2]);
  });

  test("reach an engine only after an earlier asynchronous engine", async () => {
    const tape = new Tape();
    const state = new CommittedState([tape, synchronous(tape.committed)]);
    const applying = state.apply(batchOf({ sections }), place);
    expect(tape.committed).toEqual([]);
    await applying;
    expect(tape.committed).toEqual([1, 2]);
  });

  test("need no engine if they are empty", () => {
    const batch = batchOf({ sections: [noEffects, noEffects, noEffects] });
    expect(new CommittedState([]).apply(batch, place)).toBeUndefined();
  });

  test("stop a node that lacks the database", () => {
    const batch = batchOf({ sections: [noEffects, Uint8Array.of(1)] });
    expect(() => new CommittedState([]).apply(batch, place)).toThrow(
      expect.objectContaining({
        code: "QUORATE_STORAGE_MISMATCH",
        details: { reason: "database" },
        message: expect.stringContaining("log contains a SQLite database"),
      }),
    );
  });

  test("stop a node that does not know their engine", () => {
    const batch = batchOf({ sections: [noEffects, noEffects, Uint8Array.of(1)] });
    const message = expect.stringContaining("effects for engine 2");
    expect(() => new CommittedState([]).apply(batch, place)).toThrow(
      expect.objectContaining({
        code: "QUORATE_VERSION_MISMATCH",
        details: { reason: "log" },
        message,
      }),
    );
  });
});

describe("a restore", () => {
  test("ends all sessions and discards an incomplete batch", () => {
    const state = new CommittedState([]);
    state.results.open(sessionOf(1), 0);
    state.results.open(sessionOf(2), 0);
    state.assembler.add(fragmentOf(0));
    state.restore(6);
    expect(state.results.sessions.size).toBe(0);
    expect(state.assembler.fragments).toEqual([]);
  });

  test.each([
    ["by at least the margin if the clock is behind", 0, 2 ** 41],
    ["to a value that depends even on a clock that is behind", 1, 2 ** 40 + 1000],
    ["to the time in microseconds", 1.7e12, 1.7e15],
    ["to a safe integer if the clock is far ahead", 1e15, 2 ** 52],
  ])("raises the revision %s", (_, restoredAt, revision) => {
    const state = new CommittedState([]);
    state.revision = 7;
    state.restore(restoredAt);
    expect(state.revision).toBe(revision);
  });
});
