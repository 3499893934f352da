// Tests the four read lease rules in a cluster. Each test ends by checking what matters to users:
// whether the server could now serve a read that misses a committed entry.
import { describe, expect, test } from "vitest";
import { Cluster } from "../support/cluster.ts";

/** Returns a cluster led by s1, in which `holder` has just been granted a lease. */
function withHolder(holder: string, size = 3): Cluster {
  const cluster = new Cluster({ size, stores: true });
  cluster.electThis("s1");
  cluster.run(100);
  askForLease(cluster, holder);
  cluster.runUntil(() => mayRead(cluster, holder), 10);
  return cluster;
}

function askForLease(cluster: Cluster, id: string): void {
  cluster.raft(id).tick(cluster.now);
  cluster.readIndex(id, { forward: true, lease: true });
}

function mayRead(cluster: Cluster, id: string): boolean {
  const { lease } = cluster.raft(id);
  if (lease === undefined) return false;
  return cluster.now < lease.until && lease.index <= cluster.status(id).lastApplied;
}

/**
 * Runs until `writer` has applied "x", and returns how much longer `holder` could serve reads
 * without it.
 */
function oldReadMs(cluster: Cluster, { writer, holder }: { writer: string; holder: string }) {
  cluster.runUntil(() => cluster.applied(writer).includes("x"), 100);
  const committedAt = cluster.now;
  cluster.runUntil(() => !mayRead(cluster, holder) || cluster.applied(holder).includes("x"));
  return cluster.now - committedAt;
}

describe("rule 1: a holder times its lease from before it sent the request", () => {
  test.each(["s1", "s3"])("P67 so a late confirmation doesn't give %s a lease", (holder) => {
    const cluster = new Cluster({ size: 3, delayMs: 12 });
    cluster.electThis("s1");
    cluster.run(100);
    askForLease(cluster, holder);
    cluster.runUntil(() => cluster.confirmedReads(holder).length > 0);
    expect(mayRead(cluster, holder)).toBe(false);
  });

  test.each([
    { maxClockDrift: 0, lastsMs: 25 },
    { maxClockDrift: 0.2, lastsMs: 20 },
  ])("P67 and gets $lastsMs ms with a drift of $maxClockDrift", ({ maxClockDrift, lastsMs }) => {
    const cluster = new Cluster({ size: 3, reads: { maxClockDrift } });
    cluster.electThis("s1");
    cluster.run(100);
    const askedAt = cluster.now;
    askForLease(cluster, "s3");
    cluster.run(5);
    expect(cluster.raft("s3").lease).toEqual({ index: 1, until: askedAt + lastsMs });
  });
});

describe("rule 2: a new leader waits for one lease period before committing", () => {
  test("P68 so a holder that misses a transfer doesn't serve stale reads", () => {
    const cluster = withHolder("s3");
    cluster.isolate("s3");
    cluster.transferLeadership("s1", "s2");
    cluster.runUntil(() => cluster.leader() === "s2");
    cluster.propose("s2", "x");
    expect(mayRead(cluster, "s3")).toBe(true);
    expect(oldReadMs(cluster, { writer: "s2", holder: "s3" })).toBe(0);
  });

  test("P68 so a leader that doesn't know it was replaced doesn't serve stale reads", () => {
    const cluster = withHolder("s1");
    cluster.transferLeadership("s1", "s2");
    cluster.run(1);
    cluster.isolate("s1");
    cluster.runUntil(() => cluster.leader() === "s2");
    cluster.propose("s2", "x");
    expect(mayRead(cluster, "s1")).toBe(true);
    expect(oldReadMs(cluster, { writer: "s2", holder: "s1" })).toBe(0);
  });

  test("so it's safe for a leader to forget its grants when it restarts", () => {
    const cluster = new Cluster({ size: 3, protection: { leaderLease: false, preVote: false } });
    cluster.electThis("s1");
    cluster.run(100);
    askForLease(cluster, "s3");
    cluster.run(2);
    cluster.isolate("s3");
    cluster.crash("s1");
    cluster.restart("s1");
    cluster.campaign("s1");
    cluster.runUntil(() => cluster.leader() === "s1");
    cluster.propose("s1", "x");
    expect(mayRead(cluster, "s3")).toBe(true);
    expect(oldReadMs(cluster, { writer: "s1", holder: "s3" })).toBe(0);
  });
});

describe("rule 3: a commit waits for every holder", () => {
  test.each([3, 5])("so an isolated holder can't serve stale reads (%i servers)", (size) => {
    const cluster = withHolder("s3", size);
    const cutAt = cluster.now;
    cluster.isolate("s3");
    cluster.propose("s1", "x");
    expect(oldReadMs(cluster, { writer: "s1", holder: "s3" })).toBe(0);
    expect(cluster.now - cutAt, "the delay of the write").toBeLessThanOrEqual(25);
  });

  test("even one that the leader is removing", () => {
    const cluster = withHolder("s3");
    cluster.isolate("s3");
    cluster.proposeConfiguration("s1", { changes: [{ type: "remove", id: "s3" }] });
    cluster.propose("s1", "x");
    expect(oldReadMs(cluster, { writer: "s1", holder: "s3" })).toBe(0);
  });

  test("but only until the holder has persisted the entry", () => {
    const cluster = withHolder("s3");
    cluster.propose("s1", "x");
    cluster.run(2);
    expect(cluster.applied("s1")).toEqual(["x"]);
  });

  test("but not for a follower that read without requesting a lease", () => {
    const cluster = withHolder("s2");
    cluster.readIndex("s3", { forward: true });
    cluster.run(2);
    cluster.isolate("s3");
    cluster.propose("s1", "x");
    cluster.run(2);
    expect(cluster.applied("s1")).toEqual(["x"]);
    expect(cluster.raft("s3").lease).toBeUndefined();
  });
});

describe("rule 4: a holder must apply everything in its log before it reads", () => {
  test("so it doesn't serve stale reads while a commit notice is in flight", () => {
    const cluster = withHolder("s3");
    cluster.propose("s1", "x");
    cluster.run(1);
    cluster.cutOneWay("s1", "s3");
    expect(oldReadMs(cluster, { writer: "s1", holder: "s3" })).toBe(0);
  });

  test("and it can read under the same lease again once it has applied the entry", () => {
    const cluster = withHolder("s3");
    cluster.propose("s1", "x");
    cluster.runUntil(() => cluster.applied("s3").includes("x"));
    expect(mayRead(cluster, "s3")).toBe(true);
  });

  test("but a leader can read while its own entries are uncommitted", () => {
    const cluster = withHolder("s1");
    cluster.isolate("s1");
    cluster.propose("s1", "x");
    expect(mayRead(cluster, "s1")).toBe(true);
  });
});
