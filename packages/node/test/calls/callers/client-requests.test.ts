// The requests of clients: each is tried once, and reports whether it may have taken effect.
import { VirtualClock } from "@quorate/memory";
import type { CallOptions } from "@quorate/raft";
import { Operation, stopped } from "@quorate/raft/internal";
import { traceWith } from "@quorate/state";
import { encodeBody, type Request } from "@quorate/state/protocol";
import { expect, onTestFinished, test, vi } from "vitest";
import { ClientRequests } from "../../../src/calls/callers/client-requests.ts";
import type { Submission } from "../../../src/calls/submission.ts";
import { committed, done, endOf, noLeader, task } from "../../support/scripted-caller.ts";

function started(leadingTerm?: number) {
  const clock = new VirtualClock();
  const operation = new Operation(clock);
  const submissions: Submission[] = [];
  const begun = new Set<Submission>();
  const layer = {
    leadingTerm,
    submit: (submission: Submission) => void submissions.push(submission),
    withdraw: (submission: Submission) => !begun.has(submission),
  };
  const node = { id: "a", cluster: "shop" };
  // Forwarding is tested in client-routes.test.ts and ../client-forwarding.slow.test.ts.
  const unused = () => expect.unreachable();
  const forwarding = {
    forwarder: { submit: unused, withdraw: unused },
    retrying: { submit: unused },
    checkSize: unused,
  };
  const requests = new ClientRequests({ node, layer, clock, operation, ...forwarding });
  function submit(options?: CallOptions, request: Request = task) {
    const end = endOf(requests.submit(request, options));
    const submission = submissions.pop();
    if (submission === undefined) throw new Error("nothing was submitted");
    return { end, submission, run: () => begun.add(submission) };
  }
  return { clock, operation, requests, submit };
}

test.each([
  {
    hasRun: false,
    error: {
      code: "QUORATE_BUSY",
      message: expect.stringMatching(/pending calls$/),
      outcome: "none",
    },
  },
  {
    hasRun: true,
    error: {
      code: "QUORATE_PROPOSAL_TIMEOUT",
      message: "the call was not committed within 100 ms; the outcome is unknown",
      outcome: "unknown",
    },
  },
])("at its deadline, a request is abandoned with $error.code", async ({ hasRun, error }) => {
  const { clock, submit } = started();
  const { end, submission, run } = submit({ timeoutMs: 100 });
  if (hasRun) run();
  await clock.run(99);
  expect(submission.isCancelled).toBe(false);
  await clock.run(1);
  expect(submission.isCancelled).toBe(true);
  expect(end).toMatchObject({ error });
  expect(clock.dueTimesMs).toEqual([]);
});

test("an aborted request has an unknown outcome", async () => {
  const { clock, submit } = started();
  const controller = new AbortController();
  const { end } = submit({ signal: controller.signal });
  controller.abort();
  await clock.run(0);
  expect(end.error).toMatchObject({ code: "QUORATE_ABORTED", outcome: "unknown" });
});

test("closing rejects only the requests in flight, and leaves no timer", async () => {
  const { clock, requests, submit } = started();
  const [succeeded, failed, running, queued] = [submit(), submit(), submit(), submit()];
  succeeded.submission.onResult(committed(done));
  failed.submission.onFailure(noLeader);
  running.run();
  const errorOf = vi.fn<Parameters<ClientRequests["close"]>[0]>((outcome) => stopped("a", outcome));
  requests.close(errorOf);
  await clock.run(0);
  expect([succeeded.end, failed.end, running.end, queued.end]).toEqual([
    { result: { index: 7, term: 2, result: { ...done, index: 7, term: 2, replayed: false } } },
    { error: noLeader },
    { error: stopped("a", "unknown") },
    { error: stopped("a", "none") },
  ]);
  expect(errorOf).toHaveBeenCalledTimes(2);
  expect(clock.dueTimesMs).toEqual([]);
});

test.each([
  { name: "a call", request: task, writes: 1 },
  { name: "a bundle of three", request: { ...task, isBundle: true }, writes: 3 },
  { name: "a request for a session", request: { type: "openSession" } as const, writes: 1 },
])("$name counts as $writes in the metrics", ({ request, writes }) => {
  const { operation, submit } = started();
  submit(undefined, request).submission.onFailure(noLeader);
  expect([...operation.errors]).toEqual([["QUORATE_NO_LEADER", writes]]);
});

test("a client that leaves cancels its call, but not the end of its session", async () => {
  const { clock, submit } = started();
  const options = { timeoutMs: 100, hasLeft: () => true };
  const closing = submit(options, { type: "closeSession", session: 1, secret: "s" });
  expect(closing.submission.isCancelled).toBe(false);
  const { end, submission } = submit(options);
  expect(submission.isCancelled).toBe(true);
  submission.onDropped?.();
  await clock.run(0);
  expect(end).toMatchObject({ error: { outcome: "none" } });
});

/** Registers a stand-in for the API of OpenTelemetry. Returns the names of the spans that end. */
function recordSpans(): readonly string[] {
  const ended: string[] = [];
  const startSpan = (name: string) => ({
    spanContext: () => ({ traceFlags: 0 }),
    setAttributes() {},
    setStatus() {},
    end: () => ended.push(name),
  });
  traceWith({
    trace: { getTracer: () => ({ startSpan }), setSpan() {} },
    context: { active() {}, with() {} },
    propagation: { extract() {} },
    SpanKind: {},
  });
  onTestFinished(() => traceWith(undefined));
  return ended;
}

const tracedCall = { ...task, body: encodeBody({ path: "bank.add" }), traceparents: ["trace"] };

test("a leader ends the span of a traced call with its result", async () => {
  const spans = recordSpans();
  const { clock, submit } = started(2);
  submit(undefined, tracedCall).submission.onResult(committed(done));
  await clock.run(0);
  expect(spans).toEqual(["bank.add"]);
});

test("a follower records no span for the call that it turns away", async () => {
  const spans = recordSpans();
  const { clock, submit } = started();
  submit(undefined, tracedCall).submission.onFailure(noLeader);
  await clock.run(0);
  expect(spans).toEqual([]);
});
