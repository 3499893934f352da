// Tests which servers get a read lease, and how long commits wait for a lease holder. The safety
// rules for leases are tested in pitfalls/lease-reads.test.ts.
import { describe, expect, test } from "vitest";
import type { Message, ReadIndexRequest } from "../../src/index.ts";
import { bytes, LoneServer, logOf } from "../support/lone-server.ts";

const HOLDER = 7;
const CLONE = 8;

function acknowledge(server: LoneServer, from: string, holderId?: number): void {
  const { term, lastIndex: matchIndex } = server.raft.status();
  const response = { type: "appendResponse", from, term, accepted: true, matchIndex } as const;
  server.tell({ ...response, ...(holderId !== undefined && { holderId }) });
}

/** Returns a cluster's first leader, after every member has acknowledged its first entry. */
function leader(members = ["n1", "n2", "n3"]): LoneServer {
  const server = new LoneServer({ members, protection: { checkQuorum: false } });
  server.elect();
  for (const from of members.slice(1)) acknowledge(server, from);
  return server;
}

/** Appends an entry that a majority (n1 and n2) persists immediately. */
function write(server: LoneServer): void {
  server.raft.propose(bytes("x"));
  server.messages();
  acknowledge(server, "n2");
}

function leaseIndexIn(messages: readonly Message[]): number | undefined {
  const response = messages.find((message) => message.type === "readIndexResponse");
  expect(response, "the read is confirmed").toMatchObject({ index: expect.any(Number) });
  expect(Object.values({ ...response })).not.toContain(undefined);
  return response?.leaseIndex;
}

/** Requests a lease on behalf of n3, and returns the response's `leaseIndex`. */
function ask(server: LoneServer, holderId = HOLDER): number | undefined {
  const request = { type: "readIndexRequest", from: "n3", term: 1, requestId: 1 } as const;
  return leaseIndexIn(server.tell({ ...request, holderId }));
}

function commitIndexOf(server: LoneServer): number {
  return server.raft.status().commitIndex;
}

describe("a leader", () => {
  test("that succeeds another commits after 25 ms, without needing another message", () => {
    const server = new LoneServer({ term: 1, log: logOf(1) });
    server.win();
    acknowledge(server, "n2");
    server.wait(24);
    expect(commitIndexOf(server)).toBe(0);
    expect(server.raft.explain(server.now)).toMatch(/read lease .* up to 1 ms/);
    server.wait(1);
    expect(commitIndexOf(server)).toBe(2);
  });

  test("commits immediately if it's the cluster's first leader", () => {
    expect(commitIndexOf(leader())).toBe(1);
  });

  test("waits for an unresponsive holder until 25 ms after its last request", () => {
    const server = leader();
    ask(server);
    server.wait(10);
    expect(ask(server)).toBe(1);
    write(server);
    server.wait(24);
    expect(commitIndexOf(server)).toBe(1);
    server.wait(1);
    expect(commitIndexOf(server)).toBe(2);
    expect(server.raft.nextDeadline()).toBeGreaterThan(server.now);
  });

  test("commits the entries that a holder has persisted and holds back the rest", () => {
    const server = leader();
    ask(server);
    server.raft.propose(bytes("x"));
    acknowledge(server, "n3", HOLDER);
    write(server);
    write(server);
    expect(commitIndexOf(server)).toBe(2);
  });

  test("doesn't blame a lease when a commit is only waiting for a majority", () => {
    const server = leader();
    ask(server);
    server.raft.propose(bytes("x"));
    server.messages();
    expect(server.raft.explain()).not.toContain("lease");
  });

  test("doesn't wait for entries that a new holder has already acknowledged", () => {
    const server = leader();
    server.raft.propose(bytes("x"));
    server.ready();
    const acknowledgement = {
      from: "n3",
      to: "n1",
      term: 1,
      accepted: true,
      matchIndex: 2,
    } as const;
    server.raft.step({ type: "appendResponse", ...acknowledgement }, server.now);
    const request = { from: "n3", to: "n1", term: 1, requestId: 1, holderId: HOLDER };
    server.raft.step({ type: "readIndexRequest", ...request }, server.now);
    expect(leaseIndexIn(server.ready().messages)).toBe(2);
    server.completeWrites();
    expect(commitIndexOf(server)).toBe(2);
  });

  test("doesn't grant a lease to a follower that is behind", () => {
    const server = leader();
    write(server);
    expect(ask(server)).toBeUndefined();
    acknowledge(server, "n3");
    expect(ask(server)).toBe(2);
  });

  test("grants a lease once a round confirms the request, unless the member was removed", () => {
    const confirm = (isRemoved: boolean) => {
      const server = leader(["n1", "n2", "n3", "n4", "n5"]);
      server.tell({ type: "readIndexRequest", from: "n3", term: 1, requestId: 1, holderId: 1 });
      if (isRemoved) server.raft.proposeConfiguration({ changes: [{ type: "remove", id: "n3" }] });
      server.tell({ type: "heartbeatResponse", from: "n2", term: 1, round: 2 });
      return server.tell({ type: "heartbeatResponse", from: "n4", term: 1, round: 2 });
    };
    expect(leaseIndexIn(confirm(false))).toBe(1);
    expect(leaseIndexIn(confirm(true))).toBeUndefined();
  });
});

