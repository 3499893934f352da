// Scenarios S25 to S27: redirecting clients to the leader, linearizable reads, and applying retried
// commands exactly once.
import { describe, expect, test } from "vitest";
import { Cluster } from "../support/cluster.ts";
import { bytes, LoneServer } from "../support/lone-server.ts";

describe("S25 a client that contacts a follower", () => {
  test("S25 is told which node is the leader", () => {
    const cluster = new Cluster({ size: 3 });
    const leader = cluster.elect();
    cluster.run(60);
    for (const id of cluster.ids.filter((other) => other !== leader)) {
      expect(cluster.propose(id, "x")).toEqual({
        accepted: false,
        reason: "notLeader",
        leaderId: leader,
      });
      expect(cluster.readIndex(id)).toEqual({
        accepted: false,
        reason: "notLeader",
        leaderId: leader,
      });
    }
  });

  test("S25 is told immediately if there's no known leader", () => {
    const server = new LoneServer();
    expect(server.raft.propose(bytes("x"))).toEqual({
      accepted: false,
      reason: "notLeader",
      leaderId: undefined,
    });
    expect(server.raft.readIndex()).toEqual({
      accepted: false,
      reason: "notLeader",
      leaderId: undefined,
    });
  });
});

describe("S26 a read on the leader", () => {
  /** Returns the leader of a three-node cluster that has committed its first entry. */
  function leader(): LoneServer {
    const server = new LoneServer();
    server.elect();
    server.tell({ type: "appendResponse", from: "n2", term: 1, accepted: true, matchIndex: 1 });
    return server;
  }

  test("S26 is confirmed by a heartbeat round that starts after the read arrives", () => {
    const server = leader();
    server.wait(50);
    server.raft.readIndex();
    const { messages, confirmedReads } = server.ready();
    expect(confirmedReads).toEqual([]);
    const rounds = messages
      .filter((message) => message.type === "heartbeatRequest")
      .map(({ round }) => round);
    expect(rounds.length).toBe(2);
    const round = rounds[0] ?? 0;

    server.raft.step(
      { type: "heartbeatResponse", from: "n2", to: "n1", term: 1, round: round - 1 },
      server.now,
    );
    expect(server.ready().confirmedReads, "a response to an earlier round proves nothing").toEqual(
      [],
    );
    server.raft.step(
      { type: "heartbeatResponse", from: "n2", to: "n1", term: 1, round },
      server.now,
    );
    expect(server.ready().confirmedReads).toEqual([{ readId: 1, index: 1 }]);
  });

  test("S26 shares one heartbeat round with the other reads in its batch", () => {
    const server = leader();
    for (let count = 0; count < 100; count++) server.raft.readIndex();
    const heartbeats = server.messages().filter((message) => message.type === "heartbeatRequest");
    expect(heartbeats.length).toBe(2);
    const round = heartbeats[0]?.round ?? 0;
    server.raft.step(
      { type: "heartbeatResponse", from: "n3", to: "n1", term: 1, round },
      server.now,
    );
    expect(server.ready().confirmedReads.length).toBe(100);
  });

  test("S26 waits until the leader has committed an entry from its own term", () => {
    const server = new LoneServer();
    server.elect();
    server.raft.readIndex();
    const round = 1;
    server.raft.step(
      { type: "heartbeatResponse", from: "n2", to: "n1", term: 1, round },
      server.now,
    );
    expect(server.ready().confirmedReads).toEqual([]);
    const said = server.tell({
      type: "appendResponse",
      from: "n2",
      term: 1,
      accepted: true,
      matchIndex: 1,
    });
    const next = said.find((message) => message.type === "heartbeatRequest");
    expect(next, "the waiting read starts a round of its own").toBeDefined();
    server.raft.step(
      { type: "heartbeatResponse", from: "n2", to: "n1", term: 1, round: next?.round ?? 0 },
      server.now,
    );
    expect(server.ready().confirmedReads).toEqual([{ readId: 1, index: 1 }]);
  });

  test("S26 is never confirmed if the leader was deposed but hasn't stepped down yet", () => {
    const cluster = new Cluster({ size: 5 });
    cluster.electThis("s1");
    for (const other of ["s3", "s4", "s5"]) {
      cluster.cut("s1", other);
      cluster.cut("s2", other);
    }
    cluster.run(10);
    const read = cluster.readIndex("s1");
    expect(read.accepted, "it still believes in itself").toBe(true);
    cluster.runUntil(() => cluster.leaders().some((id) => id !== "s1"));
    cluster.run(1_000);
    expect(cluster.confirmedReads("s1")).toEqual([]);
    expect(cluster.rejectedReads("s1")).toEqual([read.accepted ? read.readId : 0]);
  });
});

test("S27 a command that's retried after a leader crash is applied exactly once", () => {
  const cluster = new Cluster({ size: 3 });
  const first = cluster.elect();
  cluster.propose(first, "client 7, number 3: add 1");
  cluster.runUntil(() => cluster.applied(first).length === 1);
  cluster.crash(first);

  const second = cluster.elect();
  cluster.propose(second, "client 7, number 3: add 1");
  cluster.run(100);
  expect(cluster.applied(second), "the log holds the command twice").toHaveLength(2);
  expect(applyOnce(cluster.applied(second))).toEqual({ sum: 1, results: [1, 1] });
});

/**
 * A state machine with client sessions (thesis 6.3). It remembers each client's last sequence
 * number and result, so that a retried command isn't applied twice.
 */
function applyOnce(commands: readonly string[]): {
  readonly sum: number;
  readonly results: readonly number[];
} {
  const sessions = new Map<string, { readonly number: string; readonly result: number }>();
  let sum = 0;
  const results = commands.map((command) => {
    const [, client = "", number = "", amount] =
      /client (\d+), number (\d+): add (\d+)/.exec(command) ?? [];
    const known = sessions.get(client);
    if (known?.number === number) return known.result;
    sum += Number(amount);
    sessions.set(client, { number, result: sum });
    return sum;
  });
  return { sum, results };
}
