// Defines faults that tend to kill the leader while it's running a retried call. These faults never
// make a command hit its time limit, so no call should be rejected as poison.
export const failovers = {
  crashMidTurn: 20,
  isolate: 60,
  pause: 100,
  transfer: 200,
  rejectedProposal: 0.2,
  stalledProposal: 0.2,
} as const;
