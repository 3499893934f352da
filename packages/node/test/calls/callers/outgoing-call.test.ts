// What a call reports to its owner when attempts get no response, and when it times out.
import { QuorateError } from "@quorate/contracts";
import { expect, test, vi } from "vitest";
import type { ForwardedSubmission } from "../../../src/calls/callers/forwarding.ts";
import { OutgoingCall } from "../../../src/calls/callers/outgoing-call.ts";
import { callOf } from "../../support/leader-parts.ts";
import { ScriptedCaller } from "../../support/scripted-caller.ts";

const timeout = new QuorateError({ code: "QUORATE_PROPOSAL_TIMEOUT", message: "no response" });
const unsent = new QuorateError({ code: "QUORATE_NO_LEADER", message: "unsent", outcome: "none" });

/** Returns a call with `count` attempts, none of which can be withdrawn. */
function submitted(count: number) {
  const owner = {
    send: vi.fn<() => void>(),
    onResult() {},
    onDeadline() {},
    onEnd() {},
    onFailure: vi.fn<() => void>(),
    onGivenUp: vi.fn<() => void>(),
  };
  const request = callOf(1);
  const call = new OutgoingCall(request, owner, {
    startMs: 100,
    timeoutMs: 1000,
    signal: undefined,
  });
  const attempts: ForwardedSubmission[] = [];
  const submit = (attempt: ForwardedSubmission): void => void attempts.push(attempt);
  for (let made = 0; made < count; made += 1) {
    call.submitTo({ submit, withdraw: () => false }, request);
  }
  return { call, owner, attempts };
}

test("a call that may still wait on a leader is given up at its end", async () => {
  const { call, owner } = submitted(1);
  call.reject(timeout);
  await expect(call.promise).rejects.toMatchObject({ outcome: "unknown" });
  expect(owner.onGivenUp).toHaveBeenCalledOnce();
});

test("a call whose attempt has reached no node has no effect, and nothing to give up", async () => {
  const { call, owner, attempts } = submitted(1);
  attempts[0]?.onNoResponse(unsent);
  call.reject(timeout);
  const message = expect.stringContaining("no leader responded in time");
  await expect(call.promise).rejects.toMatchObject({ outcome: "none", message });
  expect(owner.onGivenUp).not.toHaveBeenCalled();
});

test("only the loss of the latest attempt is reported", () => {
  const { owner, attempts } = submitted(2);
  attempts[0]?.onNoResponse(timeout);
  expect(owner.onFailure).not.toHaveBeenCalled();
  attempts[1]?.onNoResponse(timeout);
  expect(owner.onFailure).toHaveBeenCalledOnce();
});

test("only dropping the latest attempt counts as a failure with no effect", () => {
  const { call, owner, attempts } = submitted(2);
  for (const attempt of attempts) attempt.onDropped?.();
  expect(owner.onFailure).toHaveBeenCalledOnce();
  expect(call.withdraw()).toBe("unknown");
});

test.each([
  { name: "waits for an attempt in flight", hasFailed: false, sends: 0 },
  { name: "is resent if its latest attempt has failed", hasFailed: true, sends: 1 },
])("a call whose timeout is extended $name", ({ hasFailed, sends }) => {
  const { call, owner, attempts } = submitted(2);
  if (hasFailed) attempts[1]?.onFailure(unsent);
  call.extendTimeout = (timeoutMs) => 1100 + timeoutMs;
  call.wake(1100);
  expect(call).toMatchObject({ deadlineMs: 2100, wakeAtMs: 2100 });
  expect(owner.send).toHaveBeenCalledTimes(sends);
});

test("a call that times out while it's still queued explains that it had no effect", async () => {
  const caller = new ScriptedCaller();
  const end = await caller.firstCall({ timeoutMs: 100 });
  await caller.clock.run(100);
  expect(end.error).toMatchObject({
    code: "QUORATE_BUSY",
    outcome: "none",
    details: { reason: "stillQueued" },
    message: expect.stringMatching(/100 ms while queued behind other work/),
    hint: expect.stringMatching(/long-running transaction.* slow disk/),
  });
});
