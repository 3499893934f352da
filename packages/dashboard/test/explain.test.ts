// The text of the page, and its history of the last minute.
import { expect, test } from "vitest";
import { stepsOf, stepsWithoutLeader, describeElection } from "../src/explain.ts";
import { headlineOf } from "../src/headline.ts";
import { History } from "../src/history.ts";
import { pictureOf } from "../src/node-picture.ts";
import { nodesOf } from "../src/page/ring-content.ts";
import {
  alone,
  calm,
  degraded,
  electing,
  election,
  following,
  healthyFollower,
} from "./statuses.ts";

test.each([
  ["n3 is the leader: Writes will continue if 1 node fails and the rest are connected.", calm],
  ["n3 is the leader: n2 is unreachable. Writes will block if one more node fails.", degraded],
  ["n3 is the leader: n1 is a follower and has no status for the other nodes.", healthyFollower],
  [
    "n3 is the leader: n3 is rejecting writes: its disk is full.",
    { ...calm, conditions: [{ detail: "its disk is full", rejectsWrites: true }] },
  ],
  [
    "n1 has no leader: n3 is unreachable. Writes to n1 will block until there's a leader.",
    electing,
  ],
  ["n1 has no leader: n2 and n3 are unreachable. Writes need 2 of 3 nodes to be connected.", alone],
])("the headline reads %s", (text, status) => {
  const { title, detail } = headlineOf(pictureOf(status, new History()));
  expect(`${title}: ${detail}`).toBe(text);
});

test("the page discards the past of a cluster that was replaced, and names that cluster", () => {
  const history = new History();
  pictureOf(calm, history);
  const first = { ...election, term: 1 };
  const restored = { ...calm, clusterId: "00000000000000aa", term: 1, lastElection: first };
  const picture = pictureOf(restored, history);
  expect(picture.elections).toEqual([first]);
  expect(picture.title).toContain("ID 00000000000000aa");
  expect(picture.conditions[0]?.detail).toContain(`used to be in cluster ${calm.clusterId}`);
});

test("a node that was empty for a while has not changed its cluster", () => {
  const history = new History();
  pictureOf(calm, history);
  pictureOf({ ...electing, clusterId: null }, history);
  expect(pictureOf(calm, history).conditions).toEqual([]);
});

test("an election is a chain from the last message of the old leader to the first commit", () => {
  expect(stepsOf(election).map(({ atMs, text }) => `${atMs} ${text}`)).toEqual([
    "80000 Last message from n2",
    "80214 n3 missed n2's heartbeats for 214 ms",
    "80214 n3 asked n1 and n2 for votes",
    "80238 n1 voted for n3",
    "80238 n3 became the leader in term 5",
    "80900 First entry committed",
  ]);
});

test("a rejected vote has its reason", () => {
  const steps = stepsOf({ ...election, rejections: [{ from: "n2", reason: "logBehind" }] });
  expect(steps[3]?.note).toMatch(/majority \(2 of 3\).*n2 voted no: its log was newer/);
});

test("a node reports no pause before its first leader, and makes no claim about lost writes", () => {
  const first = { ...election, isFirst: true, asked: [], votes: ["n3"] };
  expect(describeElection({ ...first, reason: "start" })).toBe(
    "n3 started and found no leader; n3 is the only voter",
  );
  expect(describeElection({ ...election, pauseMs: 900 })).toMatch(/; writes paused for 900 ms$/);
});

test("the history keeps one minute and 20 elections", () => {
  const history = new History();
  for (let term = 1; term <= 1000; term += 1) {
    history.sample(term * 500, [{ id: "n1", role: "leader", term }], term * 7);
    history.addElection({ ...election, term });
  }
  expect(history.bars.map(({ count }) => count)).toEqual(Array.from({ length: 59 }, () => 14));
  expect(history.lanes[0]?.changes[0]?.atMs).toBe(440_000);
  expect(history.elections).toHaveLength(20);
});

test("a time without samples stays empty", () => {
  const history = new History();
  for (const atMs of [1000, 30_000]) {
    history.sample(atMs, [{ id: "n1", role: "leader", term: 1 }], atMs);
  }
  expect(history.lanes[0]?.changes.map(({ role }) => role)).toEqual([
    "leader",
    "unknown",
    "leader",
  ]);
  expect(history.bars).toEqual([]);
});

test("the headline names a wrong volume, and the condition appears once", () => {
  const detail = "n3 has the data of cluster aa. Hint: check the volumes";
  const conditions = [{ code: "QUORATE_CLUSTER_MISMATCH", peer: "n3", detail }];
  const diagnosisLines = [
    { text: "n1 asks for votes." },
    { text: "The same condition, in other words.", code: "QUORATE_CLUSTER_MISMATCH" },
  ];
  const diagnosis = diagnosisLines.map(({ text }) => text).join("\n");
  const picture = pictureOf({ ...electing, conditions, diagnosis, diagnosisLines }, new History());
  expect(headlineOf(picture)).toMatchObject({
    title: "n1 has no leader",
    detail: expect.stringMatching(/^n3 is in another cluster\. Check the volumes/),
    tone: "bad",
  });
  expect(picture.conditions.map((condition) => condition.detail)).toEqual([detail]);
  expect(picture.details).toEqual(["n1 asks for votes."]);
});

test("a node without a leader shows no time of contact", () => {
  const empty = { ...following, clusterId: null, term: 0, leaderId: undefined };
  const notesOf = (status: typeof calm) => nodesOf(pictureOf(status, new History()))[0]?.notes;
  expect(notesOf(empty)).toEqual([]);
  expect(notesOf(following)).toEqual(["contact 75 ms ago"]);
});

test("the title has the name of the active node", () => {
  const id = "0123456789abcdef";
  const member = { id, name: "web-2", voter: true, http: null, state: "ok" } as const;
  const database = { sizeBytes: 0, activeNodeId: id };
  const status = { ...calm, members: [...calm.members, member], database };
  expect(pictureOf(status, new History()).title).toContain("active node web-2");
});

test("the title has the size of a database", () => {
  const status = { ...calm, database: { sizeBytes: 2048 * 2 ** 20 } };
  expect(pictureOf(status, new History()).title).toContain("2.0 GiB database");
});

test("the page of a suspended node shows the cause, and promises no election", () => {
  const fork = { code: "QUORATE_CLUSTER_MISMATCH", detail: "a fork", rejectsWrites: true };
  const picture = pictureOf({ ...alone, conditions: [fork] }, new History());
  expect(picture.conditions).toEqual([fork]);
  expect(headlineOf(picture).detail).toContain("suspended");
  expect(stepsWithoutLeader(picture)).toEqual([{ text: fork.detail, kind: "bad" }]);
});