describe("another process with a holder's ID, such as a clone,", () => {
  test.each([CLONE, undefined])("can't unblock a commit (holderId: %s)", (holderId) => {
    const server = leader();
    ask(server);
    write(server);
    acknowledge(server, "n3", holderId);
    expect(commitIndexOf(server)).toBe(1);
  });

  test("only gets a lease once the holder's lease has expired", () => {
    const server = leader();
    ask(server);
    server.wait(24);
    expect(ask(server, CLONE)).toBeUndefined();
    server.wait(1);
    expect(ask(server, CLONE)).toBe(1);
  });

  test("can't help a lagging holder renew its lease", () => {
    const server = leader();
    ask(server);
    write(server);
    acknowledge(server, "n3", CLONE);
    expect(ask(server)).toBeUndefined();
  });
});

describe("a slow follower", () => {
  /**
   * Performs one write per element of `lagsMs`, while n3 requests leases and acknowledges each
   * entry with that lag. Returns how long each commit was delayed.
   */
  function delaysOf(server: LoneServer, lagsMs: readonly number[]): readonly number[] {
    return lagsMs.map((lagMs) => {
      ask(server);
      write(server);
      const isDelayed = commitIndexOf(server) < server.raft.status().lastIndex;
      server.wait(lagMs);
      acknowledge(server, "n3", HOLDER);
      server.wait(25);
      return isDelayed ? Math.min(lagMs, 25) : 0;
    });
  }
  const times = (count: number, ms: number) => Array.from({ length: count }, () => ms);

  test.each([
    { lagMs: 5, delayed: 50 },
    { lagMs: 10, delayed: 6 },
    { lagMs: 1000, delayed: 2 },
  ])("that lags by $lagMs ms delays $delayed of 50 writes", ({ lagMs, delayed }) => {
    const delays = delaysOf(leader(), times(50, lagMs));
    expect(delays.filter((ms) => ms > 0)).toHaveLength(delayed);
  });

  test("still gets leases with an average lag of exactly 5 ms", () => {
    const server = leader();
    for (const lagMs of [25, 18.125]) {
      write(server);
      server.now += lagMs;
      acknowledge(server, "n3");
    }
    expect(ask(server)).toBeDefined();
  });

  test("gets leases again after several fast writes", () => {
    const server = leader();
    delaysOf(server, times(20, 10));
    delaysOf(server, times(4, 0));
    expect(ask(server)).toBeUndefined();
    delaysOf(server, [0]);
    expect(ask(server)).toBeDefined();
  });

  test("also recovers if it has become the fastest follower", () => {
    const server = leader();
    delaysOf(server, times(20, 10));
    for (let count = 0; count < 5; count += 1) {
      expect(ask(server)).toBeUndefined();
      server.raft.propose(bytes("x"));
      server.messages();
      acknowledge(server, "n3", HOLDER);
      server.wait(25);
      acknowledge(server, "n2");
    }
    expect(ask(server)).toBeDefined();
  });

  test("is timed from the first entry it's missing, however many come after it", () => {
    const server = leader();
    for (let count = 0; count < 2; count += 1) {
      write(server);
      server.wait(25);
      write(server);
      acknowledge(server, "n3");
    }
    expect(ask(server)).toBeUndefined();
  });

  /**
   * Makes n3 stall for `lagMs` every 250 ms, with ten fast writes before each stall. Returns the
   * leader 750 ms after the first stall.
   */
  function stallFourTimes(lagMs: number): LoneServer {
    const server = leader();
    for (const stallAt of [1000, 1250, 1500, 1750]) {
      expect(ask(server)).toBeDefined();
      for (let count = 0; count < 10; count += 1) {
        write(server);
        acknowledge(server, "n3", HOLDER);
      }
      server.wait(stallAt - lagMs - server.now);
      server.raft.tick(server.now);
      write(server);
      server.wait(lagMs);
      acknowledge(server, "n3", HOLDER);
    }
    return server;
  }

  test("is refused a lease while it stalls four times a second, even if fast on average", () => {
    const server = stallFourTimes(20);
    server.wait(249);
    expect(ask(server)).toBeUndefined();
    server.wait(1);
    expect(ask(server)).toBeDefined();
  });

  test("still gets leases if it's fast on average and its stalls are short", () => {
    expect(ask(stallFourTimes(19))).toBeDefined();
  });

  test("gets another chance after 10 s without a write", () => {
    const server = leader();
    delaysOf(server, times(20, 10));
    server.wait(10_000 - 26);
    expect(ask(server)).toBeUndefined();
    server.wait(1);
    expect(ask(server)).toBeDefined();
  });
});

