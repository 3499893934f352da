// Joined messages read the same whether or not their parts end with a full stop.

import { expect, test } from "vitest";
import { asSentence, joinClauses, joinSentences, withHint } from "../../src/internal/index.ts";

test.each(["it failed", "it failed."])("%j gets exactly one full stop", (fact) => {
  expect(asSentence(fact)).toBe("it failed.");
  expect(joinSentences(fact, fact, "Retry")).toBe("it failed. it failed. Retry");
  expect(joinClauses([fact, fact])).toBe("it failed; it failed");
  expect(withHint(fact, "retry")).toBe("it failed. Hint: retry");
});

test("a question keeps its mark", () => {
  expect(withHint("is it running?", "start it")).toBe("is it running? Hint: start it");
});

test.each([undefined, ""])("the hint %j adds nothing", (hint) => {
  expect(withHint("it failed", hint)).toBe("it failed");
});
