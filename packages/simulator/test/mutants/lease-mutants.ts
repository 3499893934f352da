// Mistakes about the time for which a leader may count on its voters. Thesis 4.2.3, 6.4.1.
import type { Mutant } from "./mutant.ts";

export const leaseMutants: readonly Mutant[] = [
  {
    name: "forgets its promise to a leader when its role or term changes",
    edits: [
      {
        file: "rules/election.ts",
        find: "return now < server.promiseEnd + graceMs;",
        replace: `const startEnd = (server.startedAt ?? 0) + server.minTimeoutMs;
  const hasJustStarted = server.options.reads.lease && now < startEnd;
  return hasJustStarted || (server.leaderId !== undefined && now < server.promiseEnd + graceMs);`,
      },
      {
        file: "raft.ts",
        find: "if (server.options.reads.lease) server.leaderContactAt ??= server.now;",
        replace: "server.startedAt ??= server.now;",
      },
      {
        file: "state/server.ts",
        find: "  leaderContactAt: number | undefined;",
        replace: "  leaderContactAt: number | undefined;\n  startedAt: number | undefined;",
      },
    ],
  },
  {
    name: "takes its own election timeout for the promise of a follower",
    edits: [
      {
        file: "state/lease.ts",
        find: "const { from, round, promiseMs } = response;",
        replace: "const { from, round } = response;\nconst promiseMs = promiseMsOf(this.options);",
      },
    ],
  },
  {
    name: "forgets a promise when it restarts with a shorter timeout",
    edits: [
      {
        package: "raft",
        file: "driver/vote-promise.ts",
        find: "if (earlierPromiseMs > promiseMs) {",
        replace: "if (false) {",
      },
    ],
  },
  {
    name: "counts on a lease for as long as its machine was suspended",
    faults: { suspend: 60 },
    edits: [
      {
        package: "raft",
        file: "driver/lease-clock.ts",
        find: "const missedMs = this.#clock.wallTime() - nowMs - this.#offsetMs;",
        replace: "const missedMs = 0;",
      },
    ],
  },
];
