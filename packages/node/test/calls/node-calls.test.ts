// The connection between the call layer and a Raft node, with the test in the role of that node.
import { QuorateError } from "@quorate/contracts";
import { VirtualClock } from "@quorate/memory";
import { NodeMonitor } from "@quorate/raft";
import { dispatchCall, stopped } from "@quorate/raft/internal";
import { bytesOf, Decoder } from "@quorate/state/internal";
import { decodeResult, encodeRequest, type Request } from "@quorate/state/protocol";
import { expect, test, vi } from "vitest";
import type { Log } from "../../src/calls/log.ts";
import { NodeCalls } from "../../src/calls/node-calls.ts";
import { callTypes } from "../../src/peer-calls.ts";
import { FIRST_CLIENT_ATTEMPT_MS } from "../../src/retry.ts";
import { endOf, task } from "../support/scripted-caller.ts";
import { bank } from "../support/scripted-log.ts";
import { newState } from "../support/state-cluster.ts";

type Raft = ConstructorParameters<typeof NodeCalls>[0]["raft"];

const MIB = 1024 * 1024;
const never = new Promise<never>(() => {});
const opening = { type: "openSession" } as const;

/** Returns the calls of the member `a`. Neither its log nor its peers ever respond. */
function started({ maxUncommittedBytes = MIB, ending = new AbortController() } = {}) {
  const clock = new VirtualClock();
  const { layer } = newState({ bank }, clock);
  const status: { id: string; term: number; leaderId?: string } = { id: "a", term: 2 };
  const raft = {
    propose: vi.fn<Raft["propose"]>(() => never),
    query: vi.fn<Raft["query"]>(() => never),
    activeMs: () => 123,
    expectPause: vi.fn<Raft["expectPause"]>(),
    fail: vi.fn<Raft["fail"]>(),
    limits: { maxCommandBytes: MIB, maxUncommittedBytes },
    commandLimitCause: undefined,
    currentStatus: () => status,
    peerCalls: { call: vi.fn<Raft["peerCalls"]["call"]>(() => never) },
  };
  const connect = vi.spyOn(layer, "connect");
  const { measurements } = new NodeMonitor({ clock });
  const calls = new NodeCalls({
    id: "a",
    cluster: "shop",
    layer,
    // The limits and the status have only the fields that calls use.
    raft: raft as unknown as Raft,
    clock,
    monitor: { measurements },
    ending: ending.signal,
  });
  const log = connect.mock.lastCall?.[0] as Log;
  const { errors } = measurements.operations.write;
  return { clock, layer, status, raft, calls, log, errors, ending };
}

/** Returns the message in which `b` forwards a request in term 2. */
function forwarded(request: Request): Uint8Array {
  const encoded = encodeRequest(request);
  return bytesOf((writer) => {
    writer.values(callTypes.forwarded, 2, "b");
    writer.block(encoded);
  });
}

function throwFailureIn(response: Uint8Array | undefined): void {
  if (response === undefined) return;
  const reader = new Decoder(response);
  reader.byte(); // the kind of the reply
  decodeResult(reader.block());
}

test("the layer reaches the node through its log, whose proposals have no timeout", () => {
  const { log, raft } = started();
  void log.propose(task.body);
  log.expectPause(50);
  log.fail(new Error("oops"));
  expect(raft.propose.mock.calls).toEqual([[task.body, { timeoutMs: Infinity }]]);
  expect(raft.expectPause.mock.calls).toEqual([[50]]);
  expect(raft.fail.mock.calls).toMatchObject([
    [{ code: "QUORATE_INVARIANT_VIOLATED", message: "oops" }],
  ]);
  expect(log.activeMs()).toBe(123);
});

test("a layer takes no request before it has a log, but remembers its role", () => {
  const { log, clock } = started();
  const { layer } = newState({ bank }, clock);
  const callbacks = { onResult() {}, onFailure() {} };
  layer.setRole(2);
  expect(() => layer.submit({ request: task, isCancelled: false, ...callbacks })).toThrow(
    "not connected to a log",
  );
  expect(layer.leadingTerm).toBeUndefined();
  layer.connect(log);
  expect(layer.leadingTerm).toBe(2);
});

test.each([
  { leaderId: "b", error: { code: "QUORATE_NOT_LEADER", details: { leaderId: "b", term: 2 } } },
  { leaderId: "a", error: { code: "QUORATE_NO_LEADER", details: { term: 2 } } },
])("a node that cannot run a request names only another leader: $leaderId", async (row) => {
  const { calls, status } = started();
  status.leaderId = row.leaderId;
  await expect(calls.clients.submit(task, undefined)).rejects.toMatchObject(row.error);
});

