// The guard without a leader: which calls it postpones, and when it lets them run.
import { QuorateError } from "@quorate/contracts";
import { VirtualClock } from "@quorate/memory";
import { expect, test, vi } from "vitest";
import type { CachedResult } from "../../../src/calls/format/cache-changes.ts";
import { PoisonGuard } from "../../../src/calls/poison-guard/poison-guard.ts";
import { cachedResult } from "../../support/batch-parts.ts";
import { callOf, RecordedEngine, RecordedSubmission } from "../../support/leader-parts.ts";

const requestId = { session: 1, secret: "s", sequence: 1, acknowledgedBelow: 1 };

/** Returns a guard of term 1, and a retry that has a request id but no key. */
function guarded() {
  const guard = new PoisonGuard({ clock: new VirtualClock(), timeLimit: (work) => work() }, 1);
  const request = callOf(1, { requestId, isRetry: true });
  const submission = new RecordedSubmission(request);
  const engine = new RecordedEngine();
  const call = { submission, request, engine, requestHash: 7 };
  const run = (started?: CachedResult) => guard.run(call, started, () => engine.result);
  return { guard, submission, engine, run };
}

test("a retry with a request id can continue once its start is committed", () => {
  const { guard, run } = guarded();
  expect(run()).toBe("postponed");
  guard.startNext(1, () => true);
  expect(guard.canContinue).toBe(false);
  guard.onConfirmed(1);
  expect(guard.canContinue).toBe(true);
});

test("a retry that ended within the time limit may run again, as after an undo", () => {
  const { engine, run } = guarded();
  const started = cachedResult(0, { completion: undefined, index: 1, term: 1 });
  expect(run(started)).toBe(engine.result);
  expect(run(started)).toBe(engine.result);
});

test.each([true, false])("a bundle runs unless it is a retry: isRetry %s", (isRetry) => {
  const { guard } = guarded();
  expect(guard.allowsBundle(callOf(0, { isBundle: true, isRetry }))).toBe(!isRetry);
});

test("a failure after an interruption reaches the caller", () => {
  const { guard, submission } = guarded();
  const onFailure = vi.spyOn(submission, "onFailure");
  const error = new QuorateError({ code: "QUORATE_BUSY", message: "the log is full" });
  guard.afterInterruption(submission).onFailure(error);
  expect(onFailure).toHaveBeenCalledWith(error);
});
