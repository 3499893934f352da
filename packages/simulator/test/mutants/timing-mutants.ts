// Deliberate bugs in election timing (thesis 3.9 and 4.2.3).
import type { Mutant } from "./mutant.ts";

export const timingMutants: readonly Mutant[] = [
  {
    name: "forgets its promise to a leader when its role or term changes",
    faults: { transfer: 600, pause: 200, loss: 0.2, slowFlush: 0.3 },
    edits: [
      {
        file: "rules/election.ts",
        find: "return now < server.leaderLeaseEnd + graceMs;",
        replace: "return server.leaderId !== undefined && now < server.leaderLeaseEnd + graceMs;",
      },
    ],
  },
  {
    name: "keeps its election timeout however slow the votes are",
    isFast: true,
    edits: [
      {
        file: "additions/election-backoff.ts",
        find: "const MAX_BACKOFF_MS = 30_000;",
        replace: "const MAX_BACKOFF_MS = 0;",
      },
    ],
  },
];
