// Tests what happens when a new store receives messages meant for the store it replaced, or hears
// from a leader that has already been deposed. The tests replay traces from the models in
// tooling/verification/spin.
import { expect, test } from "vitest";
import type { Message } from "../../src/index.ts";
import { bytes, LoneServer, text } from "../support/lone-server.ts";

const start = (id: string, store: string) => new LoneServer({ id, incarnation: `${id} ${store}` });
const isVoting = ({ type }: Message) => /vote/i.test(type);

/**
 * Delivers `messages` among `servers`, along with any responses they trigger. Returns the messages
 * that were delivered.
 */
function exchange(
  servers: readonly LoneServer[],
  messages: readonly Message[],
  arrives: (message: Message) => boolean = () => true,
): readonly Message[] {
  return messages.filter(arrives).flatMap((message) => {
    const sender = servers.find(({ id }) => id === message.from);
    const receiver = servers.find(({ id }) => id === message.to);
    if (sender === undefined || receiver === undefined) return [];
    const responses = receiver.tell(message, sender.raft.options.incarnation);
    return [message, ...exchange(servers, responses, arrives)];
  });
}

const timeOut = (server: LoneServer) => server.wait(server.raft.nextDeadline() - server.now);

/**
 * Elects `leader` with `voter`'s vote, then waits for any read leases from earlier leaders to
 * expire.
 */
function electLater(leader: LoneServer, voter: LoneServer): void {
  exchange([leader, voter], timeOut(leader));
  exchange([leader, voter], leader.wait(25));
}

/**
 * Returns three servers. n1 is the leader in term 1, and hasn't noticed that n2 and n3 have timed
 * out.
 */
function clusterWithSilentLeader(): readonly [LoneServer, LoneServer, LoneServer] {
  const [n1, n2, n3] = [start("n1", "a"), start("n2", "a"), start("n3", "a")];
  exchange([n1, n2, n3], timeOut(n1));
  timeOut(n2);
  timeOut(n3);
  return [n1, n2, n3];
}

/**
 * Returns n3 with a new, empty store, after the deposed leader has readmitted it and sent it
 * entries that can never be committed.
 */
function readmittedBy(deposed: LoneServer): LoneServer {
  const n3 = start("n3", "b");
  exchange([deposed, n3], timeOut(deposed));
  deposed.raft.proposeConfiguration({
    changes: [{ type: "readmit", id: "n3", incarnation: "n3 b" }],
  });
  exchange([deposed, n3], deposed.messages());
  expect(n3.raft.status().configuration.learners).toEqual(["n3"]);
  return n3;
}

test("P55 the old store's progress can't make a new one apply a deposed leader's entry", () => {
  const [n1, n2, oldN3] = clusterWithSilentLeader();
  n1.raft.propose(bytes("never committed"));
  electLater(n2, oldN3);
  expect(n2.raft.status()).toMatchObject({ role: "leader", term: 2, commitIndex: 2 });
  const n3 = readmittedBy(n1);

  exchange([n2, n3], timeOut(n2));

  expect(n3.applied.map(text)).not.toContain("never committed");
});

test("P55 a readmitted learner can't win a term that its old store already won", () => {
  const [n1, n2, oldN3] = clusterWithSilentLeader();
  exchange([n2, oldN3], timeOut(oldN3), isVoting);
  expect(oldN3.raft.status()).toMatchObject({ role: "leader", term: 2 });
  const n3 = readmittedBy(n1);
  n1.wait(1_000);

  exchange([n1, n2, n3], timeOut(n3), isVoting);

  expect(n3.raft.status()).toMatchObject({ role: "follower", term: 1 });
});

