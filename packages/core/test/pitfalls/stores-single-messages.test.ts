// Tests which votes, responses and promotions count after a server has lost its store, by
// delivering one message at a time.
import { describe, expect, test } from "vitest";
import { Cluster } from "../support/cluster.ts";
import { LoneServer } from "../support/lone-server.ts";

describe("P55 an initial voter that loses its store right after being elected", () => {
  const request = {
    type: "voteRequest",
    from: "n2",
    term: 1,
    lastLogIndex: 0,
    lastLogTerm: 0,
    isTransfer: false,
  } as const;
  const verdict = (server: LoneServer, store: string) =>
    server
      .tell(request, store)
      .flatMap((message) => (message.type === "voteResponse" ? [message.granted] : []));

  test("P55 isn't re-elected in that term, since it would write a different first entry", () => {
    const server = new LoneServer({ incarnation: "n1 a" });
    expect(verdict(server, "n2 a")).toEqual([true]);
    expect(verdict(server, "n2 a"), "the same request once more").toEqual([true]);
    expect(verdict(server, "n2 b")).toEqual([false]);
  });

  test("P55 isn't re-elected by a voter that has restarted either", () => {
    const server = new LoneServer({ incarnation: "n1 a", term: 1, votedFor: "n2" });
    expect(verdict(server, "n2 b")).toEqual([false]);
  });

  test("P55 can be elected in a later term, and all servers agree on the first entry", () => {
    const cluster = new Cluster({ size: 3, stores: true });
    cluster.runUntil(() => cluster.leader() !== undefined);
    const leader = cluster.leader() ?? "";
    cluster.wipe(leader);
    cluster.elect();
    cluster.run(1_000);
    const stores = cluster.ids.map((id) => JSON.stringify(cluster.status(id).configuration));
    expect(new Set(stores).size).toBe(1);
  });
});

describe("P55 one message at a time", () => {
  const stores = new Map([
    ["n2", "n2 a"],
    ["n3", "n3 a"],
  ]);

  /**
   * Returns n1 as a member of a bootstrapped three-server cluster. It has its log on disk but
   * doesn't know of a leader.
   */
  function member(incarnation = "n1 a"): LoneServer {
    const initialVoter = new LoneServer({ incarnation: "n1 a" });
    initialVoter.elect(stores);
    return new LoneServer({ incarnation, log: initialVoter.disk, term: 1, votedFor: "n1" });
  }

  test("P55 a vote from an unexpected store doesn't count", () => {
    const server = member();
    server.wait(server.raft.nextDeadline() - server.now);
    server.tell(
      { type: "preVoteResponse", from: "n2", term: 1, campaignTerm: 2, granted: true },
      "n2 a",
    );
    const vote = { type: "voteResponse", to: "n1", term: 2, granted: true } as const;
    expect(
      server.raft.step({ ...vote, from: "n3", incarnation: "n3 b" }, server.now),
    ).toMatchObject({
      reason: "incarnationMismatch",
    });
    expect(server.raft.status().role).toBe("candidate");
    server.tell({ ...vote, from: "n3" }, "n3 a");
    expect(server.raft.status().role).toBe("leader");
  });

  test("P55 a pre-vote from an unexpected store doesn't start an election", () => {
    const server = member();
    server.wait(server.raft.nextDeadline() - server.now);
    const response = {
      type: "preVoteResponse",
      to: "n1",
      term: 1,
      campaignTerm: 2,
      granted: true,
    } as const;
    expect(
      server.raft.step({ ...response, from: "n3", incarnation: "n3 b" }, server.now),
    ).toMatchObject({
      reason: "incarnationMismatch",
    });
    expect(server.raft.status().role).toBe("preCandidate");
  });

  test("P55 a server whose store doesn't match its log won't campaign, even if told to", () => {
    const server = member("n1 b");
    server.wait(2_000);
    server.raft.campaign();
    server.tell({ type: "timeoutNow", from: "n2", term: 1 }, "n2 a");
    expect(server.raft.status()).toMatchObject({ role: "follower", term: 1 });
    expect(server.raft.explain()).toContain("waiting for a leader to readmit it");
  });

  test("P55 a learner that comes back with a new store has its progress reset", () => {
    const server = new LoneServer({ incarnation: "n1 a" });
    server.elect(stores);
    const acknowledge = (from: string, store: string, matchIndex: number) =>
      server.tell({ type: "appendResponse", from, term: 1, accepted: true, matchIndex }, store);
    acknowledge("n2", "n2 a", 1);
    server.raft.proposeConfiguration({ changes: [{ type: "addLearner", id: "n4" }] });
    server.messages();
    acknowledge("n4", "n4 a", 2);
    server.tell({ type: "heartbeatResponse", from: "n4", term: 1, round: 1 }, "n4 b");
    expect(server.raft.status().peers.find(({ id }) => id === "n4")).toMatchObject({
      matchIndex: 0,
      mode: "probe",
    });
  });

  test("P55 a learner must respond before it's promoted, so that its store is recorded", () => {
    const server = new LoneServer({ incarnation: "n1 a" });
    server.elect(stores);
    server.tell(
      { type: "appendResponse", from: "n2", term: 1, accepted: true, matchIndex: 1 },
      "n2 a",
    );
    server.raft.proposeConfiguration({ changes: [{ type: "addLearner", id: "n4" }] });
    server.messages();
    server.tell(
      { type: "appendResponse", from: "n2", term: 1, accepted: true, matchIndex: 2 },
      "n2 a",
    );
    const promote = { changes: [{ type: "promote", id: "n4" }], force: true } as const;
    expect(server.raft.proposeConfiguration(promote)).toMatchObject({
      accepted: false,
      reason: "noContactYet",
      id: "n4",
    });
    respondToHeartbeat(server, "n4", "n4 a");
    server.tell(
      { type: "appendResponse", from: "n4", term: 1, accepted: true, matchIndex: 2 },
      "n4 a",
    );
    expect(server.raft.proposeConfiguration(promote)).toMatchObject({ accepted: true });
    expect(server.raft.status().configuration.records).toContainEqual({
      id: "n4",
      incarnation: "n4 a",
    });
  });

  test("P55 an outgoing voter's store stays recorded until joint consensus ends", () => {
    const server = new LoneServer({ incarnation: "n1 a", members: ["n1", "n2", "n3", "n4"] });
    const all = new Map([...stores, ["n4", "n4 a"]]);
    server.elect(all);
    for (const [from, store] of all) {
      server.tell({ type: "appendResponse", from, term: 1, accepted: true, matchIndex: 1 }, store);
    }
    const changes = [
      { type: "remove", id: "n3" },
      { type: "remove", id: "n4" },
    ] as const;
    expect(server.raft.proposeConfiguration({ changes })).toMatchObject({ accepted: true });
    const { outgoing, records } = server.raft.status().configuration;
    expect(outgoing).toContain("n4");
    expect(records).toContainEqual({ id: "n4", incarnation: "n4 a" });
  });
});

