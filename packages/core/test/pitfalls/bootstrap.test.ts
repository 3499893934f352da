// Tests bootstrapping pitfalls. Initial voters that have lost their disks look just like new
// servers, but they must not bootstrap a second cluster.

import { expect, test } from "vitest";
import { encodeConfiguration, Raft } from "../../src/index.ts";
import { Cluster } from "../support/cluster.ts";

function bootstrapped(size: number) {
  const cluster = new Cluster({ size, stores: true });
  const leader = cluster.raft(cluster.elect());
  cluster.run(100);
  const others = cluster.ids.filter((id) => id !== leader.options.id);
  return { cluster, leader, others };
}

test("P86 an empty server doesn't campaign until it's allowed to bootstrap", () => {
  const cluster = new Cluster({ size: 1, stores: true });
  cluster.raft("s1").allowBootstrap(false);
  cluster.campaign("s1");
  cluster.run(5_000);
  expect(cluster.status("s1")).toMatchObject({ role: "follower", term: 0 });
  cluster.raft("s1").allowBootstrap(true);
  expect(cluster.elect()).toBe("s1");
});

test("forbidding bootstrap cancels a first election that's in progress", () => {
  const cluster = new Cluster({ size: 3, stores: true });
  cluster.campaign("s1");
  for (const id of cluster.ids) cluster.raft(id).allowBootstrap(false);
  cluster.run(5_000);
  expect(cluster.leaders()).toEqual([]);
});

test("changing the initial voters cancels a first election and applies to the next one", () => {
  const cluster = new Cluster({ size: 3, stores: true });
  cluster.campaign("s1");
  cluster.raft("s1").setInitialVoters({ voters: ["s1"], learners: [] });
  expect(cluster.status("s1")).toMatchObject({
    role: "follower",
    configuration: { voters: ["s1"] },
  });
});

test("the initial voters can't be changed once a server has a log", () => {
  const { leader } = bootstrapped(3);
  const initialVoters = { voters: ["s1"], learners: [] };
  expect(() => leader.setInitialVoters(initialVoters)).toThrow("the log is not empty");
});

test("a server with a log campaigns even if bootstrapping is forbidden", () => {
  const { cluster, leader, others } = bootstrapped(3);
  for (const id of cluster.ids) cluster.raft(id).allowBootstrap(false);
  expect(leader.isLeader).toBe(true);
  cluster.crash(leader.options.id);
  expect(others).toContain(cluster.elect());
});

test("the voters can't change while a member would list less than a majority of them", () => {
  const { leader, others } = bootstrapped(3);
  const [short = "", other = ""] = others;
  const demotion = { changes: [{ type: "demote", id: other }], force: true } as const;
  leader.reportInitialVoters(new Map([[short, [short, other]]]));
  expect(leader.membersThatListTooFew).toEqual([]);
  expect(leader.proposeConfiguration(demotion)).toMatchObject({
    reason: "listsTooFew",
    ids: [short],
  });
  leader.reportInitialVoters(new Map());
  expect(leader.proposeConfiguration(demotion)).toMatchObject({ accepted: true });
});

test("a member's short list doesn't block adding a learner or removing that member", () => {
  const { cluster, leader, others } = bootstrapped(3);
  const [short = ""] = others;
  leader.reportInitialVoters(new Map([[short, [short]]]));
  expect(leader.membersThatListTooFew).toEqual([short]);
  const addition = leader.proposeConfiguration({ changes: [{ type: "addLearner", id: "s9" }] });
  expect(addition).toMatchObject({ accepted: true });
  cluster.run(100);
  const removal = leader.proposeConfiguration({ changes: [{ type: "remove", id: short }] });
  expect(removal).toMatchObject({ accepted: true });
});

test("a new server that lists itself isn't treated as an initial voter or as removed", () => {
  const initialVoters = { voters: ["s1"], learners: [] };
  const configuration = { voters: ["s1", "s2"], learners: [] };
  const raft = new Raft({ id: "s2", incarnation: "i2", configuration, random: () => 0 });
  const data = encodeConfiguration(initialVoters);
  const entries = [{ index: 1, term: 1, kind: "configuration", data }] as const;
  const header = { from: "s1", to: "s2", term: 1, prevLogIndex: 0, prevLogTerm: 0 };
  raft.step({ type: "appendRequest", ...header, entries, leaderCommit: 0 }, 0);
  raft.campaign(10_000);
  expect(raft.status().role).toBe("follower");
  raft.step({ type: "appendRequest", ...header, entries, leaderCommit: 1 }, 10_000);
  expect(raft.status()).toMatchObject({ commitIndex: 1, isRemoved: false });
});
