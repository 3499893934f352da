// Tests for servers that lose their disk. A server that comes back with an empty store has
// forgotten its votes and the entries it acknowledged, so it must not count towards a quorum just
// because it still has the same ID.
import { describe, expect, test } from "vitest";
import type { IgnoredReason } from "../../src/index.ts";
import { Cluster } from "../support/cluster.ts";
import { LoneServer } from "../support/lone-server.ts";

function bootstrapped(options: Partial<ConstructorParameters<typeof Cluster>[0]> = {}): {
  cluster: Cluster;
  leader: string;
  others: readonly string[];
} {
  const cluster = new Cluster({ size: 3, stores: true, ...options });
  const leader = cluster.elect();
  cluster.run(100);
  return { cluster, leader, others: cluster.ids.filter((id) => id !== leader) };
}

function ignored(cluster: Cluster, id: string, reason: IgnoredReason): number {
  return cluster
    .events(id)
    .filter((event) => event.type === "messageIgnored" && event.reason === reason).length;
}

describe("P55 bootstrapping a cluster", () => {
  test("P55 requires every voter, so two out of three can't start without the third", () => {
    const cluster = new Cluster({ size: 3, stores: true });
    cluster.isolate("s3");
    cluster.run(5_000);
    expect(cluster.leaders()).toEqual([]);
    expect(cluster.status("s1").term, "no server campaigns without the third").toBe(0);
    expect(cluster.raft("s1").explain()).toContain("all 3 voters to bootstrap");
    cluster.heal();
    cluster.elect();
  });

  test("P55 writes an entry that records each voter's incarnation", () => {
    const { cluster } = bootstrapped();
    const records = cluster
      .status("s1")
      .configuration.records?.toSorted((a, b) => a.id.localeCompare(b.id));
    expect(records).toEqual([
      { id: "s1", incarnation: "s1, store 1" },
      { id: "s2", incarnation: "s2, store 1" },
      { id: "s3", incarnation: "s3, store 1" },
    ]);
    expect(cluster.status("s2").configurationIndex).toBe(1);
  });

  test("P55 only happens once, and a majority is enough for later elections", () => {
    const { cluster, leader } = bootstrapped();
    cluster.crash(leader);
    expect(cluster.elect()).not.toBe(leader);
  });

  test("P55 happens immediately if there's only one voter", () => {
    const cluster = new Cluster({ size: 1, stores: true });
    expect(cluster.elect()).toBe("s1");
  });
});

