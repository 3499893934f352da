// Tests every rule that depends on a majority, in every phase of a membership change and with every
// possible set of responding servers. This catches shortcuts that only work when the voters never
// change.
import { describe, expect, test } from "vitest";
import type { Configuration, Message, MembershipChange, NodeId } from "../../src/index.ts";
import {
  acknowledgement,
  append,
  configurationEntry,
  leading,
  step,
  tickAfter,
} from "../rules/situations.ts";
import { bytes, entryOf, LoneServer } from "../support/lone-server.ts";

/** The server under test is n1. Any server that isn't a voter starts as a learner. */
const servers = ["n1", "n2", "n3", "n4", "n5"];

/** The voters before and after each change. For example, "123" means n1, n2 and n3. */
const singleSteps = [
  { from: "1", to: "12" },
  { from: "12", to: "123" },
  { from: "123", to: "1234" },
  { from: "1234", to: "123" },
  { from: "123", to: "12" },
  { from: "123", to: "23" },
  { from: "12", to: "2" },
];
const jointSteps = [
  { from: "1", to: "123" },
  { from: "123", to: "1" },
  { from: "123", to: "124" },
  { from: "123", to: "145" },
  { from: "123", to: "345" },
  { from: "123", to: "12345" },
  { from: "12345", to: "123" },
];

type Change = { readonly from: string; readonly to: string };
/**
 * Delivers responses from the servers in `responding`, and returns true if the rule treated them as
 * a majority.
 */
type Rule = (server: LoneServer, responding: readonly NodeId[]) => boolean;
type Options = ConstructorParameters<typeof LoneServer>[0];

const leaderRules: [string, Rule, Options][] = [
  ["commits an entry", commits, {}],
  ["confirms a read", confirmsRead, {}],
  ["holds a lease", holdsLease, {}],
  ["passes CheckQuorum", staysLeader, {}],
  ["rejects a pre-vote", rejectsPreVote, { protection: { checkQuorum: false } }],
];

describe.each(leaderRules)("a leader %s", (_name, rule, options) => {
  test.each(singleSteps)(
    "with a majority of $to once the change from $from is proposed",
    (change) => {
      const start = () => changing(change, options);
      expect(sufficientSets(start, rule)).toEqual(majoritiesOf(change.to));
    },
  );

  test.each(jointSteps)(
    "with majorities of both $from and $to during joint consensus",
    (change) => {
      const start = () => changing(change, options);
      expect(sufficientSets(start, rule)).toEqual(majoritiesOf(change.from, change.to));
    },
  );

  test.each(jointSteps)("with a majority of $to once it has dropped $from", (change) => {
    const start = () => acknowledgedByAll(changing(change, options));
    expect(sufficientSets(start, rule)).toEqual(majoritiesOf(change.to));
  });
});

describe.each(servers.slice(1))("a leader confirms a read forwarded by %s", (reader) => {
  const rule: Rule = (server, responding) => confirmsForwardedRead(server, reader, responding);
  /**
   * The leader doesn't need any responses if it and the reader already form a majority of each
   * group.
   */
  const expected = (...groups: string[]) =>
    isMajority(["n1", reader], groups) ? setsOfPeers : majoritiesOf(...groups);

  test.each(singleSteps)(
    "with a majority of $to once the change from $from is proposed",
    (change) => {
      expect(sufficientSets(() => changing(change), rule)).toEqual(expected(change.to));
    },
  );

  test.each(jointSteps)(
    "with majorities of both $from and $to during joint consensus",
    (change) => {
      expect(sufficientSets(() => changing(change), rule)).toEqual(
        expected(change.from, change.to),
      );
    },
  );

  test.each(jointSteps)("with a majority of $to once it has dropped $from", (change) => {
    const start = () => acknowledgedByAll(changing(change));
    expect(sufficientSets(start, rule)).toEqual(expected(change.to));
  });
});

test.each(jointSteps)(
  "a leader of $from and $to only counts itself after its own write",
  (change) => {
    const withoutOwnDisk: Rule = (server, responding) => {
      server.raft.propose(bytes("x"));
      server.ready();
      for (const peer of responding) step(server, acknowledgement(server, peer));
      const { commitIndex, lastIndex } = server.raft.status();
      return commitIndex === lastIndex;
    };
    const expected = setsOfPeers.filter((peers) => isMajority(peers, [change.from, change.to]));
    expect(sufficientSets(() => changing(change), withoutOwnDisk)).toEqual(expected);
  },
);

