// The kinds of faults with their strengths, and how a seed chooses them.

import { checkOption, invalidOption } from "../options/invalid-option.ts";
import type { SeededRandom } from "../world/random.ts";

/**
 * Every kind of fault, with its usual strength and its highest valid strength. A cluster still
 * makes progress under all faults at their usual strengths.
 */
const kinds = {
  /** Probability that a message is lost. */
  loss: { usual: 0.05, max: 0.9 },
  /** Probability that a message is duplicated. */
  duplicate: { usual: 0.05, max: 0.9 },
  /** Probability, per message, that an old message is delivered again. */
  replay: { usual: 0.02, max: 0.5 },
  /** Probability that a message is late: mostly by tens of ms, at most by ten election timeouts. */
  delay: { usual: 0.03, max: 0.9 },
  /** Times a minute: the nodes split into two groups that cannot reach each other. */
  partition: { usual: 8, max: 600 },
  /** Times a minute: one node, mostly the leader, is isolated. */
  isolate: { usual: 8, max: 600 },
  /** Times a minute: some links fail in one direction. */
  oneWay: { usual: 6, max: 600 },
  /** Times a minute: the nodes split into two groups, and one node still reaches both. */
  bridge: { usual: 4, max: 600 },
  /** Times a minute: a link goes up and down at the pace of the election timeout. */
  flap: { usual: 3, max: 600 },
  /** Times a minute: the links of a node become slow, and messages queue up. */
  slowLink: { usual: 3, max: 600 },
  /** Times a minute: a process crashes between two turns of its loop. */
  crash: { usual: 12, max: 600 },
  /** Times a minute: a process crashes in the middle of a turn. */
  crashMidTurn: { usual: 12, max: 600 },
  /** Times a minute: all processes crash at once. */
  crashAll: { usual: 1, max: 600 },
  /** Times a minute: a process is paused while its clock continues. */
  pause: { usual: 8, max: 600 },
  /** Times a minute: an operator transfers leadership. */
  transfer: { usual: 20, max: 600 },
  /** Times a minute: an operator makes one or more membership changes. */
  membership: { usual: 26, max: 600 },
  /**
   * Times a minute: a process restarts with the name of another cluster, and must refuse to run.
   */
  wrongCluster: { usual: 1, max: 600 },
  /** The largest factor between the rate of a node's clock and true time, minus 1. */
  clockDrift: { usual: 0.1, max: 1 },
  /** Longest time in ms before a node's loop takes its next turn. */
  slowLoop: { usual: 5, max: 1_000 },
  /** Probability that a flush of the disk is slow, up to 400 ms. */
  slowFlush: { usual: 0.05, max: 1 },
  /** Probability that the completions of a flush are reported late and out of order. */
  lateReport: { usual: 0.2, max: 1 },
  /** Times a minute: a disk completes nothing for up to 5 s. */
  diskStall: { usual: 3, max: 600 },
  /** Times a minute: a disk fails with an input/output error. */
  diskError: { usual: 2, max: 600 },
  /** Times a minute: a disk has no space left. */
  diskFull: { usual: 2, max: 600 },
  /**
   * Times a minute: a bit changes on a disk, and the operator later replaces the disk. Never hits a
   * disk that a majority needs.
   */
  bitRot: { usual: 2, max: 600 },
  /** Times a minute: a process crashes and restarts with an empty disk. Limited like `bitRot`. */
  wipe: { usual: 3, max: 600 },
  /** Times a minute: a node restarts with another of the run's builds, mostly a later build. */
  upgrade: { usual: 15, max: 600 },
  /** Times a minute: a record is written to the position of another one. Limited like `bitRot`. */
  misdirectedWrite: { usual: 1, max: 600 },
  /** Times a minute: a disk loses its snapshot file. Limited like `bitRot`. */
  lostSnapshot: { usual: 1, max: 600 },
  /**
   * Times a minute: a state machine throws in the middle of `apply`, as when memory runs out. The
   * node must stop.
   */
  applyError: { usual: 2, max: 600 },
  /**
   * Times a minute: a machine is suspended. Its monotonic clock stops, but its wall clock does not.
   */
  suspend: { usual: 4, max: 600 },
  /** Times a minute: a message waits until its receiver has changed its role, term or leader. */
  hold: { usual: 150, max: 600 },
  /**
   * Times a minute: a process restarts with an older copy of its disk, which its peers must
   * recognise. Limited like `bitRot`.
   */
  oldCopy: { usual: 4, max: 600 },
  /** Times a minute: a process restarts on a store of another cluster id. Limited like `bitRot`. */
  foreignStore: { usual: 3, max: 600 },
  /** Times a minute: a process restarts on the store of another node. Limited like `bitRot`. */
  clonedStore: { usual: 1, max: 600 },
  /** Times a minute: a machine is set back with its memory. Limited like `oldCopy`. */
  revert: { usual: 4, max: 600 },
  /** Times a minute: all servers in the list of a node lose their disks at once. */
  wipeInitialVoters: { usual: 1, max: 600 },
  /** Times a minute: an operator creates a new cluster from the data of one node. */
  recover: { usual: 1, max: 600 },
  /** Probability that a state machine pauses in the middle of `apply`, for up to 1 s. */
  slowApply: { usual: 0.2, max: 1 },
  /** Probability that a state machine pauses for up to 3 s while it installs a snapshot. */
  slowInstall: { usual: 0.4, max: 1 },
  /** Probability that a request to the bucket, or its response, takes up to 8 s. */
  bucketDelay: { usual: 0.02, max: 1 },
  /** Probability that a call to the bucket takes effect, and then fails. */
  bucketLostResponse: { usual: 0.02, max: 1 },
  /** Probability that a call to the bucket fails, and takes effect up to 8 s later. */
  bucketLateEffect: { usual: 0.02, max: 1 },
  /** Times a minute: one node or all nodes cannot reach the bucket. */
  bucketOutage: { usual: 6, max: 600 },
  /** Times a minute: the bucket loses all objects. */
  bucketEmptied: { usual: 2, max: 600 },
  /** Probability that each node has its own cache of listings, for the whole run. */
  bucketCache: { usual: 0.1, max: 1 },
};

