// Defines the kinds of faults and their strengths, and how they're chosen for each seed.

import { checkOption, optionError } from "../options/invalid-option.ts";
import type { SeededRandom } from "../world/random.ts";

/**
 * The usual and maximum strength for each kind of fault. A cluster can still make progress with
 * every fault enabled at its usual strength.
 */
const kinds = {
  /** Probability that a message is lost. */
  loss: { usual: 0.05, max: 0.9 },
  /** Probability that a message is duplicated. */
  duplicate: { usual: 0.05, max: 0.9 },
  /** Probability that sending a message also causes an old message to be redelivered. */
  replay: { usual: 0.02, max: 0.5 },
  /**
   * Probability that a message is delayed, usually by tens of milliseconds but by up to ten
   * election timeouts.
   */
  delay: { usual: 0.03, max: 0.9 },
  /** How many times per minute the nodes are split into two groups that can't reach each other. */
  partition: { usual: 8, max: 600 },
  /** How many times per minute a single node, usually the leader, is isolated. */
  isolate: { usual: 8, max: 600 },
  /** How many times per minute some links fail in one direction only. */
  oneWay: { usual: 6, max: 600 },
  /**
   * How many times per minute the nodes are split into two groups, with one node still able to
   * reach both.
   */
  bridge: { usual: 4, max: 600 },
  /** How many times per minute a link starts flapping at roughly the election timeout interval. */
  flap: { usual: 3, max: 600 },
  /** How many times per minute a node's links slow down, causing messages to queue up. */
  slowLink: { usual: 3, max: 600 },
  /** How many times per minute a process crashes between turns of its loop. */
  crash: { usual: 12, max: 600 },
  /** How many times per minute a process crashes in the middle of a turn. */
  crashMidTurn: { usual: 12, max: 600 },
  /** How many times per minute all processes crash at once. */
  crashAll: { usual: 1, max: 600 },
  /** How many times per minute a process is paused while its clock keeps running. */
  pause: { usual: 8, max: 600 },
  /** How many times per minute an operator transfers leadership. */
  transfer: { usual: 20, max: 600 },
  /** How many times per minute an operator requests one or more membership changes. */
  membership: { usual: 26, max: 600 },
  /**
   * How many times per minute a process is restarted with another cluster's name. The node must
   * refuse to start.
   */
  wrongCluster: { usual: 1, max: 600 },
  /**
   * Maximum clock drift. A node's clock can run faster or slower than true time by a factor of up
   * to 1 plus this value.
   */
  clockDrift: { usual: 0.1, max: 1 },
  /** Maximum delay before each turn of a node's loop, in milliseconds. */
  slowLoop: { usual: 5, max: 1_000 },
  /** Probability that a disk flush is slow, taking up to 400 ms. */
  slowFlush: { usual: 0.05, max: 1 },
  /** Probability that a flush reports its completions late and out of order. */
  lateReport: { usual: 0.2, max: 1 },
  /** How many times per minute a disk hangs for up to 5 s. */
  diskStall: { usual: 3, max: 600 },
  /** How many times per minute a disk fails with an I/O error. */
  diskError: { usual: 2, max: 600 },
  /** How many times per minute a disk runs out of space. */
  diskFull: { usual: 2, max: 600 },
  /**
   * How many times per minute a bit flips on a disk, which the operator later replaces. This never
   * hits a disk that's needed for a majority.
   */
  bitRot: { usual: 2, max: 600 },
  /**
   * How many times per minute a process crashes and restarts with an empty disk. Subject to the
   * same limit as `bitRot`.
   */
  wipe: { usual: 3, max: 600 },
  /** How many times per minute a node restarts on a different build, usually a newer one. */
  upgrade: { usual: 15, max: 600 },
  /**
   * How many times per minute a record is written on top of another one. Subject to the same limit
   * as `bitRot`.
   */
  misdirectedWrite: { usual: 1, max: 600 },
  /**
   * How many times per minute a disk loses its snapshot file. Subject to the same limit as
   * `bitRot`.
   */
  lostSnapshot: { usual: 1, max: 600 },
  /**
   * How many times per minute a state machine throws partway through `apply`, as if it had run out
   * of memory. The node must stop.
   */
  applyError: { usual: 2, max: 600 },
  /**
   * How many times per minute a host is suspended, which stops its monotonic clock but not its wall
   * clock.
   */
  suspend: { usual: 4, max: 600 },
  /**
   * How many times per minute a message is held back until the receiver's role, term or leader
   * changes.
   */
  hold: { usual: 150, max: 600 },
  /**
   * How many times per minute a process restarts with an old copy of its disk, which its peers must
   * detect. Subject to the same limit as `bitRot`.
   */
  oldCopy: { usual: 4, max: 600 },
  /**
   * How many times per minute a process restarts with a store from a different cluster ID. Subject
   * to the same limit as `bitRot`.
   */
  foreignStore: { usual: 3, max: 600 },
  /**
   * How many times per minute a process restarts with another node's store. Subject to the same
   * limit as `bitRot`.
   */
  clonedStore: { usual: 1, max: 600 },
  /**
   * How many times per minute a host is reverted to a VM snapshot, including its memory. Subject to
   * the same limit as `oldCopy`.
   */
  revert: { usual: 4, max: 600 },
  /** How many times per minute every server in a node's member list loses its disk at once. */
  wipeInitialVoters: { usual: 1, max: 600 },
  /** How many times per minute an operator creates a new cluster from one node's data. */
  recover: { usual: 1, max: 600 },
  /** Probability that a state machine pauses for up to 1 s partway through `apply`. */
  slowApply: { usual: 0.2, max: 1 },
  /** Probability that a state machine pauses for up to 3 s while installing a snapshot. */
  slowInstall: { usual: 0.4, max: 1 },
  /** Probability that a bucket request or response is delayed by up to 8 s. */
  bucketDelay: { usual: 0.02, max: 1 },
  /** Probability that a bucket call takes effect but still reports a failure. */
  bucketLostResponse: { usual: 0.02, max: 1 },
  /** Probability that a bucket call reports a failure, but takes effect up to 8 s later. */
  bucketLateEffect: { usual: 0.02, max: 1 },
  /**
   * How many times per minute the bucket becomes unreachable, from either one node or all of them.
   */
  bucketOutage: { usual: 6, max: 600 },
  /** How many times per minute the bucket loses all of its objects. */
  bucketEmptied: { usual: 2, max: 600 },
  /** Probability that every node sees bucket listings through its own cache for the whole run. */
  bucketCache: { usual: 0.1, max: 1 },
  /** How many times per minute a process shuts down gracefully with `close()` and restarts. */
  shutdown: { usual: 12, max: 600 },
};

