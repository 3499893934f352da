// Tests read leases with several holders, in every role and with every amount of lag. This catches
// shortcuts that only work when there's a single holder and it's a voter.
import { describe, expect, test } from "vitest";
import type { MembershipChange, Message, NodeId } from "../../src/index.ts";
import { READ_LEASE_MS } from "../../src/internal.ts";
import { acknowledgement, leading, step, tickAfter } from "../rules/situations.ts";
import { Cluster } from "../support/cluster.ts";
import { bytes, type LoneServer } from "../support/lone-server.ts";

type Role = {
  readonly name: string;
  readonly isLearner: boolean;
  /** The membership change that the leader proposes for the holder while its lease is active. */
  readonly change?: "promote" | "demote" | "remove";
};

const voter: Role = { name: "a voter", isLearner: false };
const learner: Role = { name: "a learner", isLearner: true };
const roles: Role[] = [
  voter,
  learner,
  { name: "a learner that is being promoted", isLearner: true, change: "promote" },
  { name: "a learner that is being removed", isLearner: true, change: "remove" },
  { name: "a voter that is being demoted", isLearner: false, change: "demote" },
  { name: "a voter that is being removed", isLearner: false, change: "remove" },
];

describe.each(roles)("a commit waits until $name has the entry or its lease expires", (role) => {
  test.each([
    ["as the only holder", [role]],
    ["as the first of two holders", [role, voter]],
    ["as the last of two holders", [learner, role]],
    ["between two other holders", [voter, role, learner]],
  ])("%s", (_place, rolesOfHolders) => {
    for (const holders of withEveryLag(rolesOfHolders)) {
      const expected = newIndexes.map((index) => earliestSafeCommitMs(holders, index));
      expect({ holders, commitsMs: commitTimes(holders) }).toEqual({
        holders,
        commitsMs: expected,
      });
    }
  });
});

/**
 * Ways in which a holder can lag. Each function returns true if a message to the holder should be
 * dropped.
 */
const lags: [string, (message: Message) => boolean][] = [
  ["receives everything", () => false],
  ["receives only entries", ({ type }) => type !== "appendRequest"],
  ["receives everything except entries", ({ type }) => type === "appendRequest"],
  ["receives nothing", () => true],
];

describe.each(lags)("no server serves a stale read while a holder that %s", (_lag, isLost) => {
  test.each(roles)("is $name", (role) => {
    const cluster = allHolding(role);
    cluster.loseMessages((message) => message.to === "s3" && isLost(message));
    const changes = changesOf({ id: "s3", role });
    if (changes.length > 0) cluster.proposeConfiguration("s1", { changes });
    expect(staleReadersOfWriteAt(cluster, "s1")).toEqual([]);
  });

  test.each([
    { name: "a voter", id: "s3", role: voter },
    { name: "a learner", id: "s3", role: learner },
    { name: "the leader", id: "s1", role: voter },
  ])("was $name in the previous term", ({ id, role }) => {
    const cluster = allHolding(role);
    cluster.loseMessages((message) => message.to === id && isLost(message));
    cluster.transferLeadership("s1", "s2");
    cluster.runUntil(() => cluster.leader() === "s2");
    expect(staleReadersOfWriteAt(cluster, "s2")).toEqual([]);
  });
});

/** Every case starts with an election, so short timeouts keep the tests fast. */
const timing = { heartbeatMs: 10, electionTimeoutMs: [40, 60] } as const;

function changesOf({ id, role }: { id: NodeId; role: Role }): MembershipChange[] {
  return role.change === undefined ? [] : [{ type: role.change, id }];
}

// Helpers for testing a single leader, n1, with the test acting as the holders

/**
 * Voters that don't hold a lease and persist every entry immediately. Together with n1, they form a
 * majority.
 */
const promptVoters = ["n2", "n3"];
/** The indexes of the entries that the leader appends while the leases are active. */
const newIndexes = [2, 3];
/**
 * When each holder renews its lease, chosen so that the leases expire in a different order from the
 * one they were granted in.
 */
const renewalsMs = [2, 3, 1];
const WRITE_MS = 4;

type Holder = {
  readonly id: NodeId;
  readonly holderId: number;
  readonly role: Role;
  readonly renewalMs: number;
  readonly storedIndex: number;
};

/**
 * Returns every combination in which each holder has persisted none, one or both of the new
 * entries.
 */
function withEveryLag(rolesOfHolders: readonly Role[]): Holder[][] {
  let combinations: Holder[][] = [[]];
  for (const [place, role] of rolesOfHolders.entries()) {
    const holder = { id: `h${place}`, holderId: place, role, renewalMs: renewalsMs[place] ?? 0 };
    combinations = combinations.flatMap((others) =>
      [1, ...newIndexes].map((storedIndex) => [...others, { ...holder, storedIndex }]),
    );
  }
  return combinations;
}

