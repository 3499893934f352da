// Tests how calls with the `forward` option survive a leader change. A retry must never apply a
// command twice or out of order.

import type { Message } from "@quorate/contracts";
import { rejectionOf } from "@quorate/testkit/rejection";
import { describe, expect, test } from "vitest";
import { word } from "../support/cluster.ts";
import { HoldingCluster } from "../support/held-messages.ts";

const forward = { forward: true };
const noLeader = { code: "QUORATE_NO_LEADER", outcome: "none" };
const isResponse = ({ type }: Message) => type === "callResponse";
const isTimeoutNow = ({ type }: Message) => type === "timeoutNow";

test("proposals made on any node during a transfer are applied once, in order", async () => {
  const { cluster, leader, otherId } = await HoldingCluster.ready();
  cluster.mustHold = isTimeoutNow;
  const transferred = leader.transferLeadership(otherId);
  const calls = [];
  for (const number of [1, 2, 3]) {
    for (const id of cluster.ids) calls.push(cluster.node(id).propose(word(id + number), forward));
    await cluster.clock.run(30);
  }
  await cluster.sendHeld();
  await Promise.all([transferred, ...calls]);
  const words = await cluster.words(otherId);
  for (const id of cluster.ids) {
    expect(words.filter((each) => each.startsWith(id))).toEqual([`${id}1`, `${id}2`, `${id}3`]);
  }
});

test("a proposal goes back to the same leader if the transfer is cancelled", async () => {
  const { cluster, leader, follower, otherId } = await HoldingCluster.ready();
  cluster.mustHold = isTimeoutNow;
  const { term } = leader.currentStatus();
  const cancelled = rejectionOf(leader.transferLeadership(otherId));
  const proposed = follower.propose(word("a"), forward);
  expect(await cluster.clock.settle(proposed)).toMatchObject({ term, result: 1 });
  await cancelled;
});

test("proposals and reads made during an election wait for the winner", async () => {
  const { cluster, leader, follower } = await HoldingCluster.ready();
  cluster.mustHold = ({ type }) => type === "voteResponse";
  await leader.close({ timeoutMs: 0 });
  const interruptedRead = follower.query("all", forward);
  while (follower.currentStatus().leaderId !== undefined) await cluster.clock.run(10);
  const calls = [follower.propose(word("a"), forward), follower.query("all", forward)];
  await cluster.clock.run(100);
  await cluster.sendHeld();
  await cluster.clock.settle(Promise.all([interruptedRead, ...calls]));
  expect(await calls[0]).toMatchObject({ result: 1 });
});

test("calls without the forward option aren't retried", async () => {
  const { cluster, leader, otherId } = await HoldingCluster.ready();
  const transferred = leader.transferLeadership(otherId);
  expect(await rejectionOf(leader.propose(word("a")))).toMatchObject(noLeader);
  await cluster.clock.settle(transferred);
});

describe("if the old leader's rejection arrives late", () => {
  test("new proposals wait for it after a transfer", async () => {
    const { cluster, leader, follower, otherId } = await HoldingCluster.ready();
    cluster.mustHold = (message) => isResponse(message) && message.from !== otherId;
    const transferred = leader.transferLeadership(otherId);
    const first = follower.propose(word("a"), forward);
    await cluster.clock.settle(transferred);
    const second = follower.propose(word("b"), forward);
    const impatient = rejectionOf(follower.propose(word("c"), { ...forward, timeoutMs: 50 }));
    await cluster.clock.run(1000);
    expect(await impatient).toMatchObject(noLeader);
    await cluster.sendHeld();
    await Promise.all([first, second]);
    expect(await cluster.words(otherId)).toEqual(["a", "b"]);
  });

  test("a proposal that was overtaken after an election fails instead", async () => {
    const { cluster, leader, leaderId, follower, otherId } = await HoldingCluster.ready();
    cluster.mustHold = ({ type, from, to }) => {
      const isWithLeader = from === leaderId || to === leaderId;
      return isWithLeader && type !== "callRequest";
    };
    void leader.transferLeadership(otherId).catch(() => {});
    const first = rejectionOf(follower.propose(word("a"), forward));
    const hasNewLeader = () => ![leaderId, undefined].includes(follower.currentStatus().leaderId);
    while (!hasNewLeader()) await cluster.clock.run(5);
    const startMs = cluster.clock.now();
    await cluster.clock.settle(follower.propose(word("b"), forward));
    expect(cluster.clock.now() - startMs, "the failover isn't delayed").toBeLessThan(50);
    await cluster.sendHeld();
    expect(await first).toMatchObject(noLeader);
    expect(await cluster.words(otherId)).toEqual(["b"]);
  });
});

describe("without a leader", () => {
  async function isolated() {
    const { cluster, follower, followerId } = await HoldingCluster.ready();
    cluster.isolate(followerId);
    while (follower.currentStatus().leaderId !== undefined) await cluster.clock.run(10);
    return { cluster, follower, followerId };
  }

  test("each call fails without any effect after half of its own timeout", async () => {
    const { cluster, follower } = await isolated();
    const startMs = cluster.clock.now();
    const endOf = async (call: Promise<unknown>) => {
      expect(await rejectionOf(call)).toMatchObject(noLeader);
      return Math.floor((cluster.clock.now() - startMs) / 100);
    };
    const ends = [1000, 400].flatMap((timeoutMs) => [
      endOf(follower.propose(word("a"), { ...forward, timeoutMs })),
      endOf(follower.query("all", { ...forward, timeoutMs })),
    ]);
    expect(await cluster.clock.settle(Promise.all(ends))).toEqual([5, 5, 2, 2]);
  });

  test("calls fail as soon as the node knows the cause", async () => {
    const { cluster, follower } = await isolated();
    const patient = { ...forward, timeoutMs: Infinity };
    const waiting = rejectionOf(follower.propose(word("a"), patient));
    expect(await cluster.clock.settle(waiting)).toMatchObject(noLeader);
    expect(await rejectionOf(follower.query("all", patient))).toMatchObject(noLeader);
  });

  test("an aborted proposal is never sent, and doesn't hold up the next one", async () => {
    const { cluster, follower, followerId } = await isolated();
    const abort = new AbortController();
    const aborted = rejectionOf(follower.propose(word("a"), { ...forward, signal: abort.signal }));
    const next = follower.propose(word("b"), forward);
    abort.abort();
    expect(await aborted).toMatchObject({ code: "QUORATE_ABORTED" });
    cluster.network.heal();
    await cluster.clock.settle(next);
    expect(await cluster.words(followerId)).toEqual(["b"]);
  });

  test("only a limited amount is held, and closing rejects it without any effect", async () => {
    const { follower } = await isolated();
    const propose = () => rejectionOf(follower.propose(new Uint8Array(2 ** 20), forward));
    const held = [
      ...Array.from({ length: 8 }, propose),
      rejectionOf(follower.query("all", forward)),
    ];
    expect(await propose()).toMatchObject({ code: "QUORATE_BUSY", outcome: "none" });
    await follower.close({ timeoutMs: 0 });
    for (const failure of await Promise.all(held)) {
      expect(failure).toMatchObject({ code: "QUORATE_CLOSED", outcome: "none" });
    }
  });
});
