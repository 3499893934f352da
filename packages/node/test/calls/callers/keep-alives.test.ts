// A follower's keep-alives, and the calls that its leader drops without them.
import { VirtualClock } from "@quorate/memory";
import { expect, test, vi } from "vitest";
import { decodeKeepAlive, KeepAlives } from "../../../src/calls/callers/keep-alives.ts";
import { RemoteCallers, RemoteRequest } from "../../../src/calls/callers/remote-callers.ts";
import { silence, task } from "../../support/scripted-caller.ts";

/** The follower `a`, whose session 1 waits, and its leader. */
function linked() {
  const clock = new VirtualClock();
  const leader = new RemoteCallers(clock);
  const sessions = new Set([1]);
  const send = vi.fn<(message: Uint8Array) => Promise<void>>(async (message) =>
    leader.onKeepAlive(decodeKeepAlive(message)),
  );
  // One cancelled call fills a message.
  const follower = new KeepAlives({
    clock,
    payloadBytes: 1,
    waitingSessions: () => sessions,
    send,
  });
  const replies: unknown[] = [];
  const forward = ({ session = 1, sequence = 1, from = "a" }) => {
    const requestId = { session, sequence, secret: "s", acknowledgedBelow: 1 };
    const call = new RemoteRequest({ ...task, requestId }, (reply) => void replies.push(reply));
    leader.add([call], from);
    follower.start();
    return call;
  };
  return { clock, leader, follower, sessions, send, replies, forward };
}

const waits = { isCancelled: false };
const dropped = { isCancelled: true };

test("keep-alives keep the calls of their own process, and not those of its predecessor", async () => {
  const { clock, forward, replies } = linked();
  const calls = [forward({}), forward({ session: 2 })];
  await clock.run(999);
  expect(calls).toMatchObject([waits, waits]);
  await clock.run(1);
  expect(calls).toMatchObject([waits, dropped]);
  await clock.run(5000);
  expect(replies).toMatchObject([{ outcome: "unknown", retryable: true }]);
});

test("a block of the leader's own thread is no silence of a follower", async () => {
  const { clock, forward } = linked();
  const call = forward({});
  clock.skip(60_000);
  await clock.run(1000);
  expect(call).toMatchObject(waits);
});

test("later keep-alives carry the cancelled calls that were lost or did not fit", async () => {
  const { clock, follower, forward, send } = linked();
  const calls = [1, 2, 3].map((sequence) => forward({ sequence }));
  send.mockRejectedValueOnce(silence);
  follower.cancel({ session: 1, sequence: 1 });
  follower.cancel({ session: 1, sequence: 3 });
  await clock.run(200);
  expect(calls).toMatchObject([dropped, waits, waits]);
  await clock.run(200);
  expect(calls).toMatchObject([dropped, waits, dropped]);
});

test("a disconnect drops only the calls of that peer", () => {
  const { leader, forward } = linked();
  const calls = [forward({}), forward({ session: 2, from: "c" })];
  leader.onDisconnected("c");
  expect(calls).toMatchObject([waits, dropped]);
});

test("a follower without waiting calls sends nothing", async () => {
  const { clock, forward, sessions, send } = linked();
  forward({});
  sessions.clear();
  await clock.run(1000);
  expect(send).not.toHaveBeenCalled();
});

test("a follower reports each cancellation at once, until it is closed", async () => {
  const { clock, follower, send } = linked();
  for (const sequence of [1, 2, 3]) {
    follower.cancel({ session: 1, sequence });
    if (sequence === 3) follower.close();
    await clock.run(1);
  }
  const reported = send.mock.calls.map(([message]) => decodeKeepAlive(message).cancelled);
  expect(reported).toEqual([[{ session: 1, sequence: 1 }], [{ session: 1, sequence: 2 }]]);
});

test("a follower keeps at most 10,000 cancellations", async () => {
  const { clock, sessions, send } = linked();
  const waitingSessions = () => sessions;
  const follower = new KeepAlives({ clock, payloadBytes: 1e6, waitingSessions, send });
  for (let sequence = 1; sequence <= 10_001; sequence++) follower.cancel({ session: 1, sequence });
  await clock.run(1);
  const counts = send.mock.calls.map(([message]) => decodeKeepAlive(message).cancelled.length);
  expect(counts).toEqual([10_000]);
});

test("a closed leader cancels no calls", async () => {
  const { clock, leader, forward } = linked();
  const call = forward({ session: 2 });
  leader.close();
  await clock.run(2000);
  expect(call.isCancelled).toBe(false);
});

test("a call without a session ignores keep-alives, and expires after five seconds", async () => {
  const { clock, leader } = linked();
  const call = new RemoteRequest(task, () => {});
  leader.add([call], "a");
  await clock.run(4999);
  leader.onKeepAlive({ sessions: new Set([1]), cancelled: [] });
  expect(call).toMatchObject(waits);
  await clock.run(1);
  expect(call).toMatchObject(dropped);
});

test("a session request never expires, and the timer ends with the last message", async () => {
  const { clock, leader } = linked();
  const requests = [new RemoteRequest({ type: "openSession" }, () => {})];
  leader.add(requests, "a");
  await clock.run(6000);
  expect(requests).toMatchObject([{ isCancelled: false }]);
  leader.delete(requests);
  const schedule = vi.spyOn(clock, "schedule");
  await clock.run(2000);
  expect(schedule).not.toHaveBeenCalled();
});

test("the first of a result and a cancellation decides the reply", () => {
  const { forward, replies } = linked();
  const result = { index: 1, term: 1, completion: new Uint8Array(0), replayed: false };
  const completed = forward({ sequence: 1 });
  completed.onResult(result);
  completed.cancel();
  expect(completed.isCancelled).toBe(false);
  const cancelled = forward({ sequence: 2 });
  cancelled.cancel();
  cancelled.onResult(result);
  expect(replies).toMatchObject([result, { message: expect.stringContaining("lost contact") }]);
});
