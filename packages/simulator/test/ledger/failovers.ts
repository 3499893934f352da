// Defines faults that tend to kill the leader while it's running a retried call. None of these
// faults makes a command exceed its time limit, so the cluster should never mistake a call for a
// poison command (one that hangs or crashes every leader that runs it).
export const failovers = {
  crashMidTurn: 20,
  isolate: 60,
  pause: 100,
  transfer: 200,
  rejectedProposal: 0.2,
  stalledProposal: 0.2,
} as const;
