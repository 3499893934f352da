// A retry with an idempotency key begins within the window of that key, and is then delayed.
import type { Message } from "@quorate/contracts";
import { rejectionOf } from "@quorate/testkit/rejection";
import { expect, test } from "vitest";
import { Cluster, counters, hit, members } from "../support/state-cluster.ts";

const stateLimits = { keyWindowMs: 4000 };
const keyed = { idempotencyKey: "order", timeoutMs: 20_000 };

/** Returns a cluster in which the window of the key "order" is about to end. */
async function nearEndOfWindow() {
  const cluster = new Cluster();
  for (const id of members) await cluster.start(id, counters, { stateLimits });
  await cluster.clock.run(2000);
  const follower = cluster.node(members.find((id) => id !== cluster.leader) ?? "");
  await cluster.settle(follower.call.counters.add(hit, keyed));
  await cluster.clock.run(3900);
  const loseFor = async (ms: number, isLost: (message: Message) => boolean) => {
    cluster.isLost = isLost;
    await cluster.clock.run(ms);
    cluster.isLost = () => false;
  };
  return { cluster, follower, loseFor };
}

const isCall = ({ type }: Message) => type === "callRequest";

test("a retry that arrives shortly after the window gets the first result", async () => {
  const { cluster, follower, loseFor } = await nearEndOfWindow();
  const retry = follower.call.counters.add(hit, keyed);
  await loseFor(1000, isCall);
  expect(await cluster.settle(retry)).toBe(1);
});

test("a retry that arrives after its key was deleted does not run again", async () => {
  const { cluster, follower, loseFor } = await nearEndOfWindow();
  const retry = rejectionOf(follower.call.counters.add(hit, keyed));
  await loseFor(4000, isCall);
  const error = await cluster.settle(retry);
  expect(error).toMatchObject({ code: "QUORATE_RESULT_DISCARDED", outcome: "unknown" });
  expect(await cluster.settle(follower.read.counters.get(hit.name))).toBe(1);
});

test("a new key runs although its node has missed the time of the cluster", async () => {
  const { cluster, follower, loseFor } = await nearEndOfWindow();
  await loseFor(4000, ({ to }) => to === follower.id);
  const call = follower.call.counters.add(hit, { idempotencyKey: "new" });
  expect(await cluster.settle(call)).toBe(2);
});

test("a new key runs after an outage that is longer than the window", async () => {
  const { cluster, follower, loseFor } = await nearEndOfWindow();
  await cluster.clock.run(4000);
  const call = follower.call.counters.add(hit, { ...keyed, idempotencyKey: "new" });
  await loseFor(8000, () => true);
  expect(await cluster.settle(call)).toBe(2);
});