/** The name of a fault. */
export type FaultKind = keyof typeof kinds;

/** The strength of every kind of fault. 0 switches a kind off. */
export type FaultOptions = { readonly [Kind in keyof typeof kinds]: number };

/** The names of all kinds of faults. */
export const faultKinds: readonly FaultKind[] = Object.keys(kinds) as FaultKind[];

/** Returns options with a strength for each kind. */
export function strengths(choose: (kind: FaultKind) => number): FaultOptions {
  return Object.fromEntries(faultKinds.map((kind) => [kind, choose(kind)])) as FaultOptions;
}

/** No faults. */
export const noFaults: FaultOptions = strengths(() => 0);

/** Every fault at its usual strength. */
export const allFaults: FaultOptions = strengths((kind) => kinds[kind].usual);

/**
 * The option `faults`: a preset, or the strengths of some kinds. Kinds that are not listed are off.
 */
export type FaultChoice = "swarm" | "all" | "none" | Partial<FaultOptions>;

/** Returns the strengths of all faults. Throws `QUORATE_OPTIONS_INVALID` on invalid values. */
export function expandFaults(
  choice: FaultChoice,
  random: SeededRandom,
  hasBucket = false,
): FaultOptions {
  const possible = (choose: (kind: FaultKind) => number) =>
    strengths((kind) => (hasBucket || !kind.startsWith("bucket") ? choose(kind) : 0));
  if (choice === "none") return noFaults;
  if (choice === "all") return possible((kind) => allFaults[kind]);
  if (choice === "swarm") return possible(drawSwarm(random));
  if (
    typeof choice !== "object" ||
    Object.keys(choice).some((kind) => !Object.hasOwn(kinds, kind))
  ) {
    throw invalidOption(
      `faults is ${JSON.stringify(choice)}: ` +
        "give swarm, all, none, or an object with strengths for the names in `faultKinds`",
    );
  }
  for (const kind of faultKinds) {
    checkOption(`faults.${kind}`, choice[kind] ?? 0, [0, kinds[kind].max]);
  }
  return possible((kind) => choice[kind] ?? 0);
}

/**
 * Chooses a random subset of the kinds, with random strengths. This is swarm testing: faults can
 * hide each other's effects, so many different subsets find more defects than all faults at once.
 */
function drawSwarm(random: SeededRandom): (kind: FaultKind) => number {
  // Some situations need several faults within one election.
  const storm = random.chance(0.3) ? random.between(2, 8) : 1;
  return (kind) => {
    const isOn = random.chance(0.45);
    const strength = random.between(0.3, 2.5) * (isRate(kind) ? storm : 1);
    if (!isOn) return 0;
    const bounded = Math.min(kinds[kind].max, allFaults[kind] * strength);
    return Math.round(bounded * 1000) / 1000;
  };
}

/** Returns true if the strength is in times a minute. Only these faults appear in scripts. */
export function isRate(kind: FaultKind): boolean {
  return kinds[kind].max === 600;
}
