// Mistakes of two voters with a witness. The rules are those of core/src/additions/witness.ts.
import type { Mutant } from "./mutant.ts";

const file = "additions/witness.ts";
const needsJoint = "from.ticket !== undefined || to.ticket !== undefined";

const mistakes: readonly Mutant[] = [
  // Rule 1.
  {
    name: "adds a second voter and a ticket without a joint configuration",
    faults: { isolate: 30 },
    edits: [{ file, find: needsJoint, replace: "from.ticket !== undefined" }],
  },
  // Rule 2.
  {
    name: "uses the ticket of a joint configuration as its new voter",
    faults: { crashMidTurn: 30, pause: 60, slowFlush: 0.5 },
    edits: [{ file, find: " && outgoing.includes(id)", replace: "" }],
  },
  // Rule 3.
  {
    name: "changes voters with a ticket without a joint configuration",
    faults: { membership: 240 },
    edits: [{ file, find: needsJoint, replace: "to.ticket !== undefined" }],
  },
  // Rule 4.
  {
    name: "replaces a ticket in one step",
    faults: { bucketEmptied: 30, transfer: 60 },
    edits: [
      {
        file,
        find: "undefined : withoutTicket(configuration)",
        replace: 'undefined : { ...configuration, ticket: configuration.ticket + "0" }',
      },
    ],
  },
  // Rule 5.
  {
    name: "counts the win of an earlier ticket",
    faults: { isolate: 30 },
    edits: [{ file, find: "this.won === usableTicket(", replace: "undefined !== usableTicket(" }],
  },
  {
    name: "creates a ticket although the probe has found cached listings",
    faults: { bucketCache: 1, isolate: 30 },
    edits: [
      {
        package: "raft",
        file: "witness/probe.ts",
        find: 'names.includes("probe-2")',
        replace: "true",
      },
    ],
  },
];

export const witnessMutants: readonly Mutant[] = mistakes.map((mistake) => ({
  ...mistake,
  workload: "pair",
}));
