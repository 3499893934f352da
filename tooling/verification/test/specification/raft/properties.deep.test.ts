// Each property finds a mistake that is planted in the specification. A property that found no
// mistake would say nothing about the rules.
import { join } from "node:path";
import { expect, test } from "vitest";
import { copyWithMistake } from "../../../src/specification/planted.ts";
import { simulate } from "../../../src/specification/quint.ts";
import { FOLDER, raft } from "../../../src/specification/raft/comparison.ts";

const mistakes = [
  {
    property: "electionSafety",
    name: "a vote leaves before it is durable",
    story: "a crash loses a vote",
    file: "disk.qnt",
    correct: "VoteResponse(_) => true",
    wrong: "VoteResponse(_) => false",
  },
  {
    property: "logMatching",
    name: "a follower compares only the index of the previous entry",
    story: "figure 3.7",
    file: "replication.qnt",
    correct: "not(s.log.holds(prev))",
    wrong: "s.log.length() < prev.index",
  },
  {
    property: "leaderCompleteness",
    name: "a leader commits an entry of an old term by counting",
    story: "figure 3.7",
    file: "replication.qnt",
    correct: "isStored and s.log.idAt(index).term == s.term",
    wrong: "isStored",
  },
  {
    property: "stateMachineSafety",
    name: "a heartbeat commits the entries of an old leader on a new disk",
    story: "an old leader fills a new disk",
    file: "replication.qnt",
    correct: "s.log.lastId().term == m.term",
    wrong: "true",
  },
  {
    property: "lostDisksLoseNoCommit",
    name: "a new disk counts",
    story: "a voter loses its disk",
    file: "additions.qnt",
    correct: "c.incarnations.get(id) == incarnation",
    wrong: "true",
  },
  {
    property: "oneCluster",
    name: "a majority bootstraps a cluster",
    story: "an initial voter loses its disk",
    file: "additions.qnt",
    correct: "INITIAL_VOTERS.subseteq(ids)",
    wrong: "ids.isMajority(INITIAL_VOTERS)",
  },
  {
    property: "promisesAreKept",
    name: "a closed connection makes a server campaign during its promise",
    story: "advice during a promise",
    file: "additions.qnt",
    correct: "timerAt: s.promisedUntil }",
    wrong: "timerAt: 0 }",
  },
  {
    property: "readsAreLinearizable",
    name: "the request of a new disk confirms a read",
    story: "a new disk reads at an old leader",
    file: "reads.qnt",
    correct: "s.isFromCountedDisk(m),",
    wrong: "",
  },
  {
    property: "readsAreLinearizable",
    name: "a request needs only the majority of the new voters",
    story: "an old leader promotes a reader",
    file: "reads.qnt",
    correct: "s.log.configuration().isQuorum(Set(s.id, m.sender))",
    wrong: "Set(s.id, m.sender).isMajority(s.log.configuration().voters)",
  },
  {
    property: "readsAreLinearizable",
    name: "a request gets a response before the leader's first commit",
    story: "reads during a transfer",
    file: "reads.qnt",
    correct: "s.hasReadIndex() and s.isConfirmedByRequest(m)",
    wrong: "s.isConfirmedByRequest(m)",
  },
  {
    property: "readsAreLinearizable",
    name: "a restart repeats the number of a request",
    story: "a copy of a request outlasts a restart",
    file: "cluster.qnt",
    correct: "lastRequest: s.lastRequest",
    wrong: "lastRequest: 0",
  },
];

test("every property has a mistake", () => {
  const properties = mistakes.map(({ property }) => property);
  expect(new Set(properties)).toEqual(new Set(raft.simulation.invariants));
});

test.for(mistakes)("$property finds that $name", ({ property, story, ...mistake }) => {
  using copy = copyWithMistake(FOLDER, mistake);
  const { violated } = simulate({
    file: join(copy.path, "runs.qnt"),
    init: `initStory("${story}")`,
    step: "stepStories",
    invariants: [property],
    seed: 1,
    runs: 1,
    steps: 150,
  });
  expect(violated).toEqual([property]);
});
