// Tests that a removed server finds out about its removal, reports it and stops campaigning. In the
// thesis (4.2.2, 4.2.3), removed servers are never told.
import { expect, test } from "vitest";
import { encodeConfiguration, type MembershipChange, Raft } from "../../src/index.ts";
import { Cluster } from "../support/cluster.ts";
import { logOf, restoredFrom } from "../support/lone-server.ts";

const remove = (id: string): MembershipChange => ({ type: "remove", id });

/**
 * Starts a cluster of the given size, elects a leader and picks a follower for the test to remove.
 */
function removing(size: number): { cluster: Cluster; leader: string; removed: string } {
  const cluster = new Cluster({ size });
  const leader = cluster.elect();
  cluster.run(100);
  return { cluster, leader, removed: cluster.ids.find((id) => id !== leader) ?? "" };
}

test("the leader sends a server the entry that removes it, once that entry is committed", () => {
  const { cluster, leader, removed } = removing(3);
  cluster.propose(leader, "x");
  cluster.proposeConfiguration(leader, { changes: [remove(removed)] });
  cluster.run(10);
  const { configurationIndex, term } = cluster.status(leader);
  expect(cluster.status(removed).isRemoved).toBe(true);
  expect(cluster.events(removed)).toContainEqual({ type: "removed", index: configurationIndex });
  expect(cluster.applied(removed)).toEqual(["x"]);
  expect(cluster.raft(removed).explain()).toContain(`"${removed}" was removed`);
  cluster.run(2_000);
  expect(cluster.status(removed), "it names no leader and does not campaign").toMatchObject({
    role: "follower",
    leaderId: undefined,
    term,
  });
});

test("servers that are removed through joint consensus find out after the second step", () => {
  const { cluster, leader } = removing(5);
  const [one = "", other = ""] = cluster.ids.filter((id) => id !== leader);
  cluster.proposeConfiguration(leader, { changes: [remove(one), remove(other)] });
  cluster.run(10);
  for (const id of [one, other]) expect(cluster.status(id).isRemoved).toBe(true);
});

test("a leader that removes itself also reports its removal", () => {
  const { cluster, leader } = removing(3);
  cluster.proposeConfiguration(leader, { changes: [remove(leader)] });
  cluster.run(10);
  expect(cluster.status(leader)).toMatchObject({ role: "follower", isRemoved: true });
});

test("a removed server that's added back behaves like any other member", () => {
  const { cluster, leader, removed } = removing(3);
  cluster.proposeConfiguration(leader, { changes: [remove(removed)] });
  cluster.run(10);
  cluster.proposeConfiguration(leader, { changes: [{ type: "addLearner", id: removed }] });
  cluster.run(200);
  expect(cluster.status(removed)).toMatchObject({ leaderId: leader, isRemoved: false });
});

test("a server isn't reported as removed until the removal is committed", () => {
  const { cluster, leader, removed } = removing(3);
  const [third = ""] = cluster.ids.filter((id) => id !== leader && id !== removed);
  cluster.isolate(third);
  cluster.proposeConfiguration(leader, { changes: [remove(removed)], force: true });
  cluster.run(50);
  expect(cluster.status(removed).isRemoved).toBe(false);
});

test("a restarted server can tell from its log that it was removed", () => {
  const initialVoters = { voters: ["n1", "n2", "n3"], learners: [] };
  const data = encodeConfiguration({ voters: ["n2", "n3"], learners: [] });
  const restored = restoredFrom(
    [...logOf(1), { index: 2, term: 1, kind: "configuration", data }],
    1,
  );
  const start = (applied: number) =>
    new Raft(
      { id: "n1", configuration: initialVoters, random: () => 0.5 },
      { ...restored, applied },
    );
  expect(start(2).status().isRemoved).toBe(true);
  expect(start(1).status().isRemoved, "before that entry is known to be committed").toBe(false);
});

test("a server that was removed while unreachable finds out when a peer rejects it", () => {
  const { cluster, leader, removed } = removing(3);
  cluster.isolate(removed);
  cluster.proposeConfiguration(leader, { changes: [remove(removed)] });
  cluster.run(500);
  const [committed] = cluster.raft(leader).configurationsInUse;
  const index = committed?.index ?? 0;
  cluster.raft(removed).reportRemoval(index);
  expect(cluster.status(removed).isRemoved, "a leader may still contact it").toBe(false);
  cluster.run(2_000);
  expect(cluster.status(removed).isRemoved).toBe(true);
  expect(cluster.events(removed).filter(({ type }) => type === "removed")).toEqual([
    { type: "removed", index },
  ]);
  expect(cluster.raft(removed).explain()).toContain(`"${removed}" was removed`);

  cluster.heal();
  cluster.proposeConfiguration(leader, { changes: [{ type: "addLearner", id: removed }] });
  cluster.run(500);
  expect(cluster.status(removed), "it is added again").toMatchObject({
    leaderId: leader,
    isRemoved: false,
  });
  cluster.isolate(removed);
  cluster.run(2_000);
  expect(cluster.status(removed).isRemoved, "the old report does not count any more").toBe(false);
});

test("a member isn't treated as removed just because a lagging peer rejects it", () => {
  const { cluster, leader, removed: other } = removing(3);
  cluster.proposeConfiguration(leader, { changes: [{ type: "demote", id: other }] });
  cluster.run(100);
  cluster.raft(other).reportRemoval(cluster.status(other).configurationIndex - 1);
  cluster.isolate(other);
  cluster.run(2_000);
  expect(cluster.status(other).isRemoved).toBe(false);
});

test.each([
  { title: "whose log doesn't show it being added", voters: ["n1"], log: logOf(1, 1) },
  { title: "with an empty log", voters: ["n1", "n9"], log: [] },
])("a server $title ignores reports that it was removed", ({ voters, log }) => {
  const configuration = { voters, learners: [] };
  const waiting = new Raft({ id: "n9", configuration, random: () => 0.5 }, restoredFrom(log, 1));
  waiting.reportRemoval(7);
  for (const now of [0, 1_000, 2_000]) waiting.tick(now);
  expect(waiting.status().isRemoved).toBe(false);
});

test("hearing from a leader clears an incorrect removal report", () => {
  const { cluster, leader, removed: member } = removing(3);
  cluster.isolate(member);
  cluster.raft(member).reportRemoval(1_000);
  cluster.run(2_000);
  expect(cluster.status(member).isRemoved).toBe(true);
  cluster.heal();
  cluster.run(2_000);
  expect(cluster.status(member)).toMatchObject({ leaderId: cluster.leader(), isRemoved: false });
  expect(cluster.status(leader).configuration.voters).toContain(member);
});