describe("P55 a wiped voter", () => {
  test("P55 can't help elect a server that's missing entries the voter had acknowledged", () => {
    const { cluster, leader, others } = bootstrapped();
    const [acknowledging = "", lagging = ""] = others;
    cluster.isolate(lagging);
    cluster.propose(leader, "kept");
    cluster.runUntil(() => cluster.applied(leader).includes("kept"));
    cluster.crash(leader);
    cluster.wipe(acknowledging);
    cluster.heal();
    cluster.run(5_000);
    expect(cluster.leaders(), "one intact voter of three is no majority").toEqual([]);
    cluster.restart(leader);
    cluster.elect();
    cluster.runUntil(() => cluster.ids.every((id) => cluster.applied(id).includes("kept")));
  });

  test("P55 can't combine with other wiped voters to elect a leader", () => {
    const { cluster, leader, others } = bootstrapped();
    cluster.crash(leader);
    for (const id of others) cluster.wipe(id);
    cluster.run(5_000);
    expect(cluster.leaders()).toEqual([]);
    cluster.restart(leader);
    cluster.run(5_000);
    expect(cluster.leaders(), "two of three have forgotten").toEqual([]);
    expect(ignored(cluster, leader, "incarnationMismatch")).toBeGreaterThan(0);
  });

  test("P55 doesn't count towards commits or reads until it's readmitted", () => {
    const { cluster, leader, others } = bootstrapped({
      membership: { readmission: "manual" },
      protection: { checkQuorum: false },
    });
    const [wiped = "", silent = ""] = others;
    cluster.isolate(silent);
    cluster.wipe(wiped);
    cluster.propose(leader, "x");
    cluster.readIndex(leader);
    cluster.run(1_000);
    expect(cluster.applied(leader)).not.toContain("x");
    expect(cluster.confirmedReads(leader)).toEqual([]);
  });

  test("P55 doesn't count towards CheckQuorum", () => {
    const { cluster, leader, others } = bootstrapped();
    const [wiped = "", silent = ""] = others;
    cluster.isolate(silent);
    cluster.wipe(wiped);
    cluster.runUntil(() => cluster.leaders().length === 0);
    expect(cluster.events(leader)).toContainEqual(
      expect.objectContaining({ reason: "quorumLost" }),
    );
  });

  test("P55 rejoins as a learner and is promoted once it has caught up", () => {
    const { cluster, leader, others } = bootstrapped();
    const [wiped = ""] = others;
    cluster.propose(leader, "before");
    cluster.run(20);
    cluster.wipe(wiped);
    cluster.runUntil(() => cluster.status(leader).configuration.learners.includes(wiped));
    cluster.runUntil(() => cluster.status(leader).configuration.voters.includes(wiped));
    cluster.runUntil(() => cluster.applied(wiped).includes("before"));
    expect(cluster.events(leader)).toContainEqual({
      type: "incarnationChanged",
      peer: wiped,
      incarnation: `${wiped}, store 2`,
      expected: `${wiped}, store 1`,
    });
    cluster.crash(leader);
    expect(cluster.elect(), "its new votes count").not.toBe(leader);
  });

  test("P55 can rejoin after being wiped a second time", () => {
    const { cluster, leader, others } = bootstrapped();
    const [wiped = ""] = others;
    const isBack = (store: number) =>
      cluster
        .status(leader)
        .configuration.records?.some(
          ({ id, incarnation, promotes }) =>
            id === wiped && incarnation === `${wiped}, store ${store}` && !promotes,
        );
    cluster.wipe(wiped);
    cluster.run(400);
    cluster.wipe(wiped);
    cluster.runUntil(() => isBack(3) === true);
    expect(cluster.status(leader).configuration.voters).toContain(wiped);
  });

  test("P55 doesn't elect itself using a snapshot that arrives during its pre-vote", () => {
    const server = new LoneServer({ incarnation: "n1, store 2", term: 3 });
    server.wait(server.raft.nextDeadline());
    expect(server.raft.status().role).toBe("preCandidate");
    const records = [{ id: "n1", incarnation: "n1, store 1" }];
    const configuration = { voters: ["n1"], learners: ["n2", "n3"], records };
    server.raft.snapshotInstalled({ index: 7, term: 3, configuration });
    const response = { type: "preVoteResponse", from: "n2", term: 3, campaignTerm: 4 } as const;
    server.tell({ ...response, granted: false, reason: "logBehind" });
    server.wait(1_000);
    expect(server.raft.status().role).toBe("follower");
  });

  test("P55 waits for an operator to readmit it if readmission is manual", () => {
    const { cluster, leader, others } = bootstrapped({ membership: { readmission: "manual" } });
    const [wiped = ""] = others;
    cluster.wipe(wiped);
    cluster.run(3_000);
    expect(cluster.status(leader).peers.find(({ id }) => id === wiped)?.mismatchedIncarnation).toBe(
      `${wiped}, store 2`,
    );
    expect(cluster.raft(leader).explain()).toContain(`"${wiped}" came back with a different store`);
    const change = { type: "readmit", id: wiped, incarnation: `${wiped}, store 2` } as const;
    expect(cluster.proposeConfiguration(leader, { changes: [change] })).toMatchObject({
      accepted: true,
    });
    cluster.runUntil(() => cluster.status(leader).configuration.voters.includes(wiped));
  });

  test("P55 catches up without being readmitted if it had been demoted to learner", () => {
    const { cluster, leader, others } = bootstrapped();
    const [learner = ""] = others;
    cluster.proposeConfiguration(leader, { changes: [{ type: "demote", id: learner }] });
    cluster.propose(leader, "x");
    cluster.run(50);
    cluster.wipe(learner);
    cluster.runUntil(() => cluster.applied(learner).includes("x"));
    expect(cluster.status(leader).configuration.learners, "and stays one").toEqual([learner]);
  });

  test("P55 can't be readmitted in a multi-voter change, where both stores would count", () => {
    const { cluster, leader, others } = bootstrapped({
      size: 5,
      membership: { readmission: "manual" },
    });
    const [wiped = "", another = ""] = others;
    cluster.wipe(wiped);
    cluster.run(500);
    const readmit = { type: "readmit", id: wiped, incarnation: `${wiped}, store 2` } as const;
    const both = cluster.proposeConfiguration(leader, {
      changes: [readmit, { type: "demote", id: another }],
    });
    expect(both).toMatchObject({ accepted: false, reason: "readmitAlone", id: wiped });
  });

  test("P55 isn't readmitted while its old store still responds under the same ID", () => {
    const server = new LoneServer({ incarnation: "n1 a" });
    server.elect(
      new Map([
        ["n2", "n2 a"],
        ["n3", "n3 a"],
      ]),
    );
    const { term } = server.raft.status();
    for (let heartbeat = 1; heartbeat < 40; heartbeat++) {
      server.wait(50);
      for (const [from, store] of [
        ["n2", "n2 a"],
        ["n3", "n3 a"],
        ["n3", "n3 b"],
      ] as const) {
        server.tell({ type: "appendResponse", from, term, accepted: true, matchIndex: 1 }, store);
      }
    }
    expect(server.raft.status().configurationIndex).toBe(1);
    expect(server.raft.status().peers.find(({ id }) => id === "n3")).toMatchObject({
      mismatchedIncarnation: "n3 b",
    });
  });
});

