// Mistakes about the time for which a leader may count on its voters. Thesis 4.2.3, 6.4.1.
import type { Mutant } from "./mutants.ts";

export const leaseMutants: readonly Mutant[] = [
  {
    name: "forgets its promise to a leader when its role or term changes",
    edits: [
      {
        file: "election.ts",
        find: 'if (server.role.name !== "leader") return server.now < promiseEnd(server) + extensionMs;',
        replace: `if (server.role.name !== "leader") {
    const hasJustStarted = server.options.reads.lease && server.now < (server.startedAt ?? 0) + server.options.timing.electionTimeoutMs[0];
    return hasJustStarted || (server.leaderId !== undefined && server.now < promiseEnd(server));
  }`,
      },
      {
        file: "raft.ts",
        find: "if (server.options.reads.lease) server.leaderContactAt ??= server.now;",
        replace: "server.startedAt ??= server.now;",
      },
      {
        file: "server.ts",
        find: "  leaderContactAt: number | undefined;",
        replace: "  leaderContactAt: number | undefined;\n  startedAt: number | undefined;",
      },
    ],
  },
  {
    name: "counts on a lease for as long as its machine was suspended",
    faults: { suspend: 60 },
    edits: [
      {
        package: "contracts",
        file: "lease-clock.ts",
        find: "const missedMs = this.#clock.wallTime() - nowMs - this.#offsetMs;",
        replace: "const missedMs = 0;",
      },
    ],
  },
];