test.each([undefined, "a"])("nothing is forwarded while the leader is %s", async (leaderId) => {
  const { clock, calls, status, raft } = started();
  Object.assign(status, { leaderId });
  const end = endOf(calls.keepSession({ timeoutMs: 5 }));
  await clock.run(5);
  expect(end.error).toMatchObject({
    code: "QUORATE_NO_LEADER",
    message: expect.stringMatching(/"a".* term 2/),
  });
  expect(raft.peerCalls.call).not.toHaveBeenCalled();
});

test("a new leader gets the waiting calls without a pause", async () => {
  const { clock, calls, status, raft } = started();
  endOf(calls.call(task, {}));
  await clock.run(0);
  status.leaderId = "b";
  calls.onNewLeader();
  await clock.run(0);
  expect(raft.peerCalls.call.mock.calls.map(([to]) => to)).toEqual(["b"]);
});

test("a node that leads runs its calls itself", async () => {
  const { clock, calls, layer } = started();
  const submit = vi.spyOn(layer, "submit");
  layer.setRole(2);
  endOf(calls.call(task, {}));
  await clock.run(0);
  expect(submit.mock.calls).toMatchObject([[{ request: opening }]]);
});

test.each([
  { isBundle: false, counted: [["QUORATE_TOO_LARGE", 1]] },
  { isBundle: true, counted: [] },
])("a call that is too large fails at once, and counts unless it is a bundle", async (row) => {
  const { calls, errors } = started();
  const call = { ...task, body: new Uint8Array(MIB + 1), isBundle: row.isBundle };
  await expect(calls.call(call, {})).rejects.toMatchObject({
    details: { sizeBytes: MIB + 1, limitBytes: MIB },
  });
  expect([...errors]).toEqual(row.counted);
});

test.each([
  { maxUncommittedBytes: MIB, waitingMib: 8 },
  { maxUncommittedBytes: 3 * MIB, waitingMib: 12 },
])("own calls may take four times maxUncommittedBytes, and at least 8 MiB: %o", async (row) => {
  const { clock, calls } = started(row);
  const call = { ...task, body: new Uint8Array(MIB) };
  const ends = Array.from({ length: 13 }, () => endOf(calls.call(call, {})));
  await clock.run(0);
  expect(ends.findIndex(({ error }) => error !== undefined)).toBe(row.waitingMib);
});

test.each([
  {
    request: task,
    options: { signal: AbortSignal.abort("enough") },
    error: { code: "QUORATE_ABORTED", outcome: "none", cause: "enough" },
  },
  {
    request: { ...task, engine: 1 },
    options: {},
    error: {
      code: "QUORATE_INPUT_INVALID",
      details: { reason: "malformedBytes" },
      message: expect.stringMatching(/tables.* engine 1$/),
    },
  },
])("the rejection $error.code of a client's request is counted", ({ request, options, error }) => {
  const { calls, errors } = started();
  expect(() => calls.clients.submit(request, options)).toThrow(expect.objectContaining(error));
  expect([...errors]).toEqual([[error.code, 1]]);
});

test("a former leader rejects a forwarded request, and names the leader", async () => {
  const { calls, layer, status } = started();
  layer.setRole(status.term);
  layer.setRole(undefined);
  status.leaderId = "b";
  const response = await calls.onForwarded(forwarded(opening));
  expect(() => throwFailureIn(response)).toThrow(/"a" is not the leader.* term 2 is "b"/);
});

test("a malformed message gets an empty response", async () => {
  const handlers = {
    [callTypes.forwarded]: (data: Uint8Array) => started().calls.onForwarded(data),
  };
  expect(await dispatchCall(Uint8Array.of(callTypes.forwarded), handlers)).toEqual(
    new Uint8Array(0),
  );
});

test("a failed node stops leading, and rejects its calls with the cause", async () => {
  const { clock, calls, layer, log, ending } = started();
  layer.setRole(2);
  const ends = [endOf(calls.call(task, {})), endOf(calls.clients.submit(opening, undefined))];
  const cause = new QuorateError({ code: "QUORATE_STORAGE_FAILED", message: "no disk" });
  ending.abort(cause);
  await clock.run(0);
  const error = stopped("a", "none", cause);
  expect(ends).toEqual([{ error }, { error }]);
  expect(() => calls.clients.submit(task, undefined)).toThrow(error);
  expect(layer.leadingTerm).toBeUndefined();
  expect(clock.dueTimesMs).toEqual([]);
  expect(log.notLeading(), "other nodes may try again").toEqual(stopped("a", "none"));
});

