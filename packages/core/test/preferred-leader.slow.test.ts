// Tests that a leader transfers leadership to a voter with a higher priority, and that it backs off
// if the transfer fails.
import { describe, expect, test } from "vitest";
import { Cluster } from "./support/cluster.ts";

const tenTimeoutsMs = 3_000;

/** Returns a three-node cluster in which one of the followers has been given `priority`. */
function prefers(priority: number): { cluster: Cluster; leader: string; preferred: string } {
  const cluster = new Cluster({ size: 3 });
  const leader = cluster.elect();
  const preferred = cluster.ids.find((id) => id !== leader) ?? "";
  expect(
    cluster.proposeConfiguration(leader, {
      changes: [{ type: "prioritize", id: preferred, priority }],
    }),
  ).toMatchObject({ accepted: true });
  return { cluster, leader, preferred };
}

describe("a leader", () => {
  test("hands over to a higher-priority voter, but not right after being elected", () => {
    const { cluster, leader, preferred } = prefers(5);
    cluster.run(tenTimeoutsMs - 200);
    expect(cluster.leader()).toBe(leader);
    cluster.run(400);
    expect(cluster.leader()).toBe(preferred);
    cluster.run(3 * tenTimeoutsMs);
    expect(cluster.leader(), "and it stays there").toBe(preferred);
  });

  test("doesn't hand over to a voter with the same priority", () => {
    const { cluster, leader } = prefers(0);
    cluster.run(2 * tenTimeoutsMs);
    expect(cluster.leader()).toBe(leader);
  });

  test("keeps accepting proposals while the preferred voter is unreachable", () => {
    const { cluster, leader, preferred } = prefers(5);
    cluster.isolate(preferred);
    cluster.run(2 * tenTimeoutsMs);
    expect(cluster.propose(leader, "x")).toMatchObject({ accepted: true });
    cluster.heal();
    cluster.runUntil(() => cluster.leader() === preferred);
    cluster.runUntil(() => cluster.applied(preferred).includes("x"));
  });

  test("hands over to the voter with the highest priority", () => {
    const cluster = new Cluster({ size: 3 });
    const leader = cluster.elect();
    const [good = "", better = ""] = cluster.ids.filter((id) => id !== leader);
    const changes = [
      { type: "prioritize", id: good, priority: 1 },
      { type: "prioritize", id: better, priority: 2 },
    ] as const;
    cluster.proposeConfiguration(leader, { changes });
    cluster.runUntil(() => cluster.leader() === better);
    expect(cluster.events(leader).filter(({ type }) => type === "transferStarted")).toMatchObject([
      { to: better },
    ]);
  });

  test("doesn't count an offer as failed because another transfer was in progress", () => {
    const { cluster, leader, preferred } = prefers(5);
    const other = cluster.ids.find((id) => id !== leader && id !== preferred);
    cluster.loseMessages((message) => message.type === "timeoutNow" && message.to === other);
    cluster.run(tenTimeoutsMs - 200);
    expect(cluster.transferLeadership(leader, other)).toMatchObject({ accepted: true });
    cluster.run(1000);
    expect(cluster.leader()).toBe(preferred);
  });

  test("P83 doubles its wait after each failed transfer", () => {
    const { cluster, leader, preferred } = prefers(5);
    // Drop only `timeoutNow`, so that the preferred voter looks healthy but every transfer fails.
    cluster.loseMessages((message) => message.type === "timeoutNow");
    const offers = () =>
      cluster.events(leader).filter(({ type }) => type === "transferStarted").length;
    const counts = [2, 2, 4, 4, 4, 4].map((intervals) => {
      cluster.run(intervals * tenTimeoutsMs);
      return offers();
    });
    expect(counts, "after 2, 4, 8, 12, 16 and 20 intervals").toEqual([1, 2, 3, 3, 4, 4]);
    expect(preferred).not.toBe(cluster.leader());
  });

  test("retries a transfer sooner after a configuration change or a reconnection", () => {
    const { cluster, leader, preferred } = prefers(5);
    const offers = () =>
      cluster.events(leader).filter(({ type }) => type === "transferStarted").length;
    cluster.loseMessages((message) => message.type === "timeoutNow");
    cluster.run(7.5 * tenTimeoutsMs);
    expect(offers()).toBe(3);
    cluster.proposeConfiguration(leader, {
      changes: [{ type: "prioritize", id: preferred, priority: 6 }],
    });
    cluster.run(tenTimeoutsMs);
    expect(offers(), "a new configuration").toBe(4);
    cluster.isolate(preferred);
    cluster.run(1.1 * tenTimeoutsMs);
    cluster.heal();
    cluster.run(tenTimeoutsMs + 200);
    expect(offers(), "a new connection").toBe(5);
    cluster.loseMessages(() => false);
    cluster.runUntil(() => cluster.leader() === preferred, 60_000);
  });

  test("P83 doesn't force an election every ten timeouts if the preferred voter can't win", () => {
    const { cluster, preferred } = prefers(5);
    cluster.loseMessages((message) => message.type === "voteResponse" && message.to === preferred);
    const { term } = cluster.status(cluster.leader() ?? "");
    cluster.run(30 * tenTimeoutsMs);
    expect(cluster.status(cluster.elect()).term - term).toBeLessThan(20);
  });
});

test.each([-1, 0.5, 101, Number.NaN])("%s is not a valid priority", (priority) => {
  const cluster = new Cluster({ size: 1 });
  const leader = cluster.elect();
  const result = cluster.proposeConfiguration(leader, {
    changes: [{ type: "prioritize", id: leader, priority }],
  });
  expect(result).toMatchObject({ accepted: false, reason: "notAPriority" });
});
