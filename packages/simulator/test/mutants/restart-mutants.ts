// Bugs in graceful shutdowns, and in the retries that let forwarded proposals survive them.
import type { Mutant } from "./mutant.ts";

const retries = { package: "raft", file: "calls/retries/retries.ts" } as const;
const handover = { package: "raft", file: "calls/shutdown/handover.ts" } as const;

export const restartMutants: readonly Mutant[] = [
  {
    name: "retries a forwarded proposal whose outcome is unknown",
    isFast: true,
    workload: "forwarding",
    faults: { shutdown: 120, slowFlush: 0.3 },
    edits: [
      {
        package: "raft",
        file: "calls/retries/retried-call.ts",
        find: 'if (!isQuorateError(error) || error.outcome !== "none") return false;',
        replace:
          'if (!isQuorateError(error)) return false; if (error.outcome !== "none") return true;',
      },
    ],
  },
  {
    name: "retries a forwarded proposal after a later one has taken effect",
    isFast: true,
    workload: "forwarding",
    faults: { transfer: 300, delay: 0.3 },
    edits: [{ ...retries, find: "call.sequence < lastAhead", replace: "false" }],
  },
  {
    name: "retries its newest forwarded proposal first",
    isFast: true,
    workload: "forwarding",
    faults: { shutdown: 120, transfer: 120 },
    edits: [
      {
        ...retries,
        find: "const call of held.slice(0, count)",
        replace: "const call of held.slice(0, count).reverse()",
      },
    ],
  },
  {
    name: "lets its handover run past the close timeout",
    isFast: true,
    workload: "forwarding",
    faults: { shutdown: 120, isolate: 60 },
    edits: [{ ...handover, find: "timeoutMs < Infinity", replace: "false" }],
  },
];
