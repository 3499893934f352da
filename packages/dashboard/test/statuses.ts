// Statuses of the nodes of one cluster, in the situations that the page must explain.
import type { Election, LeaderView, NodeStatus, Sample } from "../src/picture.ts";

export const election: Election = {
  term: 5,
  leaderId: "n3",
  previousLeaderId: "n2",
  previousTerm: 4,
  reason: "leaderSilent",
  silentMs: 214,
  rounds: 1,
  asked: ["n1", "n2"],
  votes: ["n1", "n3"],
  rejections: [],
  startedAtMs: 80_214,
  wonAtMs: 80_238,
  committedAtMs: 80_900,
  leaderless: { fromMs: 80_000, untilMs: 80_900 },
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
  leaderId: "n3",
  commitIndex: 22_866,
  lastIndex: 22_866,
  lastApplied: 22_866,
  electionTimeoutMs: [150, 300],
  tolerates: 1,
  conditions: [],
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
  leaderId: undefined,
  members: membersOf("ok", "unknown", "silent"),
};
export const alone: NodeStatus = { ...electing, members: membersOf("ok", "silent", "silent") };
export const healthyFollower: NodeStatus = {
  ...following,
  members: membersOf("ok", "unknown", "ok"),
};
export const wiped: NodeStatus = {
  ...alone,
  clusterId: null,
  role: "follower",
  term: 0,
  commitIndex: 0,
  lastIndex: 0,
  lastApplied: 0,
  lastElection: undefined,
};

/** Returns the view that a leader with this status sends to its followers. */
export function viewOf(leader: NodeStatus): LeaderView {
  return { ...leader, tolerates: leader.tolerates, contactTimeoutMs: 300 };
}

/** Returns a minute before `status`, with ten commits in each second. */
export function minuteBefore(status: NodeStatus): readonly Sample[] {
  return Array.from({ length: 60 }, (_, at) => ({
    ...status,
    timeMs: status.timeMs - 1000 * (60 - at),
    commitIndex: status.commitIndex - 10 * (60 - at),
  }));
}