describe("a follower", () => {
  const heartbeat = { type: "heartbeatRequest", from: "n2", commitIndex: 0, round: 0 } as const;

  function follower(options: ConstructorParameters<typeof LoneServer>[0] = {}): LoneServer {
    const server = new LoneServer({ term: 1, log: logOf(1), ...options });
    server.tell({ ...heartbeat, term: 1 });
    return server;
  }

  function request(server: LoneServer, ...leases: readonly boolean[]): ReadIndexRequest {
    for (const lease of leases) server.raft.readIndex({ forward: true, lease });
    const [sent] = server.messages();
    if (sent?.type !== "readIndexRequest") throw new Error("no request was sent");
    return sent;
  }

  function grant(server: LoneServer, { requestId }: ReadIndexRequest, leaseIndex?: number): void {
    const response = { type: "readIndexResponse", from: "n2", term: 1, index: 1 } as const;
    server.tell({ ...response, requestId, ...(leaseIndex !== undefined && { leaseIndex }) });
  }

  test("requests a lease if any read in a batch wants one, always with the same holder ID", () => {
    const server = follower();
    const requests = [[false], [true, false], [false], [true]].map((leases) => {
      const sent = request(server, ...leases);
      grant(server, sent);
      return sent;
    });
    const holderId = requests[1]?.requestId;
    expect(requests.map((sent) => sent.holderId)).toEqual([
      undefined,
      holderId,
      undefined,
      holderId,
    ]);
    expect(requests[0]).not.toHaveProperty("holderId");
    expect(server.raft.lease, "none was granted").toBeUndefined();
  });

  test("includes its holder ID in acknowledgements once it has requested a lease", () => {
    const server = follower();
    const probe = { from: "n2", term: 1, prevLogIndex: 1, prevLogTerm: 1, leaderCommit: 1 };
    const append = () => server.tell({ type: "appendRequest", ...probe, entries: [] });
    expect(append()[0]).not.toHaveProperty("holderId");
    const { holderId } = request(server, true);
    expect(append()).toMatchObject([{ accepted: true, holderId }]);
  });

  test.each([
    { roundTripMs: 19, asks: true },
    { roundTripMs: 20, asks: false },
  ])("with a $roundTripMs ms round trip requests a 20 ms lease: $asks", ({ roundTripMs, asks }) => {
    const server = follower({ reads: { maxClockDrift: 0.2 } });
    const first = request(server, true);
    server.wait(roundTripMs);
    grant(server, first);
    expect("holderId" in request(server, true)).toBe(asks);
  });

  test("doesn't ask for a lease when it retries a request", () => {
    const server = follower();
    const { holderId: _, ...repeated } = request(server, true);
    server.wait(50);
    expect(server.tell({ ...heartbeat, term: 1 })).toEqual([repeated]);
  });

  test("must apply up to the granted index, even if its log is shorter", () => {
    const server = follower();
    grant(server, request(server, true), 9);
    expect(server.raft.lease).toEqual({ index: 9, until: 22.5 });
  });

  test("loses its lease when the term changes, and ignores grants from earlier terms", () => {
    const server = follower();
    grant(server, request(server, true), 1);
    const pending = request(server, true);
    server.raft.step({ ...heartbeat, to: "n1", term: 2 }, server.now);
    expect(server.raft.lease).toBeUndefined();
    grant(server, pending, 1);
    expect(server.raft.lease).toBeUndefined();
  });
});

describe("a sole voter", () => {
  const endless = Number.POSITIVE_INFINITY;

  test("has a lease that never expires, even if there are learners", () => {
    const server = leader(["n1"]);
    expect(server.raft.lease).toEqual({ index: 1, until: endless });
    server.raft.proposeConfiguration({ changes: [{ type: "addLearner", id: "n2" }] });
    server.messages();
    expect(server.raft.lease).toEqual({ index: 2, until: endless });
  });

  test("doesn't have a lease until it has committed an entry in its term", () => {
    const server = new LoneServer({ members: ["n1"], term: 1, log: logOf(1) });
    server.win();
    expect(server.raft.isLeader).toBe(true);
    expect(server.raft.lease).toBeUndefined();
  });

  test("loses its lease when it stops being leader", () => {
    const server = leader(["n1"]);
    server.raft.suspend();
    expect(server.raft.lease).toBeUndefined();
  });

  test("doesn't have a lease until the other voter's removal is committed", () => {
    const server = leader(["n1", "n2"]);
    expect(server.raft.lease).toBeUndefined();
    server.raft.proposeConfiguration({ changes: [{ type: "remove", id: "n2" }] });
    expect(server.raft.lease).toBeUndefined();
    server.messages();
    expect(server.raft.lease?.until).toBe(endless);
  });

  test.each([
    { members: ["n1", "n2", "n3"], removed: ["n2", "n3"], name: "in a joint configuration" },
    { members: ["n1", "n2"], removed: ["n1"], name: "other than the leader" },
  ])("$name doesn't give the leader a lease", ({ members, removed }) => {
    const server = leader(members);
    const changes = removed.map((id) => ({ type: "remove", id }) as const);
    server.raft.proposeConfiguration({ changes });
    server.messages();
    const response = { from: "n2", to: "n1", term: 1, accepted: true, matchIndex: 2 } as const;
    server.raft.step({ type: "appendResponse", ...response }, server.now);
    expect(commitIndexOf(server)).toBe(2);
    expect(server.raft.lease).toBeUndefined();
  });
});