// Two concurrent single-server changes could produce two majorities that don't overlap.
describe.each([false, true])("while a single-server change is uncommitted (force: %s)", (force) => {
  test.each<MembershipChange>([
    { type: "promote", id: "n5" },
    { type: "demote", id: "n2" },
    { type: "remove", id: "n2" },
  ])("a leader refuses to $type $id", (change) => {
    const { raft } = changing({ from: "123", to: "1234" });
    const result = raft.proposeConfiguration({ changes: [change], force });
    expect(result).toMatchObject({ accepted: false, reason: "changeInProgress" });
  });
});

const candidateRules: [string, Rule][] = [
  ["a pre-vote", winsPreVote],
  ["an election", winsElection],
  ["a transfer election", winsTransfer],
];

describe.each(candidateRules)("a server wins %s", (_name, rule) => {
  test.each(singleSteps)("with a majority of $to even though only $from is committed", (change) => {
    const start = () => received(change, configurationOf(change.to), 1);
    expect(sufficientSets(start, rule)).toEqual(majoritiesOf(change.to));
  });

  describe.each([
    ["is not committed", (change: Change) => received(change, jointOf(change), 1)],
    ["is committed", (change: Change) => received(change, jointOf(change), 2)],
    ["was read from its disk", restarted],
    ["came with a snapshot", installed],
  ])("if the joint configuration %s", (_how, start) => {
    test.each(jointSteps)("with majorities of both $from and $to", (change) => {
      const sets = sufficientSets(() => start(change), rule);
      expect(sets).toEqual(majoritiesOf(change.from, change.to));
    });
  });

  test.each(jointSteps)("with a majority of $from after the change to $to is undone", (change) => {
    expect(sufficientSets(() => undone(change), rule)).toEqual(majoritiesOf(change.from));
  });
});

// Sets of servers

const setsOfPeers: NodeId[][] = Array.from({ length: 16 }, (_, bits) =>
  servers.slice(1).filter((_peer, place) => bits & (1 << place)),
);

function sufficientSets(start: () => LoneServer, rule: Rule): NodeId[][] {
  return setsOfPeers.filter((responding) => rule(start(), responding));
}

/** Returns every set of peers that forms a majority of each group when combined with n1. */
function majoritiesOf(...groups: string[]): NodeId[][] {
  return setsOfPeers.filter((peers) => isMajority(["n1", ...peers], groups));
}

function isMajority(ids: readonly NodeId[], groups: readonly string[]): boolean {
  return groups.every((group) => {
    const present = idsOf(group).filter((id) => ids.includes(id));
    return present.length > group.length / 2;
  });
}

function idsOf(group: string): NodeId[] {
  return servers.filter((id) => group.includes(id.slice(1)));
}

function configurationOf(group: string): Configuration {
  const voters = idsOf(group);
  return { voters, learners: servers.filter((id) => !voters.includes(id)) };
}

function jointOf({ from, to }: Change): Configuration {
  return { ...configurationOf(to), outgoing: idsOf(from) };
}

// Starting states

/** Returns a leader that has just heard from all of its peers and then proposed the change. */
function changing({ from, to }: Change, options?: Options): LoneServer {
  const server = leading({ configuration: configurationOf(from), ...options });
  exchangeHeartbeats(server, servers);
  const added = idsOf(to).filter((id) => !idsOf(from).includes(id));
  const removed = idsOf(from).filter((id) => !idsOf(to).includes(id));
  const changes: MembershipChange[] = [
    ...added.map((id) => ({ type: "promote", id }) as const),
    ...removed.map((id) => ({ type: "demote", id }) as const),
  ];
  server.raft.proposeConfiguration({ changes });
  server.messages();
  return server;
}

function acknowledgedByAll(server: LoneServer): LoneServer {
  const { lastIndex } = server.raft.status();
  for (const peer of servers.slice(1)) server.tell(acknowledgement(server, peer, lastIndex));
  return server;
}