test("P55 a first leader that lost its store can't be re-elected by duplicated votes", () => {
  const [oldN1, n2, n3] = [start("n1", "a"), start("n2", "a"), start("n3", "a")];
  const delivered = exchange([oldN1, n2, n3], timeOut(oldN1), isVoting);
  expect(oldN1.raft.status()).toMatchObject({ role: "leader", term: 1 });
  const n1 = start("n1", "b");
  const duplicates = delivered.filter(({ to }) => to === "n1");
  timeOut(n1);

  exchange([n1, n2, n3], duplicates, ({ to }) => to === "n1");

  expect(n1.raft.status()).toMatchObject({ role: "candidate", term: 1 });
});

test("P86 a slow first election can't start a second cluster with a newly created store", () => {
  const [oldN1, n2, n3] = [start("n1", "a"), start("n2", "a"), start("n3", "a")];
  const delayed: Message[] = [];
  const arrivesUnless = (type: Message["type"]) => (message: Message) => {
    const isDelayed = message.type === type && message.to === "n1";
    if (isDelayed) delayed.push(message);
    return isVoting(message) && !isDelayed;
  };
  // n1 wins term 1 just after n2 has started term 2 and received n3's vote. n2 is then paused.
  exchange([oldN1, n2, n3], timeOut(oldN1), arrivesUnless("voteResponse"));
  exchange([oldN1, n2, n3], timeOut(n2), arrivesUnless("voteRequest"));
  const requestOfN2 = delayed.splice(-1);
  exchange([oldN1, n2, n3], delayed, ({ to }) => to === "n1");
  oldN1.wait(1_000);
  for (let round = 0; round < 2; round++) electLater(oldN1, n3);
  expect(oldN1.raft.status()).toMatchObject({ role: "leader", term: 3, commitIndex: 2 });

  exchange([start("n1", "b"), n2], requestOfN2);

  expect(n2.raft.status()).toMatchObject({ role: "candidate", term: 2 });
});

test("P55 a new store doesn't report the old store's entries as lost", () => {
  const [n1, n2, oldN3] = clusterWithSilentLeader();
  electLater(n2, oldN3);
  n2.wait(10);
  n2.raft.propose(bytes("committed with the old store"));
  const notices = exchange([n2, oldN3], n2.messages());
  const n3 = readmittedBy(n1);

  const heartbeats = [...notices, ...timeOut(n2)].filter(
    (message) => message.type === "heartbeatRequest" && message.to === "n3",
  );

  expect(heartbeats).toMatchObject([
    { round: 0, commitIndex: 3 },
    { round: 2, commitIndex: 3 },
  ]);
  expect(n3.raft.status().lastIndex).toBe(2);
  for (const heartbeat of heartbeats) {
    expect(n3.raft.step({ ...heartbeat, incarnation: "n2 a" }, n3.now)).toEqual({ handled: true });
  }
});

test("P55 an older copy of a store detects that it has lost acknowledged entries", () => {
  const [n1, , n3] = clusterWithSilentLeader();
  const [, , olderCopy] = clusterWithSilentLeader();
  n1.raft.propose(bytes("committed"));
  exchange([n1, n3], n1.messages());

  const heartbeats = timeOut(n1).filter(({ to }) => to === "n3");

  const results = heartbeats.map((heartbeat) => olderCopy.raft.step(heartbeat, olderCopy.now));
  expect(results).toEqual([{ handled: false, reason: "lostEntries" }]);
});

test("P55 an older copy with the same incarnation doesn't apply a deposed leader's entry", () => {
  const [n1, n2, n3] = clusterWithSilentLeader();
  const [, , olderCopy] = clusterWithSilentLeader();
  exchange([n2, n3], timeOut(n2));
  n1.raft.propose(bytes("never committed"));
  exchange([n1, olderCopy], n1.messages(), ({ to }) => to === "n3");
  expect(olderCopy.raft.status().lastIndex).toBe(2);

  const delivered = exchange([n2, olderCopy], timeOut(n2), ({ to }) => to === "n3");

  expect(delivered).toMatchObject([{ commitIndex: 2, matchIncarnation: "n3 a" }]);
  expect(olderCopy.applied.map(text)).not.toContain("never committed");
});
