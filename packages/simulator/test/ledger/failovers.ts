// Faults that often lose a leader between starting a retry and committing its result. No command
// ever hits its time limit, so none may be rejected as poison.
export const failovers = {
  crashMidTurn: 20,
  isolate: 60,
  pause: 100,
  transfer: 200,
  rejectedProposal: 0.2,
  stalledProposal: 0.2,
} as const;