function earliestSafeCommitMs(holders: readonly Holder[], index: number): number {
  // A leader ignores acknowledgements from a server that it's removing.
  const lacking = holders.filter(
    (each) => each.storedIndex < index || each.role.change === "remove",
  );
  return Math.max(WRITE_MS, ...lacking.map(({ renewalMs }) => renewalMs + READ_LEASE_MS));
}

/**
 * Returns the time at which each new entry commits, in milliseconds since the first leases were
 * granted.
 */
function commitTimes(holders: readonly Holder[]): number[] {
  const server = leaderOf(holders);
  const startMs = server.now;
  for (const holder of holders) askForLease(server, holder);
  for (let ms = 1; ms <= WRITE_MS; ms += 1) {
    tickAfter(server, 1);
    const renewing = holders.find(({ renewalMs }) => renewalMs === ms);
    if (renewing !== undefined) askForLease(server, renewing);
  }
  replicateTwoEntries(server, holders);
  return newIndexes.map((index) => {
    const limitMs = startMs + 2 * READ_LEASE_MS;
    while (server.raft.lastCommitted.index < index && server.now < limitMs) server.wait(1);
    return server.now - startMs;
  });
}

function leaderOf(holders: readonly Holder[]): LoneServer {
  const learners = holders.filter(({ role }) => role.isLearner).map(({ id }) => id);
  const voting = holders.filter(({ role }) => !role.isLearner).map(({ id }) => id);
  const voters = ["n1", ...promptVoters, ...voting];
  return leading({ configuration: { voters, learners }, timing });
}

function askForLease(server: LoneServer, { id, holderId }: Holder): void {
  const sent = server.tell({ type: "readIndexRequest", from: id, term: 1, requestId: 1, holderId });
  for (const { to, round } of sent.filter((message) => message.type === "heartbeatRequest")) {
    step(server, { type: "heartbeatResponse", from: to, term: 1, round });
  }
}

function replicateTwoEntries(server: LoneServer, holders: readonly Holder[]): void {
  const changes = holders.flatMap(changesOf);
  if (changes.length > 0) server.raft.proposeConfiguration({ changes });
  else server.raft.propose(bytes("x"));
  server.raft.propose(bytes("y"));
  server.messages();
  for (const id of promptVoters) step(server, acknowledgement(server, id));
  for (const { id: from, holderId, storedIndex: matchIndex } of holders) {
    step(server, { type: "appendResponse", from, term: 1, accepted: true, matchIndex, holderId });
  }
}

// Helpers for testing a whole cluster

/**
 * Returns a four-server cluster in which every server holds a lease. s1 is the leader, and s3 has
 * the given role.
 */
function allHolding({ isLearner }: Role): Cluster {
  const cluster = new Cluster({ size: 4, timing });
  cluster.electThis("s1");
  if (isLearner) cluster.proposeConfiguration("s1", { changes: [{ type: "demote", id: "s3" }] });
  cluster.runUntil(() => readEverywhere(cluster).length === cluster.ids.length, 50);
  return cluster;
}

/**
 * Performs a write, and returns the servers that could still serve a stale read after it completed.
 */
function staleReadersOfWriteAt(cluster: Cluster, leader: NodeId): NodeId[] {
  cluster.propose(leader, "x");
  const hasWrite = (id: NodeId) => cluster.applied(id).includes("x");
  const stale = new Set<NodeId>();
  for (let ms = 0; ms < READ_LEASE_MS + 10; ms += 1) {
    cluster.run(1);
    for (const id of readEverywhere(cluster)) {
      if (hasWrite(leader) && !hasWrite(id)) stale.add(id);
    }
  }
  expect(hasWrite(leader), "a holder delays a write by one lease at most").toBe(true);
  return [...stale];
}

/** Returns the servers that can currently read under a lease, and makes the others request one. */
function readEverywhere(cluster: Cluster): NodeId[] {
  const readers = cluster.ids.filter((id) => mayRead(cluster, id));
  for (const id of cluster.ids.filter((other) => !readers.includes(other))) {
    cluster.raft(id).tick(cluster.now);
    cluster.readIndex(id, { forward: true, lease: true });
  }
  return readers;
}

function mayRead(cluster: Cluster, id: NodeId): boolean {
  const { lease } = cluster.raft(id);
  if (lease === undefined) return false;
  return cluster.now < lease.until && lease.index <= cluster.status(id).lastApplied;
}
