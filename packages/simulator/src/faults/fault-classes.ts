// Lists the classes of faults that a cluster must survive, along with the counters that show each
// one was injected. A set of runs has full coverage when every counter is above 0.

import { checkArgument, schema } from "@quorate/contracts/adapter-kit";
import type { ReachedCounters } from "../world/reached.ts";
import type { FaultKind } from "./fault-options.ts";

/** The name of a counter that's collected during a run. */
export type CounterName = FaultKind | keyof ReachedCounters;

/** A group of related faults. */
export type FaultClass = {
  readonly area: "network" | "process" | "disk" | "bucket" | "membership" | "client" | "operator";
  readonly name: string;
  /** If all of these counters are above 0, every variant of this class has been injected. */
  readonly shownBy: readonly CounterName[];
};

/** Builds the fault classes for one area from a map of names to counters. */
function classesOf(
  area: FaultClass["area"],
  classes: Record<string, FaultClass["shownBy"]>,
): readonly FaultClass[] {
  return Object.entries(classes).map(([name, shownBy]) => ({ area, name, shownBy }));
}

/** Every fault class, grouped by area. */
export const faultClasses: readonly FaultClass[] = [
  ...classesOf("network", {
    "messages are lost": ["loss"],
    "messages arrive twice, or again seconds later": ["duplicate", "replay"],
    "messages overtake each other": ["reorderedMessages"],
    "messages take up to ten election timeouts": ["delay"],
    "a message waits until its receiver has changed": ["hold", "termsPastPromises"],
    "the cluster is split, or one node is alone": ["partition", "isolate"],
    "links carry nothing in one direction": ["oneWay"],
    "two groups share one node that reaches both": ["bridge"],
    "a link flaps at the pace of the election timeout": ["flap"],
    "a slow link fills its queue": ["slowLink", "cloggedMessages"],
    "messages come from a lost store, or from a removed server": [
      "lostStoreMessages",
      "outsiderCampaigns",
    ],
  }),
  ...classesOf("process", {
    "a process dies between any two effects": ["crash", "crashMidTurn", "leaderCrashes"],
    "all processes die at once": ["crashAll"],
    "a process shuts down gracefully, or crashes while doing so": [
      "shutdown",
      "shutdownsFinished",
      "handovers",
      "crashesInShutdown",
    ],
    "a minority stays down, and the others must serve": ["leaderOutages", "followerOutages"],
    "a process is paused, and resumes": ["pause", "leaderPauses"],
    "a machine is suspended, and its monotonic clock with it": ["suspend"],
    "clocks run apart": ["clockDrift", "leaseReads"],
    "the event loop is late": ["slowLoop", "pause"],
    "a state machine throws in the middle of apply": ["applyError", "applyFailures"],
    "a state machine applies slowly, and its process dies meanwhile": [
      "slowApply",
      "crashesInApply",
    ],
    "a snapshot is installed slowly, and its process dies meanwhile": [
      "slowInstall",
      "crashesInInstall",
    ],
  }),
  ...classesOf("disk", {
    "writes that were not synced are lost or torn": ["lostWrites", "tornWrites"],
    "bits change in durable data": ["bitRot", "corruptionRejected"],
    "a record is written where another one belongs": ["misdirectedWrite"],
    "a write fails, or finds no space": ["diskError", "diskFull", "failStops"],
    "a disk is slow, hangs, or reports late": ["slowFlush", "diskStall", "lateReport"],
    "disks, links or event loops stay slow while a leader is elected": ["lastingDelays"],
    "a state machine, disk or connection stalls while its node keeps running": [
      "stalledApplies",
      "stalledDisks",
      "stalledLinks",
    ],
    "a snapshot is missing": ["lostSnapshot"],
    "an older copy takes the place of a store": ["oldCopy", "oldCopiesRejected"],
    "a machine is set back with its memory": ["revert", "machinesReverted"],
    "snapshot chunks are lost, duplicated, or mixed with those of another snapshot": [
      "chunksLost",
      "chunksDuplicated",
      "chunksMixed",
    ],
  }),
  ...classesOf("bucket", {
    "calls are slow, or fail and still take effect": [
      "bucketDelay",
      "bucketLostResponse",
      "bucketLateEffect",
    ],
    "the bucket is unreachable, or emptied": ["bucketOutage", "bucketEmptied"],
    "listings come from a cache": ["bucketCache"],
    "one voter of a pair claims the ticket, or both do": ["ticketsWon", "ticketsTied"],
    "one voter of a pair stays down, and the other must serve": ["pairOutages"],
  }),
  ...classesOf("membership", {
    "a leader dies, or is overtaken, in the middle of a change": [
      "membership",
      "leaderCrashesInJoint",
      "configurationsCutOff",
    ],
    "two leaders change the membership at once": ["twoLeaders", "rivalChanges"],
    "a leader is removed or demoted": ["leadersRemoved"],
    "a removed server campaigns": ["outsiderCampaigns"],
    "a server comes back with an empty disk": ["wipe"],
    "a learner gets a snapshot, the log behind it, and a vote": ["promotedAfterSnapshot"],
    "all processes die in the middle of a change": ["restartsMidChange"],
  }),
  ...classesOf("client", {
    "a client retries an operation that got no response": ["retries"],
    "a client retries an operation after its session has expired": ["expiredSessions"],
    "reads reach followers and deposed leaders": ["readsForwarded", "readsLost"],
    "followers and learners read under leases": ["followerLeaseReads", "nonVoterLeaseReads"],
    "followers forward proposals, and lose their leader or receive a snapshot": [
      "proposalsForwarded",
      "forwardedUnknown",
      "forwardedInSnapshot",
    ],
    "followers retry proposals that a leader has rejected": ["proposalsForwardedAgain"],
    "proposals share a call that is lost, repeated or partly rejected": [
      "bundlesLost",
      "bundlesRepeated",
      "bundlesPartlyRejected",
    ],
    "calls end without effect, or with an unknown outcome": [
      "definiteRejections",
      "unknownOutcomes",
      "proposalsDropped",
    ],
    "a client outlives its cluster": ["callersOutlived"],
  }),
  ...classesOf("operator", {
    "a node is started under the name of another cluster": ["wrongCluster", "identityRejected"],
    "a node is started on the store of a namesake, or of an earlier cluster": [
      "foreignStore",
      "storesOfEarlierLives",
      "foreignStoresRejected",
    ],
    "a node is started on a clone of another member's disk": ["clonedStore", "clonesRejected"],
    "all initial voters lose their disks": [
      "wipeInitialVoters",
      "initialVotersOutlived",
      "clustersLost",
      "clustersBootstrappedAgain",
    ],
    "a cluster is restored while its old members run": ["recover", "clustersRestored"],
    "lists of members differ, and change at restarts": ["listsChanged", "shortListsRejected"],
    "members have different settings, and restart with others": ["settingsChanged"],
    "leadership is transferred": ["transfer", "transfers"],
    "nodes run different versions, and are upgraded and rolled back": [
      "upgrade",
      "rollbacks",
      "mixedElections",
      "mixedCommits",
    ],
  }),
];

/** The `faults` and `reached` counters from one or more runs, keyed by name. */
export type Counts = Readonly<Partial<Record<string, number>>>;

/** Returns one line per fault class, showing its name and counters. */
export function describeClasses(counts: Counts): readonly string[] {
  checkArgument(schema.anyObject, "counts", counts);
  return faultClasses.map(({ area, name, shownBy }) => {
    const shown = shownBy.map((counter) => `${counter} ${counts[counter] ?? 0}`).join(", ");
    return `${area.padEnd(10)}  ${name}: ${shown}`;
  });
}