/** Responds to the leader's next heartbeat on behalf of `from`, using the given store. */
function respondToHeartbeat(server: LoneServer, from: string, store: string): void {
  const heartbeats = server
    .wait(50)
    .flatMap((said) => (said.type === "heartbeatRequest" ? [said.round] : []));
  server.tell({ type: "heartbeatResponse", from, term: 1, round: Math.max(...heartbeats) }, store);
}

describe("P82 a member that was removed and added back in the same term", () => {
  const stores = new Map([
    ["n2", "n2 a"],
    ["n3", "n3 a"],
  ]);
  const acknowledge = (server: LoneServer, from: string, store: string) => {
    const { lastIndex: matchIndex } = server.raft.status();
    server.tell({ type: "appendResponse", from, term: 1, accepted: true, matchIndex }, store);
  };

  /**
   * Returns a leader that removed n3 after it had acknowledged the whole log, then added it back as
   * a learner awaiting promotion.
   */
  function withReturnedMember(): LoneServer {
    const server = new LoneServer({ incarnation: "n1 a" });
    server.elect(stores);
    for (const [from, store] of stores) acknowledge(server, from, store);
    for (const change of [
      { type: "remove", id: "n3" },
      { type: "addLearner", id: "n3", promotes: true },
    ] as const) {
      expect(server.raft.proposeConfiguration({ changes: [change] })).toMatchObject({
        accepted: true,
      });
      server.messages();
      acknowledge(server, "n2", "n2 a");
    }
    return server;
  }

  test("P82 isn't promoted by an old acknowledgement, since that store may be gone", () => {
    const server = withReturnedMember();
    acknowledge(server, "n3", "n3 a");
    server.tell({ type: "heartbeatResponse", from: "n3", term: 1, round: 1 }, "n3 a");
    acknowledge(server, "n3", "n3 a");
    expect(server.raft.status().configuration).toMatchObject({
      voters: ["n1", "n2"],
      learners: ["n3"],
    });
    expect(server.raft.status().peers.find(({ id }) => id === "n3")).toMatchObject({
      matchIndex: 0,
      mode: "probe",
    });
  });

  test("P82 is promoted with its current store, despite late messages from the old one", () => {
    const server = withReturnedMember();
    respondToHeartbeat(server, "n3", "n3 b");
    acknowledge(server, "n3", "n3 a");
    server.tell({ type: "heartbeatResponse", from: "n3", term: 1, round: 2 }, "n3 a");
    expect(server.raft.status().configuration.learners).toEqual(["n3"]);
    acknowledge(server, "n3", "n3 b");
    expect(server.raft.status().configuration.records).toContainEqual({
      id: "n3",
      incarnation: "n3 b",
    });
    expect(server.raft.status().configuration.voters).toContain("n3");
  });
});
