// A history that exceeds a limit is undecided and never passes. A violation on another key is still
// found.

import { expect, test } from "vitest";
import { checkHistory, type HistoryEvent, register } from "../src/index.ts";
import { simulatedRegister } from "./support/objects.ts";
import { simulate, smallValues } from "./support/simulate.ts";
import { story } from "./support/story.ts";

const long = simulate({
  seed: 5,
  object: simulatedRegister(smallValues(4)),
  clients: 20,
  operations: 2000,
  keys: 4,
});
const wrong = story("0 invoke write 1", "0 ok", "0 invoke read", "0 ok 2").map((event) => ({
  ...event,
  key: "wrong",
}));

test("too few steps leave a history undecided", () => {
  expect(checkHistory(long, register(), { maxSteps: 10 })).toMatchObject({
    verdict: "undecided",
    limit: "steps",
    undecidedKeys: 4,
    operations: 2000,
    keys: 4,
  });
});

test("too little time leaves a history undecided", () => {
  let time = 0;
  const now = (): number => (time += 10);
  expect(checkHistory(long, register(), { maxMs: 25, now })).toMatchObject({
    verdict: "undecided",
    limit: "time",
  });
});

test("too little memory leaves a history undecided", () => {
  const history = simulate({
    seed: 5,
    object: simulatedRegister(smallValues(4)),
    clients: 30,
    operations: 2000,
  });
  expect(checkHistory(history, register(), { maxBytes: 1000 })).toMatchObject({
    verdict: "undecided",
    limit: "memory",
  });
});

test("a violation on one key is found although another takes long", () => {
  const history: readonly HistoryEvent[] = [
    ...long.map((event) => ({ ...event, process: event.process + 1 })),
    ...wrong,
  ];
  const { verdict } = checkHistory(history, register(), { maxSteps: 20_000 });
  expect(verdict).toBe("not-linearizable");
});

test("invalid limits are rejected", () => {
  expect(() => checkHistory([], register(), { maxSteps: 0 })).toThrow(
    expect.objectContaining({
      code: "QUORATE_ARGUMENT_INVALID",
      message: expect.stringMatching(/`maxSteps` .* at least 1, but got 0/),
    }),
  );
  expect(() => checkHistory([], register(), { maxMs: Number.NaN })).toThrow(/`maxMs` .* got NaN/);
});

test("a history that is not an array of events is rejected", () => {
  // The cast imitates a caller without a type checker.
  const text = "0 invoke read" as unknown as readonly HistoryEvent[];
  expect(() => checkHistory(text, register())).toThrow("array of events, but got string");
});
