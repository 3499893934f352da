// The reports of a call to its owner, when attempts get no response.
import { QuorateError } from "@quorate/contracts";
import { expect, test, vi } from "vitest";
import type { ForwardedSubmission } from "../../../src/calls/callers/forwarding.ts";
import { OutgoingCall } from "../../../src/calls/callers/outgoing-call.ts";
import { callOf } from "../../support/leader-parts.ts";

const timeout = new QuorateError({ code: "QUORATE_PROPOSAL_TIMEOUT", message: "no response" });
const unsent = new QuorateError({ code: "QUORATE_NO_LEADER", message: "unsent", outcome: "none" });

/** Returns a call with `count` attempts, none of which can be withdrawn. */
function submitted(count: number) {
  const owner = {
    send() {},
    onResult() {},
    onDeadline() {},
    onEnd() {},
    onFailure: vi.fn<() => void>(),
    onGivenUp: vi.fn<() => void>(),
  };
  const request = callOf(1);
  const call = new OutgoingCall(request, owner, { startMs: 0, timeoutMs: 1000, signal: undefined });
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
