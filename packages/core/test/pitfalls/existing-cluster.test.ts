// All initial members lost their disks, but a member that was added later (s9) still has the data. Only its attempts to connect
// tell the initial members that they are not new.
import { expect, test } from "vitest";
import { Cluster } from "../support/cluster.ts";

test("an empty server that hears of an existing cluster prevents a new one", () => {
  const cluster = new Cluster({ size: 3, stores: true });
  expect(cluster.raft("s1").reportExistingCluster("s9")).toBe("prevented");
  expect(
    cluster.raft("s1").reportExistingCluster("s9"),
    "only the first report has an effect",
  ).toBeUndefined();
  cluster.run(5_000);
  expect(cluster.leaders()).toEqual([]);
  expect(cluster.raft("s1").explain()).toContain("s9 is a member of an existing cluster");
});

test("a new cluster without data ends when its servers hear of the existing one", () => {
  const cluster = new Cluster({ size: 3, stores: true });
  const heard: string[] = [];
  while (heard.length < 2) {
    const leader = cluster.elect();
    expect(cluster.raft(leader).reportExistingCluster("s9")).toBe("prevented");
    heard.push(leader);
    cluster.run(50);
    expect(cluster.events(leader)).toContainEqual(
      expect.objectContaining({ type: "steppedDown", reason: "clusterExists" }),
    );
  }
  cluster.run(5_000);
  expect(cluster.leaders(), "two of three prevent it").toEqual([]);
});

test("a new cluster that has data goes on, and its leader reports the other one", () => {
  const cluster = new Cluster({ size: 3, stores: true });
  const leader = cluster.elect();
  const follower = cluster.ids.find((id) => id !== leader) ?? "";
  cluster.propose(leader, "kept");
  cluster.runUntil(() => cluster.applied(follower).includes("kept"));
  expect(
    cluster.raft(follower).reportExistingCluster("s9"),
    "its log may lack the newest members",
  ).toBeUndefined();
  expect(cluster.raft(leader).reportExistingCluster("s9")).toBe("tooLate");
  cluster.run(5_000);
  expect(cluster.leader()).toBe(leader);
});

test("a member that was just added ends no cluster", () => {
  const cluster = new Cluster({ size: 3, stores: true });
  const leader = cluster.elect();
  const follower = cluster.ids.find((id) => id !== leader) ?? "";
  expect(cluster.raft(follower).reportExistingCluster("s9"), "before it hears of the change").toBe(
    "prevented",
  );
  cluster.proposeConfiguration(leader, { changes: [{ type: "addLearner", id: "s9" }] });
  cluster.run(1_000);
  cluster.crash(leader);
  cluster.elect();
});

test("a member that was removed before the first command ends no cluster", () => {
  const cluster = new Cluster({ size: 3, stores: true });
  const leader = cluster.elect();
  const [removed = "", other = ""] = cluster.ids.filter((id) => id !== leader);
  cluster.run(100);
  cluster.isolate(removed);
  cluster.proposeConfiguration(leader, { changes: [{ type: "remove", id: removed }] });
  cluster.run(500);
  for (const id of [leader, other])
    expect(cluster.raft(id).reportExistingCluster(removed)).toBeUndefined();
  cluster.run(5_000);
  expect(cluster.leader()).toBe(leader);
});