describe("P55 a delayed message from a store that has been replaced", () => {
  const stores = new Map([
    ["n2", "n2 b"],
    ["n3", "n3 a"],
  ]);
  const heardUntil = (server: LoneServer, end: number): void => {
    const { term } = server.raft.status();
    for (; server.now < end; server.wait(50)) {
      for (const [from, store] of stores) {
        server.tell({ type: "appendResponse", from, term, accepted: true, matchIndex: 1 }, store);
      }
    }
  };

  test("P55 doesn't reset the current store's replication progress", () => {
    const server = new LoneServer({ incarnation: "n1 a" });
    server.elect(stores);
    heardUntil(server, server.now + 200);
    const { term } = server.raft.status();
    server.tell(
      { type: "appendResponse", from: "n2", term, accepted: true, matchIndex: 1 },
      "n2 a",
    );
    expect(server.raft.status().peers.find(({ id }) => id === "n2")).toMatchObject({
      matchIndex: 1,
      mode: "replicate",
    });
    server.raft.propose(Uint8Array.of(1));
    const said = server.messages();
    expect(said).toContainEqual(
      expect.objectContaining({ type: "appendRequest", to: "n2", prevLogIndex: 1 }),
    );
  });

  test("P55 doesn't stop the current store from counting when others are readmitted", () => {
    const server = new LoneServer({ incarnation: "n1 a" });
    server.elect(stores);
    heardUntil(server, server.now + 200);
    const { term } = server.raft.status();
    const accepted = { type: "appendResponse", term, accepted: true, matchIndex: 1 } as const;
    server.tell({ ...accepted, from: "n2" }, "n2 a");
    for (let heartbeat = 1; heartbeat < 20; heartbeat++) {
      server.wait(50);
      server.tell({ ...accepted, from: "n2" }, "n2 b");
      server.tell({ ...accepted, from: "n3" }, "n3 b");
    }
    expect(server.raft.status().configuration.learners).toEqual(["n3"]);
  });

  test("P55 doesn't get the old store readmitted if the current one later goes silent", () => {
    const server = new LoneServer({ incarnation: "n1 a" });
    server.elect(stores);
    heardUntil(server, server.now + 200);
    const { term } = server.raft.status();
    server.tell(
      { type: "appendResponse", from: "n2", term, accepted: true, matchIndex: 1 },
      "n2 a",
    );
    for (let heartbeat = 1; heartbeat < 20; heartbeat++) {
      server.wait(50);
      server.tell(
        { type: "appendResponse", from: "n3", term, accepted: true, matchIndex: 1 },
        "n3 a",
      );
    }
    expect(server.raft.status()).toMatchObject({ role: "leader", configurationIndex: 1 });
  });
});

describe("P12 a server whose storage lost acknowledged entries", () => {
  test("P12 detects and reports the loss on the next heartbeat", () => {
    const { cluster, others, leader } = bootstrapped();
    const [victim = ""] = others;
    const { term, commitIndex } = cluster.status(leader);
    const heartbeat = {
      type: "heartbeatRequest",
      from: leader,
      to: victim,
      term,
      round: 999,
    } as const;
    const ahead = { ...heartbeat, commitIndex: commitIndex + 5 };
    expect(
      cluster.raft(victim).step({ ...ahead, incarnation: `${leader}, store 1` }, cluster.now),
    ).toEqual({
      handled: false,
      reason: "lostEntries",
    });
    expect(cluster.status(victim).commitIndex).toBe(commitIndex);
  });
});
