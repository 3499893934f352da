// The messages in which a follower forwards requests, and the responses of its leader.
import { QuorateError } from "@quorate/contracts";
import { VirtualClock } from "@quorate/memory";
import { outcomeUnknown } from "@quorate/raft/internal";
import { bytesOf } from "@quorate/state/internal";
import { encodeResult, type Request } from "@quorate/state/protocol";
import { expect, test, vi } from "vitest";
import {
  handleForwarded,
  type ForwardedSubmission,
  Forwarder,
  type MessageLimits,
  messageLimits,
} from "../../../src/calls/callers/forwarding.ts";
import { decodeKeepAlive, KEEP_ALIVE_MS } from "../../../src/calls/callers/keep-alives.ts";
import { RemoteCallers } from "../../../src/calls/callers/remote-callers.ts";
import type { EncodedResult, Submission } from "../../../src/calls/submission.ts";
import { callTypes } from "../../../src/peer-calls.ts";
import { RecordedSubmission } from "../../support/leader-parts.ts";
import { committed, done, noLeader, silence, task } from "../../support/scripted-caller.ts";

/** A follower and its leader `b`, whose submissions wait until the test ends them. */
class Link {
  readonly clock = new VirtualClock();
  readonly messages: { to: string; timeoutMs: number | undefined; submissions: Submission[] }[] =
    [];
  readonly findLeader = vi.fn<() => { id: string; term: number } | QuorateError>(() => ({
    id: "b",
    term: 2,
  }));
  readonly callers = new RemoteCallers(this.clock);
  readonly keepAlives: unknown[] = [];
  leadingTerm = 2;
  /** What the follower finds in its own log if a response omits a completion. */
  loggedCompletion: Uint8Array | undefined;
  /** Replaces the response of the leader. */
  respond: (() => Promise<Uint8Array>) | undefined;
  readonly forwarder: Forwarder;

  constructor(limits: MessageLimits = { payloadBytes: 1000, requests: 10 }) {
    const call = (to: string, data: Uint8Array, { timeoutMs }: { timeoutMs?: number }) => {
      if (data[0] === callTypes.keepAlive) {
        this.keepAlives.push({ to, ...decodeKeepAlive(data) });
        return Promise.resolve(new Uint8Array(0));
      }
      const submissions: Submission[] = [];
      this.messages.push({ to, timeoutMs, submissions });
      const submit = (submission: Submission) => void submissions.push(submission);
      const layer = { leadingTerm: this.leadingTerm, submit };
      const leader = {
        node: { id: "b", cluster: "shop" },
        layer,
        callers: this.callers,
        limits,
        notLeading: () => noLeader,
      };
      return this.respond?.() ?? handleForwarded(data, leader);
    };
    const { clock, findLeader } = this;
    this.forwarder = new Forwarder({
      id: "a",
      peers: { call },
      clock,
      limits,
      findLeader,
      maxQueuedBytes: 8 * 1024,
      readCompletion: () => Promise.resolve(this.loggedCompletion),
    });
  }

  /** Submits a request on the follower, and returns the list of everything that happens to it. */
  submit(request: Request = task, fields: Partial<ForwardedSubmission> = {}): unknown[] {
    const events: unknown[] = [];
    this.forwarder.submit({
      request,
      isFromNode: true,
      isCancelled: false,
      timeoutMs: 500,
      onResult: (result) => void events.push({ ...result, completion: [...result.completion] }),
      onFailure: (failure) => void events.push({ failure }),
      onNoResponse: (noResponse) => void events.push({ noResponse }),
      ...fields,
    });
    return events;
  }

  /** Forwards one call for each reply, and lets the leader reply from last to first. */
  async exchange(replies: readonly (EncodedResult | QuorateError)[]): Promise<unknown[]> {
    const events = replies.map(() => this.submit());
    await this.clock.run(0);
    for (const reply of replies.toReversed()) {
      const submission = this.messages[0]?.submissions.pop();
      if (reply instanceof QuorateError) submission?.onFailure(reply);
      else submission?.onResult(reply);
      await this.clock.run(0);
    }
    return events.map((each) => each.at(-1));
  }
}

function callOf(sizeBytes: number): Request {
  return { ...task, body: new Uint8Array(sizeBytes) };
}

test.each([
  { maxCommandBytes: 100, limits: { payloadBytes: 50, requests: 1 } },
  { maxCommandBytes: 4096, limits: { payloadBytes: 2048, requests: 4 } },
  { maxCommandBytes: 1_048_576, limits: { payloadBytes: 32_768, requests: 128 } },
])("commands of $maxCommandBytes bytes allow $limits", ({ maxCommandBytes, limits }) => {
  expect(messageLimits(maxCommandBytes)).toEqual(limits);
});

