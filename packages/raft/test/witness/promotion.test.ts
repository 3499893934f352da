// Tests how long a returning node's promotion to voter waits for a new ticket.

import { memoryArchive } from "@quorate/memory";
import { expect, test } from "vitest";
import { addressOf, voterIdsOf } from "../support/fleet.ts";
import { codesOf, Pair, ticketOf } from "../support/pair.ts";

const members = { n1: addressOf(1), n2: addressOf(2) };
const placements = {
  peers: () => ({}),
  members: (number: number) => ({ peers: undefined, id: `n${number}`, members }),
};

async function leaderAlone(placement: keyof typeof placements = "peers") {
  const pair = new Pair();
  const optionsOf = placements[placement];
  const [leader, follower] = await pair.form(optionsOf);
  await pair.crash([follower]);
  await pair.settle(leader.hit());
  return { pair, leader, restart: () => pair.restart(follower, optionsOf(follower.number)) };
}

test.each([
  ["peers", 500],
  ["peers", 4000],
  ["members", 2000],
  ["members", 1e9],
] as const)("with %s, a vote waits 2 s for a bucket that takes %i ms", async (placement, ms) => {
  const { pair, leader, restart } = await leaderAlone(placement);
  pair.before = () => pair.wait(ms);
  await restart();
  await pair.run(1900);
  expect(voterIdsOf(leader)).toHaveLength(1);
  await pair.run(600);
  expect(voterIdsOf(leader)).toHaveLength(2);
  expect(ticketOf(leader)).toBeUndefined();
});

test("a pair gets its ticket from a slow bucket after the promotion", async () => {
  const { pair, leader, restart } = await leaderAlone();
  pair.before = () => pair.wait(200);
  await restart();
  await pair.whole();
  expect(ticketOf(leader)).toBeDefined();
});

test("the leader probes again when its partner restarts too quickly to be demoted", async () => {
  const pair = new Pair();
  const [leader, follower] = await pair.form();
  const ticket = ticketOf(leader);
  pair.before = ({ key }) => (key.includes(`${ticket}`) ? new Promise(() => {}) : undefined);
  await pair.crash([follower]);
  await pair.restart(follower, { archive: memoryArchive() });
  await pair.run(2000);
  expect(codesOf(leader)).toEqual(["QUORATE_WITNESS_UNUSABLE/probeFailed"]);
});

test("uploads that start to fail don't restart the wait", async () => {
  const { pair, leader, restart } = await leaderAlone();
  pair.before = () => pair.wait(4000);
  await restart();
  await pair.run(500);
  pair.before = ({ key }) =>
    key.startsWith("witness/") ? pair.wait(4000) : Promise.reject(new Error("reset"));
  await pair.settle(leader.hit());
  await pair.run(1900);
  expect(voterIdsOf(leader)).toHaveLength(2);
});

test("the time that a learner is cut off doesn't count as waiting for the bucket", async () => {
  const { pair, leader, restart } = await leaderAlone();
  pair.before = () => pair.wait(50);
  await restart();
  await pair.until(() => pair.kinds.includes("probe"));
  pair.isLost = () => true;
  await pair.run(3000);
  pair.isLost = () => false;
  await pair.until(() => voterIdsOf(leader).length === 2);
  expect(ticketOf(leader)).toBeDefined();
});
