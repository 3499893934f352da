// The notices of a node that has had no leader for long.

import { AddressBook, type NodeStatus } from "@quorate/node";
import { beforeEach, expect, test } from "vitest";
import type { Notice } from "../../src/index.ts";
import { MembershipMonitor } from "../../src/members/membership-monitor.ts";
import { ManualClock } from "../support/manual-clock.ts";

const configuration = { voters: ["n1", "n2"], learners: [] };

let clock: ManualClock;
let asked: number[];
let notices: Notice[];
let introduced: (readonly string[])[];

beforeEach(() => {
  clock = new ManualClock();
  asked = [];
  notices = [];
  introduced = [];
});

/** n1, which has no leader; n2 answers with these members, whose configuration is newer and committed. */
function leaderless(members: readonly string[]): MembershipMonitor {
  const status = { configuration, configurationIndex: 1, commitIndex: 5, leaderId: undefined };
  return new MembershipMonitor({
    clusterName: "demo",
    nodeId: "n1",
    clock,
    joins: false,
    onNotice: (notice) => notices.push(notice),
    addresses: new AddressBook({
      members: new Map([["n2", { http: "http://n2" }]]),
      trustsLog: true,
      configuration: () => configuration,
    }),
    node: {
      // Only what a monitor reads.
      currentStatus: () => status as unknown as NodeStatus,
      explain: () => "no leader",
      introduce: (peers) => introduced.push([...peers.keys()]),
    },
    fetch: () => {
      asked.push(clock.now());
      const answer = members.map((id) => ({ id, peer: `${id}:1`, http: `http://${id}` }));
      const body = { cluster: "demo", configurationIndex: 9, committed: true, members: answer };
      return Promise.resolve(new Response(JSON.stringify(body)));
    },
  });
}

/** An election every 500 ms, none of which leads to anything. */
async function campaign(monitor: MembershipMonitor, elections: number): Promise<void> {
  for (let election = 0; election < elections; election += 1) {
    await clock.advance(500);
    monitor.onEvent({ type: "electionStarted", term: 7, preVote: true, waitedMs: 500 });
  }
}

test("a node that missed its removal asks the others and reports it", async () => {
  const monitor = leaderless(["n2", "n3"]);
  await campaign(monitor, 5);
  expect(asked).toEqual([]);
  expect(monitor.explain()).toBe("no leader");
  await campaign(monitor, 60);
  expect(asked).toHaveLength(1);
  expect(monitor.explain()).toMatch(
    /^n1 was removed from the cluster: according to http:\/\/n2.* n2, n3 since index 9/,
  );
  expect(notices.map(({ type }) => type)).toEqual(["noLeader", "removed"]);
  monitor.close();
});

test("a member without a leader reports the newest members once, and requests them every 3 s", async () => {
  const monitor = leaderless(["n1", "n3", "n4"]);
  await campaign(monitor, 60);
  expect(introduced.length).toBe(asked.length);
  expect(introduced[0]).toEqual(["n1", "n3", "n4"]);
  expect(asked.length).toBeGreaterThan(5);
  const pauses = asked.slice(1).map((atMs, position) => atMs - (asked[position] ?? 0));
  expect(Math.min(...pauses)).toBeGreaterThanOrEqual(3000);
  expect(notices.map(({ type }) => type)).toEqual(["noLeader", "membersDiscovered"]);
  monitor.close();
});