test("a turn's requests share a message, which waits as long as the most patient", async () => {
  const link = new Link();
  const events = link.submit({ ...task, key: "first" });
  link.submit(task, { isCancelled: true, timeoutMs: 4000 });
  link.submit({ type: "openSession" }, { timeoutMs: 2000 });
  await link.clock.run(0);
  const ofMember = { isFromNode: true, isCancelled: false };
  expect(link.messages).toMatchObject([
    {
      to: "b",
      timeoutMs: 2000,
      submissions: [
        { ...ofMember, request: { key: "first" } },
        { ...ofMember, request: { type: "openSession" } },
      ],
    },
  ]);
  expect(events).toEqual([]);
  expect(link.findLeader).toHaveBeenCalledTimes(1);
});

const alone = { ...task, isForwardedSeparately: true };
const opening = { type: "openSession" } as const;

test.each([
  { name: "bodies that just fit", requests: [callOf(6), opening, callOf(4)], counts: [3] },
  { name: "one byte more", requests: [6, 5, 5, 1].map(callOf), counts: [1, 2, 1] },
  { name: "bodies that are too large", requests: [11, 11].map(callOf), counts: [1, 1] },
  { name: "a full body and a session", requests: [callOf(10), opening, task], counts: [2, 1] },
  { name: "too many requests", requests: [task, task, task, task], counts: [3, 1] },
  { name: "two engines", requests: [task, { ...task, engine: 1 }, task], counts: [2, 1] },
  { name: "calls that travel alone", requests: [alone, task, alone, task], counts: [1, 2, 1] },
])("the messages for $name have $counts requests", async ({ requests, counts }) => {
  const link = new Link({ payloadBytes: 10, requests: 3 });
  for (const request of requests) link.submit(request);
  await link.clock.run(0);
  expect(link.messages.map(({ submissions }) => submissions.length)).toEqual(counts);
});

test("without a leader, requests fail before they may have an effect", async () => {
  const link = new Link();
  link.findLeader.mockReturnValue(noLeader);
  const events = [link.submit(), link.submit()];
  await link.clock.run(0);
  expect(events).toEqual([[{ failure: noLeader }], [{ failure: noLeader }]]);
  expect(link.messages).toEqual([]);
});

test("a leader rejects the requests that were meant for another term", async () => {
  const link = new Link();
  link.leadingTerm = 3;
  const events = link.submit();
  await link.clock.run(0);
  expect(events).toEqual([{ failure: noLeader }]);
  expect(link.messages).toMatchObject([{ submissions: [] }]);
});

test("a message without requests has an empty response", async () => {
  const layer = { leadingTerm: 2, submit: () => {} };
  const { callers } = new Link();
  const leader = {
    node: { id: "b", cluster: "shop" },
    layer,
    callers,
    limits: messageLimits(4096),
    notLeading: () => noLeader,
  };
  const message = bytesOf((writer) => writer.values(callTypes.forwarded, 2, "a"));
  expect(await handleForwarded(message, leader)).toHaveLength(0);
});

test("each request gets its own reply, in whichever order the leader ends them", async () => {
  const first = { ...committed(done), isByKey: false };
  const retried = { ...first, index: 5, term: 1, replayed: true, isByKey: true };
  const completion = [...first.completion];
  expect(await new Link().exchange([first, silence, retried])).toEqual([
    { ...first, completion },
    { failure: silence },
    { ...retried, completion },
  ]);
});

const sent = { term: 2 };
const omitted = {
  failure: {
    code: "QUORATE_PROPOSAL_TIMEOUT",
    message: expect.stringContaining("hasn't received the result"),
  },
};

test.each([
  { payloadBytes: 300, index: 7, sizes: [300], replies: [sent] },
  { payloadBytes: 300, index: 7, sizes: [301, 1], replies: [omitted, sent] },
  { payloadBytes: 300, index: 7, sizes: [100, 257], replies: [sent, omitted] },
  { payloadBytes: 300, index: 7, sizes: [100, 256], replies: [sent, sent] },
  { payloadBytes: 300, index: 0, sizes: [301], replies: [sent] },
])("a response omits only long completions that are logged and do not fit: %j", async (row) => {
  const { payloadBytes, index, sizes, replies } = row;
  const link = new Link({ payloadBytes, requests: 10 });
  const results = sizes.map((size) => ({
    ...committed(done),
    index,
    completion: new Uint8Array(size),
  }));
  expect(await link.exchange(results)).toMatchObject(replies);
});

const unreadable = {
  code: "QUORATE_PROPOSAL_TIMEOUT",
  message: expect.stringMatching(/no valid response .*"b".* unknown/),
};

