// Tests linearizable reads on followers, where a single request to the leader covers all pending
// reads (thesis 6.4).
import { describe, expect, test } from "vitest";
import type { Message, ReadIndexRequest } from "../src/index.ts";
import { Cluster } from "./support/cluster.ts";
import { LoneServer } from "./support/lone-server.ts";

/** Returns a follower in term 1 that has just received a heartbeat from n2. */
function follower(limits: { readonly maxPendingReads?: number } = {}): LoneServer {
  const server = new LoneServer({ limits });
  heartbeat(server);
  return server;
}

function heartbeat(server: LoneServer, from = "n2", term = 1): readonly Message[] {
  return server.tell({ type: "heartbeatRequest", from, term, commitIndex: 0, round: 1 });
}

function requestsIn(messages: readonly Message[]): readonly ReadIndexRequest[] {
  return messages.filter((message) => message.type === "readIndexRequest");
}

/** Returns a leader in term 1 that has committed its first entry. */
function leader(limits: { readonly maxPendingReads?: number } = {}): LoneServer {
  const server = new LoneServer({ limits });
  server.elect();
  server.tell({ type: "appendResponse", from: "n2", term: 1, accepted: true, matchIndex: 1 });
  return server;
}

describe("on a follower", () => {
  test("a read is rejected unless forwarding is allowed and the leader is known", () => {
    const server = new LoneServer();
    expect(server.raft.readIndex({ forward: true })).toMatchObject({
      accepted: false,
      reason: "notLeader",
    });
    heartbeat(server);
    expect(server.raft.readIndex()).toMatchObject({
      accepted: false,
      reason: "notLeader",
      leaderId: "n2",
    });
    expect(server.raft.readIndex({ forward: true })).toMatchObject({ accepted: true });
  });

  test("all reads in a turn share one request, and its response confirms them all", () => {
    const server = follower();
    const reads = [1, 2, 3].map(() => server.raft.readIndex({ forward: true }));
    const asked = requestsIn(server.messages());
    expect(asked).toHaveLength(1);
    server.raft.step({ ...responseTo(asked), index: 7 }, server.now);
    const readIds = reads.flatMap((read) => (read.accepted ? [read.readId] : []));
    expect(server.raft.ready().confirmedReads).toEqual(
      readIds.map((readId) => ({ readId, index: 7 })),
    );
  });

  test("later reads need their own request, since an earlier read index may be too low", () => {
    const server = follower();
    server.raft.readIndex({ forward: true });
    const first = requestsIn(server.messages());
    server.raft.readIndex({ forward: true });
    expect(requestsIn(server.messages())).toEqual([]);
    server.raft.step({ ...responseTo(first), index: 3 }, server.now);
    const { confirmedReads, messages } = server.ready();
    expect(confirmedReads).toHaveLength(1);
    expect(requestsIn(messages)).toHaveLength(1);
  });

  test("a response to a different request doesn't confirm any reads", () => {
    const server = follower();
    server.raft.readIndex({ forward: true });
    const asked = requestsIn(server.messages());
    const other = { ...responseTo(asked), requestId: 1, index: 9 };
    expect(server.raft.step(other, server.now)).toEqual({
      handled: false,
      reason: "staleResponse",
    });
    expect(server.raft.ready().confirmedReads).toEqual([]);
  });

  test("the request is resent after a heartbeat, in case it was lost", () => {
    const server = follower();
    server.raft.readIndex({ forward: true });
    const [first] = requestsIn(server.messages());
    expect(requestsIn(heartbeat(server)), "not more often than heartbeats come").toEqual([]);
    server.wait(50);
    expect(requestsIn(heartbeat(server))).toEqual([first]);
  });

  test("reads fail if the leader doesn't respond within two election timeouts", () => {
    const server = follower();
    server.raft.readIndex({ forward: true });
    server.messages();
    for (let beat = 0; beat < 11; beat++) {
      server.wait(50);
      heartbeat(server);
    }
    expect(server.raft.ready().rejectedReads).toEqual([]);
    server.now += 50;
    server.raft.step(
      { type: "heartbeatRequest", from: "n2", to: "n1", term: 1, commitIndex: 0, round: 1 },
      server.now,
    );
    expect(server.raft.ready().rejectedReads).toMatchObject([{ reason: "noResponse" }]);
  });

  test("reads fail if the leader changes", () => {
    const server = follower();
    server.raft.readIndex({ forward: true });
    server.messages();
    server.raft.step(
      { type: "heartbeatRequest", from: "n3", to: "n1", term: 2, commitIndex: 0, round: 1 },
      server.now,
    );
    expect(server.raft.ready().rejectedReads).toMatchObject([{ reason: "leaderChanged" }]);
  });

  test("reads fail if the leader responds without an index", () => {
    const server = follower();
    server.raft.readIndex({ forward: true });
    const asked = requestsIn(server.messages());
    server.raft.step(responseTo(asked), server.now);
    expect(server.raft.ready().rejectedReads).toMatchObject([{ reason: "noResponse" }]);
  });

  test("a read is rejected as busy if too many are already pending", () => {
    const server = follower({ maxPendingReads: 2 });
    server.raft.readIndex({ forward: true });
    server.raft.readIndex({ forward: true });
    expect(server.raft.readIndex({ forward: true })).toMatchObject({
      accepted: false,
      reason: "busy",
    });
  });
});

