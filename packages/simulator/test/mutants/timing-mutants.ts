// Deliberate bugs in election timing (thesis 3.9 and 4.2.3) and stall handling.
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
  {
    name: "keeps leading while its state machine is stuck",
    isFast: true,
    faults: {},
    stall: { of: "apply", members: "leader" },
    edits: [
      {
        file: "additions/resignation.ts",
        find: "options.handsOverIfStalled ? stallTimer.wait : stallTimer.diskWait",
        replace: "stallTimer.diskWait",
      },
    ],
  },
  {
    name: "hands over to a voter whose state machine is just as slow",
    isFast: true,
    faults: {},
    stall: { of: "apply", members: "all", delayMs: 7000 },
    edits: [
      {
        file: "additions/fitness.ts",
        find: "lagMs > negligibleMs(server) && { lagMs }",
        replace: "{}",
      },
    ],
  },
  {
    name: "steps down although every disk is just as slow",
    isFast: true,
    faults: {},
    stall: { of: "disk", members: "all", delayMs: 2500 },
    edits: [
      {
        file: "rules/heartbeats.ts",
        find: "return ownDeadline + SLOWER_FACTOR * sharedLagMs(server, leader.peers);",
        replace: "return ownDeadline;",
      },
    ],
  },
  {
    name: "doesn't report its hung disk",
    isFast: true,
    faults: {},
    stall: { of: "disk", members: "follower" },
    edits: [
      {
        file: "additions/stalls.ts",
        find: "return wait.ms < STALL_MS ? undefined : wait;",
        replace: "return undefined;",
      },
    ],
  },
];