/** Returns a follower whose second log entry contains the configuration `next`. */
function received({ from }: Change, next: Configuration, leaderCommit: number): LoneServer {
  const server = new LoneServer({ configuration: configurationOf(from) });
  server.tell({ ...append, entries: [entryOf(1, 1), configurationEntry(2, next)], leaderCommit });
  return server;
}

function restarted(change: Change): LoneServer {
  const { disk } = received(change, jointOf(change), 1);
  return new LoneServer({ configuration: configurationOf(change.from), log: disk, term: 1 });
}

function installed(change: Change): LoneServer {
  const server = received(change, configurationOf(change.from), 1);
  server.raft.snapshotInstalled({ index: 9, term: 1, configuration: jointOf(change) });
  return server;
}

function undone(change: Change): LoneServer {
  const server = received(change, jointOf(change), 1);
  server.tell({ ...append, term: 2, entries: [entryOf(1, 1), entryOf(2, 2)] });
  return server;
}

// Rules that depend on a majority

function commits(server: LoneServer, responding: readonly NodeId[]): boolean {
  server.raft.propose(bytes("x"));
  server.messages();
  const { lastIndex } = server.raft.status();
  for (const peer of responding) step(server, acknowledgement(server, peer));
  return server.raft.status().commitIndex >= lastIndex;
}

function confirmsRead(server: LoneServer, responding: readonly NodeId[]): boolean {
  server.raft.readIndex();
  const first = server.ready();
  respond(server, first.messages, responding);
  return [...first.confirmedReads, ...server.ready().confirmedReads].length > 0;
}

function confirmsForwardedRead(
  server: LoneServer,
  from: NodeId,
  responding: readonly NodeId[],
): boolean {
  const first = server.tell({ type: "readIndexRequest", from, term: 1, requestId: 1 });
  respond(server, first, responding);
  return [...first, ...server.messages()].some(({ type }) => type === "readIndexResponse");
}

function holdsLease(server: LoneServer, responding: readonly NodeId[]): boolean {
  confirmsRead(server, responding);
  return server.raft.lease !== undefined;
}

function staysLeader(server: LoneServer, responding: readonly NodeId[]): boolean {
  for (let round = 0; round < 8; round += 1) exchangeHeartbeats(server, responding);
  return server.raft.isLeader;
}

function rejectsPreVote(server: LoneServer, responding: readonly NodeId[]): boolean {
  staysLeader(server, responding);
  const request = { from: "n2", term: 1, campaignTerm: 2, lastLogIndex: 9, lastLogTerm: 1 };
  const sent = server.tell({ type: "preVoteRequest", ...request });
  return sent.some((message) => message.type === "preVoteResponse" && !message.granted);
}

function winsPreVote(server: LoneServer, responding: readonly NodeId[]): boolean {
  const { term } = server.raft.status();
  tickAfter(server, server.raft.nextDeadline() - server.now);
  respond(server, server.ready().messages, responding);
  return server.raft.status().term > term;
}

function winsElection(server: LoneServer, responding: readonly NodeId[]): boolean {
  winsPreVote(server, servers);
  respond(server, server.messages(), responding);
  return server.raft.isLeader;
}

function winsTransfer(server: LoneServer, responding: readonly NodeId[]): boolean {
  const { term } = server.raft.status();
  respond(server, server.tell({ type: "timeoutNow", from: "n2", term }), responding);
  return server.raft.isLeader;
}

function exchangeHeartbeats(server: LoneServer, responding: readonly NodeId[]): void {
  tickAfter(server, 50);
  respond(server, server.messages(), responding);
}

/**
 * Grants votes and responds to heartbeats on behalf of `responding`. Append requests are ignored,
 * so that a membership change stays uncommitted.
 */
function respond(server: LoneServer, sent: readonly Message[], responding: readonly NodeId[]) {
  for (const request of sent.filter(({ to }) => responding.includes(to))) {
    const header = { from: request.to, term: request.term };
    if (request.type === "heartbeatRequest") {
      step(server, { type: "heartbeatResponse", ...header, round: request.round });
    } else if (request.type === "preVoteRequest") {
      const { campaignTerm } = request;
      step(server, { type: "preVoteResponse", ...header, campaignTerm, granted: true });
    } else if (request.type === "voteRequest") {
      step(server, { type: "voteResponse", ...header, granted: true });
    }
  }
}