describe("on the leader", () => {
  const request = { type: "readIndexRequest", from: "n3", term: 1, requestId: 77 } as const;

  test("with three voters, the leader responds without sending any other messages", () => {
    expect(leader().tell(request)).toEqual([
      { type: "readIndexResponse", from: "n1", to: "n3", term: 1, requestId: 77, index: 1 },
    ]);
  });

  test.each([0, 2])("a request from term %i waits for a majority to confirm term 1", (term) => {
    const server = leader();
    const asked = server.tell({ ...request, term });
    expect(asked.filter(({ type }) => type === "readIndexResponse")).toEqual([]);
    const round = asked.findLast((message) => message.type === "heartbeatRequest")?.round ?? 0;
    const said = server.tell({ type: "heartbeatResponse", from: "n2", term: 1, round });
    expect(said).toContainEqual({
      type: "readIndexResponse",
      from: "n1",
      to: "n3",
      term: 1,
      requestId: 77,
      index: 1,
    });
  });

  test("a request from a non-member is ignored", () => {
    const server = leader();
    expect(server.raft.step({ ...request, from: "n9", to: "n1" }, server.now)).toEqual({
      handled: false,
      reason: "unknownSender",
    });
  });

  test("a request over the limit gets a response without an index", () => {
    const server = leader({ maxPendingReads: 1 });
    server.raft.readIndex();
    expect(server.tell(request)).toContainEqual({
      type: "readIndexResponse",
      from: "n1",
      to: "n3",
      term: 1,
      requestId: 77,
    });
  });

  test("stepping down doesn't report a follower's request as a rejected local read", () => {
    const server = leader();
    server.tell({ ...request, term: 0 });
    server.raft.tick(server.now + 1000);
    expect(server.raft.status().role).toBe("follower");
    expect(server.ready().rejectedReads).toEqual([]);
  });

  test("a server that isn't the leader responds without an index", () => {
    const server = follower();
    expect(server.tell(request)).toMatchObject([
      { type: "readIndexResponse", to: "n3", requestId: 77 },
    ]);
  });
});

test("a follower that's partitioned with the old leader can't get a read index from it", () => {
  const cluster = new Cluster({ size: 5 });
  const old = cluster.elect();
  const others = cluster.ids.filter((id) => id !== old);
  const [near = "", ...far] = others;
  for (const id of far) for (const one of [old, near]) cluster.cut(one, id);
  cluster.readIndex(near, { forward: true });
  cluster.run(2_000);
  expect(cluster.confirmedReads(near)).toEqual([]);
  expect(cluster.rejectedReads(near)).toHaveLength(1);
});

function responseTo(asked: readonly ReadIndexRequest[]) {
  const requestId = asked[0]?.requestId ?? -1;
  return { type: "readIndexResponse", from: "n2", to: "n1", term: 1, requestId } as const;
}
