// Mistakes in the leases for reads. The rules are those of core/src/additions/read-leases.ts.
import type { Mutant } from "./mutant.ts";

const file = "additions/read-leases.ts";

const mistakes: readonly Mutant[] = [
  // Rule 1.
  {
    name: "counts its lease from the response, not from its request",
    faults: { loss: 0.1 },
    edits: [{ file, find: "askedAt + usableMs(server)", replace: "server.now + usableMs(server)" }],
  },
  {
    name: "uses all of its lease although clocks drift",
    faults: { clockDrift: 0.5, loss: 0.1 },
    edits: [{ file, find: " * (1 - options.reads.maxClockDrift)", replace: "" }],
  },
  {
    name: "counts on a lease for as long as its machine was suspended",
    faults: { suspend: 60 },
    edits: [
      {
        package: "raft",
        file: "calls/lease-clock.ts",
        find: "const missedMs = this.#clock.wallTime() - nowMs - this.#offsetMs;",
        replace: "const missedMs = 0;",
      },
    ],
  },
  // Rule 2.
  {
    name: "commits as a new leader before the earlier leases have ended",
    faults: { transfer: 600, delay: 0.3 },
    edits: [{ file, find: "isFirstLeader ? now : now + READ_LEASE_MS", replace: "now" }],
  },
  // Rule 3.
  {
    name: "commits an entry that the holder of a lease has not stored",
    edits: [{ file, find: "limit = Math.min(limit, storedIndex);", replace: "" }],
  },
  {
    name: "forgets the lease of a member that it removes",
    faults: { membership: 240, loss: 0.1 },
    edits: [
      { file, find: "limitCommit({ now }: Ser", replace: "limitCommit({ now, role }: Ser" },
      { file, find: "if (now >= until) {", replace: "if (now >= until || !role.peers.has(id)) {" },
    ],
  },
  {
    name: "counts the acknowledgements of another process for the holder of a lease",
    faults: { revert: 120, crash: 60 },
    edits: [{ file, find: " || grant.holderId !== response.holderId", replace: "" }],
  },
  // Rule 4.
  {
    name: "reads under a lease without the entries that it has stored",
    edits: [{ file, find: "commitIndex, storedIndex);", replace: "commitIndex);" }],
  },
  // The other level.
  {
    name: "serves a linearizable read under a lease",
    edits: [
      {
        package: "raft",
        file: "calls/lease-clock.ts",
        find: 'consistency === "lease" && ',
        replace: "",
      },
    ],
  },
];

export const leaseMutants: readonly Mutant[] = mistakes.map((mistake) => ({
  ...mistake,
  leaseReaders: 8,
  isFast: true,
}));
