// The concepts that the chapters teach. The stage hides a concept's labels and controls until a
// step lists it under `introduces`.

export const concepts = [
  "leader",
  "link",
  "stale read",
  "strong read",
  "follower",
  "timer",
  "term",
  "RequestVote",
  "AppendEntries",
  "PreVote",
  "log",
  "commit",
  "prevLogIndex",
  "nextIndex",
  "leaderCommit",
  "Retry",
  "leader lease",
  "CheckQuorum",
] as const;

export type Concept = (typeof concepts)[number];