test("a node that has ended during its start takes no call", async () => {
  const ending = new AbortController();
  ending.abort();
  const { clock, calls } = started({ ending });
  const end = endOf(calls.call(task, {}));
  await clock.run(0);
  expect(end).toEqual({ error: stopped("a", "none") });
});

test("the traces of a bundle count towards its size", async () => {
  const { clock, calls } = started();
  const bundle = { ...task, body: new Uint8Array(MIB), isBundle: true, traceparents: ["trace"] };
  const end = endOf(calls.call(bundle, {}));
  await clock.run(0);
  expect(end.error).toMatchObject({ code: "QUORATE_TOO_LARGE" });
});

/** Returns a leader on which call 3 of session 1 waits. The member `b` has forwarded it. */
async function withForwardedCall() {
  const node = started();
  node.layer.setRole(node.status.term);
  const requestId = { session: 1, secret: "s", sequence: 3, acknowledgedBelow: 1 };
  const response = endOf(node.calls.onForwarded(forwarded({ ...task, requestId })));
  await node.clock.run(0);
  expect(response).toEqual({});
  return { ...node, response };
}

test("a forwarded call ends when a keep-alive cancels it", async () => {
  const { clock, calls, response } = await withForwardedCall();
  calls.onKeepAlive(bytesOf((writer) => writer.values(callTypes.keepAlive, 0, 1, 3)));
  await clock.run(0);
  expect(() => throwFailureIn(response.result)).toThrow("lost contact with the caller");
});

test("a forwarded call ends when its follower disconnects", async () => {
  const { clock, calls, response } = await withForwardedCall();
  calls.onPeerDisconnected("b");
  await clock.run(0);
  expect(() => throwFailureIn(response.result)).toThrow("lost contact with the caller");
});

test("a leader that closes while a forwarded call waits leaves no timer", async () => {
  const { clock, ending } = await withForwardedCall();
  ending.abort();
  await clock.run(0);
  expect(clock.dueTimesMs).toEqual([]);
});

test("a follower that closes while it waits for its leader leaves no timer", async () => {
  const { clock, calls, status, ending } = started();
  status.leaderId = "b";
  endOf(calls.call(task, {}));
  await clock.run(0);
  ending.abort();
  await clock.run(0);
  expect(clock.dueTimesMs).toEqual([]);
});

test("a new leader immediately gets the calls that a follower retries for clients", async () => {
  const { clock, calls, status, raft } = started();
  status.leaderId = "b";
  endOf(calls.clients.submit(task, { forward: "retry" }));
  await clock.run(0);
  status.leaderId = "c";
  calls.onNewLeader();
  await clock.run(0);
  expect(raft.peerCalls.call.mock.calls.map(([to]) => to)).toEqual(["b", "c"]);
});

test("closing rejects the calls that a follower retries for clients", async () => {
  const { clock, calls, ending } = started();
  const end = endOf(calls.clients.submit(task, { forward: "retry" }));
  ending.abort();
  await clock.run(0);
  expect(end).toEqual({ error: stopped("a", "none") });
});

const tooLarge = { code: "QUORATE_TOO_LARGE", message: expect.stringContaining("the call is") };

test.each([
  { traceparents: ["first"], error: undefined },
  { traceparents: ["first", "second"], error: expect.objectContaining(tooLarge) },
])("a call's traces only count towards its size if it has several: $traceparents", async (row) => {
  const { clock, calls } = started();
  const call = { ...task, body: new Uint8Array(MIB), traceparents: row.traceparents };
  const end = endOf(calls.call(call, {}));
  await clock.run(0);
  expect(end.error).toEqual(row.error);
});

test("a follower waits for its own log to reach a result that the leader omitted", async () => {
  const { clock, calls, status, raft } = started();
  status.leaderId = "b";
  const readFromLog = 2;
  const response = bytesOf((writer) => writer.values(readFromLog, 7, status.term, false, false));
  raft.peerCalls.call.mockResolvedValue(response);
  endOf(calls.clients.submit({ ...task, key: "k" }, { forward: "once" }));
  await clock.run(0);
  const options = { consistency: "stale", minIndex: 7, timeoutMs: FIRST_CLIENT_ATTEMPT_MS };
  expect(raft.query.mock.lastCall?.[1]).toEqual(options);
});
