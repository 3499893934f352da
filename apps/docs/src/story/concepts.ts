// The ideas that the chapters explain one by one. The stage hides the words and the controls of a
// concept until a step `introduces` it.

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
