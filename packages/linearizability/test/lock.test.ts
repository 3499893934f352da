// Short histories of a lock, checked with and without expiry.

import { expect, test } from "vitest";
import { checkHistory, type HistoryEvent, lock } from "../src/index.ts";

/** Parses sequential operations, each written as function, holder, completion and token. */
function historyOf(story: string): HistoryEvent[] {
  return story.split(", ").flatMap((operation, process) => {
    const [f = "", holder = "", type = "ok", token = 0] = operation.split(" ");
    return [
      { process, f, type: "invoke", value: holder },
      { process, f, type: type as HistoryEvent["type"], value: Number(token) },
    ];
  });
}

test.each([
  ["acquire a ok 1, check a, acquire b fail, release a, acquire b ok 5, check a fail", true, true],
  ["acquire a info, acquire b fail, release a info, acquire b ok 2", true, true],
  ["acquire a ok 1, release b, acquire b ok 2", false, true],
  ["acquire a fail", false, true],
  ["acquire a ok 1, check a fail", false, true],
  ["acquire a ok 1, acquire b ok 2, check a", false, false],
  ["acquire a ok 1, release a, check a", false, false],
  ["acquire a ok 2, release a, acquire b ok 2", false, false],
])("%s is linearizable: %s, and with expiry: %s", (story, ...expected) => {
  const verdicts = [false, true].map(
    (expires) => checkHistory(historyOf(story), lock({ expires })).verdict,
  );
  expect(verdicts).toEqual(expected.map((is) => (is ? "linearizable" : "not-linearizable")));
});
