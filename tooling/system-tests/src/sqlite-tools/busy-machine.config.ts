// Longer timeouts for the Strapi nodes. With the defaults, an edit could fail just because the host
// is overloaded.

export default { timeoutMs: 120_000, raft: { electionTimeoutMs: [2000, 4000] } };
