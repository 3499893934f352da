// What a caller learns when attempts are repeated.
import { QuorateError, systemClock } from "@quorate/contracts";
import { expect, test } from "vitest";
import { LeaderChanges } from "../src/leader-changes.ts";
import { repeat } from "../src/waiting.ts";
import { rejectionOf } from "./support/cluster.ts";

const options = { clock: systemClock, isOpen: () => true, leaderChanges: new LeaderChanges() };

function failure(outcome: "none" | "unknown", retryable: boolean): QuorateError {
  return new QuorateError({
    code: "QUORATE_TEST",
    message: "no",
    hint: "none",
    outcome,
    retryable,
  });
}

function attempts(...errors: readonly QuorateError[]): () => Promise<string> {
  const left = [...errors];
  return () => {
    const error = left.shift();
    return error === undefined ? Promise.resolve("done") : Promise.reject(error);
  };
}

test("an attempt is repeated while its errors are retryable", async () => {
  expect(await repeat(options, attempts(failure("none", true), failure("unknown", true)))).toBe(
    "done",
  );
  expect(await rejectionOf(repeat(options, attempts(failure("none", false))))).toMatchObject({
    outcome: "none",
  });
});

test("the outcome is unknown if any attempt may have taken effect", async () => {
  const error = await rejectionOf(
    repeat(options, attempts(failure("unknown", true), failure("none", false))),
  );
  expect(error).toMatchObject({ outcome: "unknown" });
});

test("an attempt after a stall beyond the deadline has no negative timeout", async () => {
  const readings = [0];
  const clock = { ...systemClock, now: () => readings.pop() ?? 60_000 };
  expect(await repeat({ ...options, clock }, async ({ timeoutMs }) => timeoutMs)).toBe(0);
});
