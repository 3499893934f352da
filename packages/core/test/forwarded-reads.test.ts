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

describe("at a follower", () => {
  test("a read is rejected unless it may be forwarded, and without a leader in any case", () => {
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

  test("all reads of a turn share one request, and its response confirms them all", () => {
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

  test("reads that come later wait for a request of their own, because an earlier read index may be too low", () => {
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

  test("the response to another request confirms nothing", () => {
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

  test("the request is repeated after a heartbeat, in case it was lost", () => {
    const server = follower();
    server.raft.readIndex({ forward: true });
    const [first] = requestsIn(server.messages());
    expect(requestsIn(heartbeat(server)), "not more often than heartbeats come").toEqual([]);
    server.wait(50);
    expect(requestsIn(heartbeat(server))).toEqual([first]);
  });

  test("reads end when the leader does not respond for two election timeouts", () => {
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

  test("reads end when another server leads", () => {
    const server = follower();
    server.raft.readIndex({ forward: true });
    server.messages();
    server.raft.step(
      { type: "heartbeatRequest", from: "n3", to: "n1", term: 2, commitIndex: 0, round: 1 },
      server.now,
    );
    expect(server.raft.ready().rejectedReads).toMatchObject([{ reason: "leaderChanged" }]);
  });

  test("reads end when the leader says that it cannot respond", () => {
    const server = follower();
    server.raft.readIndex({ forward: true });
    const asked = requestsIn(server.messages());
    server.raft.step(responseTo(asked), server.now);
    expect(server.raft.ready().rejectedReads).toMatchObject([{ reason: "noResponse" }]);
  });

  test("a read over the limit of those that wait is rejected as busy", () => {
    const server = follower({ maxPendingReads: 2 });
    server.raft.readIndex({ forward: true });
    server.raft.readIndex({ forward: true });
    expect(server.raft.readIndex({ forward: true })).toMatchObject({
      accepted: false,
      reason: "busy",
    });
  });
});

describe("at the leader", () => {
  const request = { type: "readIndexRequest", from: "n3", term: 1, requestId: 77 } as const;

  test("among three voters, the response is the only message", () => {
    expect(leader().tell(request)).toEqual([
      { type: "readIndexResponse", from: "n1", to: "n3", term: 1, requestId: 77, index: 1 },
    ]);
  });

  test.each([0, 2])("a request of term %i waits until a majority confirms term 1", (term) => {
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

  test("a request from a server that is not a member is ignored", () => {
    const server = leader();
    expect(server.raft.step({ ...request, from: "n9", to: "n1" }, server.now)).toEqual({
      handled: false,
      reason: "unknownSender",
    });
  });

  test("a request beyond the limit gets a response without an index", () => {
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

  test("stepping down rejects no local read in the place of a follower's request", () => {
    const server = leader();
    server.tell({ ...request, term: 0 });
    server.raft.tick(server.now + 1000);
    expect(server.raft.status().role).toBe("follower");
    expect(server.ready().rejectedReads).toEqual([]);
  });

  test("a server that does not lead responds without an index", () => {
    const server = follower();
    expect(server.tell(request)).toMatchObject([
      { type: "readIndexResponse", to: "n3", requestId: 77 },
    ]);
  });
});

test("a follower that was cut off with the old leader gets no index from it", () => {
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
