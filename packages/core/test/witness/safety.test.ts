// Tests the five safety rules in additions/witness.ts, and how the witness interacts with read
// leases. Without the rule it tests, each scenario would end in a stale read or a split brain,
// where two leaders commit different entries.
import { describe, expect, test } from "vitest";
import type { MembershipChange } from "../../src/index.ts";
import { Cluster } from "../support/cluster.ts";

/**
 * Returns a cluster in which s1 is the leader, s2 is the other voter and the ticket is t1. If
 * there's a third server, it's a learner.
 */
function pair(size = 2): Cluster {
  const cluster = new Cluster({ size, stores: true, witness: true });
  cluster.electThis("s1");
  if (size === 3) change(cluster, { type: "demote", id: "s3" });
  offer(cluster, "t1");
  expect(ticketOf(cluster, "s2")).toBe("t1");
  return cluster;
}

function change(cluster: Cluster, only: MembershipChange): void {
  expect(cluster.proposeConfiguration("s1", { changes: [only] }).accepted).toBe(true);
  cluster.run(10);
}

function offer(cluster: Cluster, ticket: string): void {
  cluster.raft("s1").offerTicket({ partner: "s2", ticket });
  cluster.run(10);
}

function ticketOf(cluster: Cluster, id: string): string | undefined {
  return cluster.status(id).configuration.ticket;
}

/**
 * Acts as the witness. Each server in turn claims the ticket in its own configuration, and the
 * first claim for each ticket wins.
 */
function claimInOrder(cluster: Cluster, ids: readonly string[]): void {
  const won = new Set<string>();
  for (const id of ids) {
    const ticket = ticketOf(cluster, id);
    if (ticket === undefined || won.has(ticket)) continue;
    won.add(ticket);
    cluster.raft(id).reportTicketWon(ticket, cluster.now);
  }
}

/** Proposes a write on every server, and returns the servers that manage to commit theirs. */
function writers(cluster: Cluster): readonly string[] {
  cluster.run(30);
  for (const id of cluster.ids) cluster.propose(id, id);
  cluster.run(5);
  return cluster.ids.filter((id) => cluster.applied(id).includes(id));
}

describe.each([
  { winner: "s1", loser: "s2" },
  { winner: "s2", loser: "s1" },
])("if $winner wins the ticket during a partition", ({ winner, loser }) => {
  test("it continues alone with all earlier writes, and the pair later recovers", () => {
    const cluster = pair();
    cluster.propose("s1", "earlier");
    cluster.runUntil(() => cluster.applied("s1").includes("earlier"));
    cluster.isolate("s2");
    claimInOrder(cluster, [winner, loser]);
    expect(writers(cluster)).toEqual([winner]);

    cluster.heal();
    cluster.runUntil(() => cluster.raft(winner).partner === loser, 500);
    cluster.raft(winner).offerTicket({ partner: loser, ticket: "t2" });
    cluster.run(10);
    const { configuration } = cluster.status(loser);
    expect(configuration).toMatchObject({ voters: [winner, loser], ticket: "t2" });
    expect(cluster.applied(loser)).toEqual(["earlier", winner]);
  });

  test("it doesn't commit anything until the other voter's lease has expired", () => {
    const cluster = pair();
    cluster.raft(loser).tick(cluster.now);
    cluster.readIndex(loser, { forward: true, lease: true });
    cluster.run(3);
    cluster.isolate("s2");
    claimInOrder(cluster, [winner]);
    cluster.run(1);
    cluster.propose(winner, "x");
    expect(cluster.raft(loser).lease?.until).toBeGreaterThan(cluster.now);
    cluster.runUntil(() => cluster.applied(winner).includes("x"), 30);
    expect(cluster.raft(loser).lease?.until).toBeLessThan(cluster.now);
  });
});

test("rule 1: a single voter that loses a promotion in a crash remains the only writer", () => {
  const cluster = pair();
  change(cluster, { type: "demote", id: "s2" });
  offer(cluster, "t2");
  cluster.stallDisk("s1");
  change(cluster, { type: "promote", id: "s2" });
  expect(ticketOf(cluster, "s2")).toBe("t2");
  cluster.isolate("s2");
  cluster.restart("s1");
  cluster.campaign("s1");
  claimInOrder(cluster, ["s2"]);
  expect(writers(cluster)).toEqual(["s1"]);
});

test("rule 2: a voter that's being removed can't use the ticket", () => {
  const cluster = pair();
  cluster.proposeConfiguration("s1", { changes: [{ type: "remove", id: "s2" }] });
  cluster.runUntil(() => ticketOf(cluster, "s1") === undefined, 10);
  cluster.isolate("s2");
  expect(ticketOf(cluster, "s2")).toBe("t1");
  claimInOrder(cluster, ["s2"]);
  expect(writers(cluster)).toEqual(["s1"]);
});

describe("rule 3", () => {
  test.each([
    { type: "remove", id: "s2" },
    { type: "demote", id: "s2" },
    { type: "promote", id: "s3" },
  ] as const)("a leader can't $type $id while s2 wins the ticket", (request) => {
    const cluster = pair(3);
    cluster.isolate("s2");
    change(cluster, request);
    claimInOrder(cluster, ["s2", "s1"]);
    expect(writers(cluster)).toEqual(["s2"]);
  });

  test("a leader that wins the ticket finishes removing the failed voter", () => {
    const cluster = pair();
    cluster.isolate("s2");
    change(cluster, { type: "remove", id: "s2" });
    claimInOrder(cluster, ["s1", "s2"]);
    expect(writers(cluster)).toEqual(["s1"]);
    const records = [{ id: "s1", incarnation: "s1, store 1" }];
    expect(cluster.status("s1").configuration).toEqual({ voters: ["s1"], learners: [], records });
  });
});

describe("rule 4: two voters can't win different tickets", () => {
  test("if the leader is offered a second ticket", () => {
    const cluster = pair();
    cluster.isolate("s2");
    offer(cluster, "t2");
    claimInOrder(cluster, ["s2", "s1"]);
    expect(writers(cluster)).toEqual(["s2"]);
  });

  test("if only the leader knows that the first ticket was dropped", () => {
    const cluster = pair();
    cluster.isolate("s2");
    cluster.raft("s1").dropTicket("t1");
    offer(cluster, "t2");
    claimInOrder(cluster, ["s2", "s1"]);
    expect(writers(cluster)).toEqual(["s2"]);
  });
});

test("rule 5: a late win for an old ticket doesn't create a second leader", () => {
  const cluster = pair();
  cluster.raft("s1").dropTicket("t1");
  offer(cluster, "t2");
  cluster.isolate("s2");
  cluster.raft("s1").reportTicketWon("t2", cluster.now);
  cluster.raft("s2").reportTicketWon("t1", cluster.now);
  expect(writers(cluster)).toEqual(["s1"]);
  expect(cluster.status("s2").role).toBe("follower");
});
