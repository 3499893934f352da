// Statuses of the nodes of one cluster, in the situations that the page must explain.
import type { Election, NodeStatus } from "../src/picture.ts";

export const election: Election = {
  term: 5,
  leaderId: "n3",
  previousLeaderId: "n2",
  reason: "leaderSilent",
  silentMs: 214,
  rounds: 1,
  asked: ["n1", "n2"],
  votes: ["n1", "n3"],
  refusals: [],
  startedAtMs: 80_214,
  wonAtMs: 80_238,
  committedAtMs: 80_900,
  pauseMs: 900,
};

export const membersOf = (
  ...states: NodeStatus["members"][number]["state"][]
): NodeStatus["members"] =>
  states.map((state, at) => ({
    id: `n${at + 1}`,
    voter: true,
    http: `http://n${at + 1}.example`,
    state,
  }));

export const calm: NodeStatus = {
  cluster: "shop",
  clusterId: "5f0c2a9e41d7b386",
  id: "n3",
  timeMs: 100_000,
  role: "leader",
  term: 5,
  leader: { id: "n3" },
  commitIndex: 22_866,
  electionTimeoutMs: [150, 300],
  tolerates: 1,
  problems: [],
  lastElection: election,
  members: membersOf("ok", "ok", "ok"),
};
export const degraded: NodeStatus = {
  ...calm,
  tolerates: 0,
  members: membersOf("ok", "silent", "ok"),
};
export const following: NodeStatus = {
  ...degraded,
  id: "n1",
  role: "follower",
  tolerates: undefined,
  leaderContactMs: 75,
};
export const electing: NodeStatus = {
  ...following,
  role: "preCandidate",
  leader: null,
  members: membersOf("ok", "unknown", "silent"),
};
export const alone: NodeStatus = { ...electing, members: membersOf("ok", "silent", "silent") };
