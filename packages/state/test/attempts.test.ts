// What members and clients conclude from the attempts of a call, and from its age.
import { QuorateError } from "@quorate/contracts";
import { expect, test } from "vitest";
import { Attempts, CallStart, tooLateForKey } from "../src/internal.ts";

test("an attempt is in doubt until that same attempt is ruled out", () => {
  const attempts = new Attempts<string>();
  attempts.begin("first");
  attempts.begin("second");
  attempts.ruleOut("second");
  attempts.ruleOut("second");
  expect(attempts.outcome).toBe("unknown");
  attempts.ruleOut("first");
  expect(attempts.outcome).toBe("none");
});

test.each([
  ["QUORATE_BUSY", "none"],
  ["QUORATE_CLOSED", "unknown"],
  ["QUORATE_INVARIANT_VIOLATED", "unknown"],
  ["ECONNRESET", "unknown"],
])("after %s without a stated outcome, the outcome is %s", (code, outcome) => {
  const attempts = new Attempts<string>();
  attempts.begin("only");
  attempts.onFailure("only", new QuorateError({ code, message: "failed" }));
  expect(attempts.outcome).toBe(outcome);
});

test.each([
  { monotonicMs: 100, wallMs: 100, isInTime: true },
  { monotonicMs: 101, wallMs: -5000, isInTime: false },
  { monotonicMs: 0, wallMs: 101, isInTime: false },
])("a call is as old as its faster clock says: %j", ({ isInTime, ...later }) => {
  let time = { monotonicMs: 0, wallMs: 0 };
  const start = new CallStart({ now: () => time.monotonicMs, wallTime: () => time.wallMs }, 0);
  time = later;
  expect(start.correctBy(tooLateForKey({ elapsedMs: 1000, completeSinceMs: 900 }))).toBe(isInTime);
});
