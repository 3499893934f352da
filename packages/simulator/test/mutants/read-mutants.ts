// Mistakes in the reads at a follower, each with the faults that turn it into a stale result.
import type { MembershipChange } from "@quorate/core";
import type { LinkName, TimedAction } from "../../src/faults/action.ts";
import type { AnyOptions } from "../../src/options/options.ts";
import type { Mutant } from "./mutant.ts";

export type Situation = Pick<AnyOptions, "nodes" | "clients" | "durationMs" | "faults" | "script">;
type ReadMutant = Pick<Mutant, "name" | "edits"> & { readonly situation: Situation };

const file = "rules/reads.ts";
const majority = 'tallyOfMajority(server.configuration, confirmations) === "won"';

const n1Leads = ["n2", "n3", "n4", "n5"].map(
  (node): TimedAction => ({ atMs: 700, fault: "transfer", node, to: "n1" }),
);

export const readMutants: readonly ReadMutant[] = [
  {
    name: "takes two of five voters for a majority",
    edits: [{ file, find: majority, replace: "true" }],
    situation: { nodes: 5, script: [...n1Leads, split(1000, ["n1", "n2"], ["n3", "n4", "n5"])] },
  },
  {
    name: "takes a learner for a witness",
    edits: [{ file, find: majority, replace: "server.configuration.voters.length <= 3" }],
    situation: {
      nodes: 4,
      script: [...n1Leads, demote(900, "n2"), split(1000, ["n1", "n2"], ["n3", "n4"])],
    },
  },
  {
    name: "needs no confirmations among the outgoing voters",
    edits: [
      {
        file,
        find: "(server.configuration, confirmations)",
        replace: "({ voters: server.configuration.voters }, confirmations)",
      },
    ],
    situation: {
      nodes: 5,
      script: [...n1Leads, split(1000, ["n1", "n2"], ["n3", "n4", "n5"]), demote(1100, "n4", "n5")],
    },
  },
  {
    name: "takes itself for a witness although it has no vote",
    edits: [
      {
        file,
        find: "[server.id, true]",
        replace: "[server.configuration.voters.findLast((id) => id !== request.from), true]",
      },
    ],
    situation: {
      nodes: 4,
      script: [
        ...n1Leads,
        // n3 and n4 receive the demotion, but n1 never learns that.
        { atMs: 950, fault: "oneWay", links: ["n3>n1", "n4>n1"], forMs: 100 },
        demote(960, "n1"),
        split(1000, ["n1", "n2"], ["n3", "n4"]),
      ],
    },
  },
  {
    name: "takes the new store of a voter for a witness",
    edits: [{ file, find: "if (isFromOtherStore(server, request)) return false;", replace: "" }],
    situation: {
      // The old leader needs this time to readmit and fill the new store, which then serves reads.
      durationMs: 4500,
      // With 12 clients, only one seed in 60 has a read at the right moment.
      clients: 36,
      script: [
        ...n1Leads,
        split(1000, ["n1"], ["n2"]),
        split(1000, ["n1"], ["n3"], 1200),
        split(2150, ["n2"], ["n3"]),
        { atMs: 2150, fault: "wipe", node: "n3", downMs: 10 },
      ],
    },
  },
  {
    name: "serves a request before it has committed in its own term",
    edits: [
      {
        file,
        find: "const index = readIndex(server, leader);",
        replace: "const index = server.commitIndex;",
      },
    ],
    situation: { faults: { crashAll: 60, slowFlush: 0.3 } },
  },
  {
    name: "adds a read to a request that it has sent",
    edits: [
      {
        file,
        find: "forwardedReads.waiting.push(readId)",
        replace: "(forwardedReads.request?.readIds ?? forwardedReads.waiting).push(readId)",
      },
    ],
    situation: { faults: { delay: 0.3 } },
  },
];

function split(
  atMs: number,
  left: readonly string[],
  right: readonly string[],
  forMs = 10_000,
): TimedAction {
  const links = left.flatMap((a) => right.flatMap((b): LinkName[] => [`${a}>${b}`, `${b}>${a}`]));
  return { atMs, fault: "partition", links, forMs };
}

function demote(atMs: number, ...ids: readonly string[]): TimedAction {
  const changes = ids.map((id): MembershipChange => ({ type: "demote", id }));
  return { atMs, fault: "membership", node: "n1", changes, force: true };
}
