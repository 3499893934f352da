// Tests based on three figures in the Raft paper: figure 2 (the summary of the algorithm), figure 7
// (the follower logs that a new leader may find) and figure 8 (why entries from earlier terms can't
// be committed by counting replicas).
import { describe, expect, test } from "vitest";
import { Cluster } from "../support/cluster.ts";
import { bytes, entryOf, LoneServer, logOf } from "../support/lone-server.ts";

const accepted = { type: "appendResponse", accepted: true } as const;

function offer(
  term: number,
  prevLogIndex: number,
  prevLogTerm: number,
  entries = logOf(),
  leaderCommit = 0,
) {
  return {
    type: "appendRequest",
    from: "n2",
    term,
    prevLogIndex,
    prevLogTerm,
    entries,
    leaderCommit,
  } as const;
}

function ask(term: number, lastLogIndex: number, lastLogTerm: number) {
  return {
    type: "voteRequest",
    from: "n2",
    term,
    lastLogIndex,
    lastLogTerm,
    isTransfer: false,
  } as const;
}

describe("figure 2, RequestVote", () => {
  test("figure 2, RequestVote 1: reply false if the term is stale", () => {
    expect(new LoneServer({ term: 3 }).tell(ask(2, 9, 2))).toMatchObject([
      { granted: false, term: 3 },
    ]);
  });

  test("figure 2, RequestVote 2: vote for an up-to-date log unless voted for another", () => {
    expect(new LoneServer({ term: 3 }).tell(ask(3, 0, 0))).toMatchObject([{ granted: true }]);
    expect(new LoneServer({ term: 3, votedFor: "n2" }).tell(ask(3, 0, 0))).toMatchObject([
      { granted: true },
    ]);
    expect(new LoneServer({ term: 3, votedFor: "n3" }).tell(ask(3, 0, 0))).toMatchObject([
      { granted: false },
    ]);
    expect(new LoneServer({ term: 3, log: logOf(1) }).tell(ask(3, 0, 0))).toMatchObject([
      { granted: false },
    ]);
  });
});

describe("figure 2, AppendEntries", () => {
  test("figure 2, AppendEntries 1: reply false if the term is stale", () => {
    expect(new LoneServer({ term: 3 }).tell(offer(2, 0, 0, logOf(2)))).toMatchObject([
      { accepted: false, term: 3 },
    ]);
  });

  test("figure 2, AppendEntries 2: reply false if the previous entry doesn't match", () => {
    const server = new LoneServer({ term: 3, log: logOf(1, 2) });
    expect(server.tell(offer(3, 3, 2))).toMatchObject([{ accepted: false }]);
    expect(server.tell(offer(3, 2, 1))).toMatchObject([{ accepted: false }]);
    expect(server.tell(offer(3, 2, 2))).toMatchObject([{ accepted: true }]);
  });

  test("figure 2, AppendEntries 3: delete a conflicting entry and all that follow it", () => {
    const server = new LoneServer({ term: 3, log: logOf(1, 2, 2) });
    server.tell(offer(3, 1, 1, [entryOf(2, 3)]));
    expect(server.disk.map(({ term }) => term)).toEqual([1, 3]);
  });

  test("figure 2, AppendEntries 4: append any entries that aren't already in the log", () => {
    const server = new LoneServer({ term: 1, log: logOf(1, 1) });
    server.raft.step({ ...offer(1, 0, 0, logOf(1, 1, 1)), to: "n1" }, 0);
    expect(server.ready().write).toMatchObject({
      truncateFrom: undefined,
      entries: [{ index: 3 }],
    });
  });

  test("figure 2, AppendEntries 5: commit up to min(leaderCommit, last new entry)", () => {
    const server = new LoneServer({ term: 1, log: logOf(1, 1, 1) });
    server.tell(offer(2, 1, 1, [], 3));
    expect(server.raft.status().commitIndex).toBe(1);
    server.tell(offer(2, 3, 1, [], 2));
    expect(server.raft.status().commitIndex).toBe(2);
  });
});

describe("figure 2, rules for servers", () => {
  test("figure 2, all servers: apply committed entries", () => {
    const server = new LoneServer();
    server.tell(offer(1, 0, 0, logOf(1, 1), 2));
    expect(server.raft.status()).toMatchObject({ commitIndex: 2, lastApplied: 2 });
  });

  test("figure 2, all servers: become a follower on seeing a higher term", () => {
    const server = new LoneServer();
    server.elect();
    server.tell({ type: "heartbeatResponse", from: "n3", term: 8, round: 1 });
    expect(server.raft.status()).toMatchObject({ role: "follower", term: 8 });
  });

  test("figure 2, followers: respond to candidates and leaders", () => {
    const server = new LoneServer();
    expect(server.tell(ask(1, 0, 0))).toMatchObject([{ type: "voteResponse" }]);
    expect(server.tell(offer(1, 0, 0))).toMatchObject([{ type: "appendResponse" }]);
  });

  test("figure 2, candidates: become a follower on an append from the new leader", () => {
    const server = new LoneServer({ protection: { preVote: false } });
    server.wait(225);
    server.tell(offer(1, 0, 0, logOf(1)));
    expect(server.raft.status()).toMatchObject({ role: "follower", leaderId: "n2", lastIndex: 1 });
  });

  test("figure 2, leaders: keep sending heartbeats while idle", () => {
    const server = new LoneServer();
    server.elect();
    const kinds = server.wait(200).map(({ type }) => type);
    expect(kinds.filter((type) => type === "heartbeatRequest")).toHaveLength(4 * 2);
  });

  test("figure 2, leaders: send a lagging follower the entries starting at nextIndex", () => {
    const server = new LoneServer({ members: ["n1", "n2"] });
    server.elect();
    server.tell({ ...accepted, from: "n2", term: 1, matchIndex: 1 });
    server.raft.propose(bytes("x"));
    expect(server.messages()).toMatchObject([
      { type: "appendRequest", prevLogIndex: 1, entries: [{ index: 2 }] },
    ]);
  });

  test("figure 2, leaders: commit the highest current-term entry that a majority has", () => {
    const server = new LoneServer({ members: ["n1", "n2", "n3", "n4", "n5"] });
    server.elect();
    for (let count = 0; count < 5; count++) server.raft.propose(bytes("x"));
    server.messages();
    for (const [from, matchIndex] of [
      ["n2", 2],
      ["n3", 5],
      ["n4", 3],
      ["n5", 1],
    ] as const) {
      server.tell({ ...accepted, from, term: 1, matchIndex });
    }
    expect(server.raft.status().commitIndex).toBe(3);
  });
});

