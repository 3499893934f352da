// Longer timeouts for the nodes of Strapi. On a busy machine, the defaults would fail an edit that
// is only slow.

export default { timeoutMs: 120_000, raft: { electionTimeoutMs: [2000, 4000] } };