test.each([
  { name: "a timeout", respond: () => Promise.reject(silence), error: { message: "silence" } },
  { name: "another error", respond: () => Promise.reject(new Error("oops")), error: unreadable },
  { name: "an empty response", respond: async () => new Uint8Array(0), error: unreadable },
])("$name leaves all requests of a message without a response", async ({ respond, error }) => {
  const link = new Link();
  link.respond = respond;
  const events = [link.submit(), link.submit()];
  await link.clock.run(0);
  const expected = [{ noResponse: error }];
  expect(events).toMatchObject([expected, expected]);
});

test.each([
  {
    name: "a result",
    bytes: encodeResult({ ...done, index: 1, term: 1, replayed: false }),
    failure: { message: expect.stringMatching(/no valid response .*the leader.* unknown/) },
  },
  {
    name: "no facts",
    bytes: bytesOf((writer) => writer.values(4, undefined)),
    failure: {
      code: "QUORATE_INPUT_INVALID",
      details: { reason: "malformedBytes" },
      outcome: "unknown",
    },
  },
])("a reply that has $name in place of its error fails the request", async ({ bytes, failure }) => {
  const link = new Link();
  link.respond = async () =>
    bytesOf((writer) => {
      writer.byte(1);
      writer.block(bytes);
    });
  const events = link.submit();
  await link.clock.run(0);
  expect(events).toMatchObject([{ failure }]);
});

const requestId = { session: 1, secret: "s", sequence: 1, acknowledgedBelow: 1 };

test("keep-alives list the sessions that wait, and end with the response", async () => {
  const link = new Link();
  link.submit({ ...task, requestId });
  link.submit();
  const request = { ...task, requestId: { ...requestId, session: 2 } };
  const fields = { isFromNode: true, timeoutMs: 500, onNoResponse() {} };
  const givenUp = Object.assign(new RecordedSubmission(request), fields);
  link.forwarder.submit(givenUp);
  await link.clock.run(0);
  givenUp.isCancelled = true;
  await link.clock.run(KEEP_ALIVE_MS);
  expect(link.keepAlives).toEqual([{ to: "b", sessions: new Set([1]), cancelled: [] }]);
  for (const submission of link.messages[0]?.submissions ?? []) submission.onFailure(noLeader);
  await link.clock.run(3 * KEEP_ALIVE_MS);
  expect(link.clock.dueTimesMs).toEqual([]);
});

test.each([
  ["with a leader", 1, () => {}],
  ["without a leader", 0, (link: Link) => void link.findLeader.mockReturnValue(noLeader)],
  ["that is closed", 0, (link: Link) => link.forwarder.close()],
])("a follower %s sends %i messages for a cancellation", async (_, count, prepare) => {
  const link = new Link();
  prepare(link);
  link.forwarder.cancel(requestId);
  await link.clock.run(0);
  expect(link.keepAlives).toHaveLength(count);
});

test("the leader cancels the requests of a follower that disconnects", async () => {
  const link = new Link();
  link.submit();
  await link.clock.run(0);
  link.callers.onDisconnected("a");
  expect(link.messages[0]?.submissions).toMatchObject([{ isCancelled: true }]);
});

test("trace contexts count towards the size of a message", async () => {
  const link = new Link({ payloadBytes: 100, requests: 10 });
  const traced = { ...task, traceparents: [`00-${"1".repeat(32)}-${"2".repeat(16)}-01`] };
  link.submit(traced);
  link.submit(traced);
  await link.clock.run(0);
  expect(link.messages).toHaveLength(2);
});

test.each([true, false])("a withdrawn request isn't sent (isFromNode: %s)", async (isFromNode) => {
  const link = new Link();
  const fields = { isFromNode, timeoutMs: 500, onNoResponse() {} };
  const submission = Object.assign(new RecordedSubmission(task), fields);
  link.forwarder.submit(submission);
  expect(link.forwarder.withdraw(submission)).toBe(true);
  await link.clock.run(0);
  expect(link.messages).toEqual([]);
});

test("a busy leader has responded, so its requests don't count as lost", async () => {
  const link = new Link();
  const failure = outcomeUnknown("busy", { isPeerBusy: true });
  link.respond = () => Promise.reject(failure);
  const events = link.submit();
  await link.clock.run(0);
  expect(events).toEqual([{ failure }]);
});

test("a result only counts as found by key if the leader says so", async () => {
  expect(await new Link().exchange([committed(done)])).toMatchObject([{ isByKey: false }]);
});

test("a response doesn't trigger another flush if nothing is queued", async () => {
  const link = new Link();
  await link.exchange([committed(done)]);
  expect(link.findLeader).toHaveBeenCalledTimes(1);
});