/** The terms of the entries in the log of figure 7's leader, which is elected for term 8. */
const leaderTerms = [1, 1, 1, 4, 4, 5, 5, 6, 6, 6];

describe("figure 7: every follower's log ends up matching the leader's", () => {
  test.each([
    ["a", "is missing one entry", [1, 1, 1, 4, 4, 5, 5, 6, 6]],
    ["b", "is missing many entries", [1, 1, 1, 4]],
    ["c", "has one extra entry", [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 6]],
    ["d", "has two extra entries from a later term", [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 7, 7]],
    ["e", "has both missing and extra entries", [1, 1, 1, 4, 4, 4, 4]],
    ["f", "has uncommitted entries from two other terms", [1, 1, 1, 2, 2, 2, 3, 3, 3, 3, 3]],
  ])("figure 7 (%s) a follower that %s", (_, __, followerTerms) => {
    const members = ["n1", "n2"];
    const leader = new LoneServer({ members, log: logOf(...leaderTerms), term: 7 });
    const follower = new LoneServer({ id: "n2", members, log: logOf(...followerTerms), term: 7 });
    leader.elect();
    let requests = leader.wait(50);
    for (let round = 0; round < 20 && requests.length > 0; round++) {
      requests = requests
        .flatMap((request) => follower.tell(request))
        .flatMap((response) => leader.tell(response));
    }
    expect(follower.disk.map(({ term }) => term)).toEqual([...leaderTerms, 8]);
    expect(follower.disk).toEqual(leader.disk);
  });
});

describe("figure 8", () => {
  const members = ["n1", "n2", "n3", "n4", "n5"];

  test("figure 8 (c) an entry from an earlier term isn't committed, even on a majority", () => {
    const s1 = new LoneServer({ members, term: 3, log: logOf(1, 2) });
    s1.elect();
    for (const from of ["n2", "n3"]) s1.tell({ ...accepted, from, term: 4, matchIndex: 2 });
    expect(s1.raft.status().commitIndex).toBe(0);
  });

  test("figure 8 (d) a server with a later entry can still win and overwrite it", () => {
    const voter = new LoneServer({
      id: "n3",
      members,
      term: 4,
      log: logOf(1, 2),
      protection: { leaderLease: false },
    });
    const request = {
      type: "voteRequest",
      from: "n5",
      term: 5,
      lastLogIndex: 2,
      lastLogTerm: 3,
      isTransfer: false,
    } as const;
    expect(voter.tell(request)).toMatchObject([{ granted: true }]);
    voter.tell({ ...offer(5, 1, 1, [entryOf(2, 3)]), from: "n5" });
    expect(voter.disk.map(({ term }) => term)).toEqual([1, 3]);
  });

  test("figure 8 (e) once a current-term entry is on a majority, both entries are safe", () => {
    const s1 = new LoneServer({ members, term: 3, log: logOf(1, 2) });
    s1.elect();
    for (const from of ["n2", "n3"]) s1.tell({ ...accepted, from, term: 4, matchIndex: 3 });
    expect(s1.raft.status().commitIndex).toBe(3);
    const voter = new LoneServer({
      id: "n3",
      members,
      term: 4,
      log: logOf(1, 2, 4),
      protection: { leaderLease: false },
    });
    const request = {
      type: "voteRequest",
      from: "n5",
      term: 5,
      lastLogIndex: 2,
      lastLogTerm: 3,
      isTransfer: false,
    } as const;
    expect(voter.tell(request)).toMatchObject([{ granted: false, reason: "logBehind" }]);
  });

  test("figure 8 in a cluster: no leader ever overwrites an applied entry", () => {
    const cluster = new Cluster({ size: 5, protection: { preVote: false, leaderLease: false } });
    for (const id of ["s1", "s5", "s1", "s5"]) {
      cluster.electThis(id);
      cluster.propose(id, `of ${id} in term ${cluster.status(id).term}`);
      cluster.run(1);
    }
    cluster.run(1_000);
    const applied = new Set(cluster.ids.map((id) => cluster.applied(id).join()));
    expect(applied.size).toBe(1);
  });
});