/** The name of a kind of fault. */
export type FaultKind = keyof typeof kinds;

/** The strength of each kind of fault. Use 0 to disable a fault. */
export type FaultOptions = { readonly [Kind in keyof typeof kinds]: number };

/** The names of every kind of fault. */
export const faultKinds: readonly FaultKind[] = Object.keys(kinds) as FaultKind[];

/** Builds a `FaultOptions` object by calling `choose` for each kind of fault. */
export function strengths(choose: (kind: FaultKind) => number): FaultOptions {
  return Object.fromEntries(faultKinds.map((kind) => [kind, choose(kind)])) as FaultOptions;
}

/** Disables every fault. */
export const noFaults: FaultOptions = strengths(() => 0);

/** Enables every fault at its usual strength. */
export const allFaults: FaultOptions = strengths((kind) => kinds[kind].usual);

/**
 * The `faults` option: either a preset, or a strength for each kind of fault you want. Any kind
 * that isn't listed is disabled.
 */
export type FaultChoice = "swarm" | "all" | "none" | Partial<FaultOptions>;

/**
 * Expands the `faults` option into a strength for every kind of fault. Throws
 * `QUORATE_OPTIONS_INVALID` if a value is invalid.
 */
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
    throw optionError(
      '`faults` must be "swarm", "all", "none", or an object that maps names from `faultKinds` ' +
        `to strengths, but got ${JSON.stringify(choice)}`,
    );
  }
  for (const kind of faultKinds) {
    checkOption(`faults.${kind}`, choice[kind] ?? 0, [0, kinds[kind].max]);
  }
  return possible((kind) => choice[kind] ?? 0);
}

/**
 * Enables a random subset of faults at random strengths, a technique known as swarm testing. Faults
 * can mask each other, so trying many different subsets finds more bugs than enabling everything at
 * once.
 */
function drawSwarm(random: SeededRandom): (kind: FaultKind) => number {
  // Occasionally raise all the rates, because some situations require several faults during a
  // single election.
  const storm = random.chance(0.3) ? random.between(2, 8) : 1;
  return (kind) => {
    const isOn = random.chance(0.45);
    const strength = random.between(0.3, 2.5) * (isRate(kind) ? storm : 1);
    if (!isOn) return 0;
    const bounded = Math.min(kinds[kind].max, allFaults[kind] * strength);
    return Math.round(bounded * 1000) / 1000;
  };
}

/**
 * Returns true if the fault's strength is a rate per minute. Only these faults appear in scripts.
 */
export function isRate(kind: FaultKind): boolean {
  return kinds[kind].max === 600;
}
