// Faults that only `simulateApplication` injects: wall clock jumps, and failures between a node's
// call layer and Raft.

import type { FaultChoice, FaultOptions } from "../faults/fault-options.ts";
import { checkOption } from "../options/invalid-option.ts";
import type { SeededRandom } from "../world/random.ts";

const kinds = {
  /** How many times per minute a node's wall clock briefly jumps, by up to ten years. */
  clockJump: { usual: 15, max: 600 },
  /**
   * Probability that Raft rejects one of the leader's proposals. Later proposals may still commit.
   */
  rejectedProposal: { usual: 0.02, max: 0.5 },
  /** Probability that a proposal times out. Its entry may still commit. */
  timedOutProposal: { usual: 0.01, max: 0.5 },
  /**
   * Probability that a proposal stalls for up to 2 s before reaching Raft, holding up the proposals
   * behind it.
   */
  stalledProposal: { usual: 0.02, max: 1 },
  /**
   * Probability that a command exceeds its time limit when it's re-executed after a leader change.
   */
  timedOutCommand: { usual: 0.05, max: 1 },
  /** Probability that a command blocks its process for up to 20 ms. */
  slowCommand: { usual: 0.05, max: 1 },
};

export type ApplicationFaultKind = keyof typeof kinds;

/** The strength of each application-level fault. Use 0 to disable a fault. */
export type ApplicationFaults = { readonly [Kind in keyof typeof kinds]: number };

/**
 * Either a preset, or a strength for each kind of fault you want. Any kind that isn't listed is
 * disabled.
 */
export type ApplicationFaultChoice =
  Extract<FaultChoice, string> | Partial<FaultOptions & ApplicationFaults>;

const names = Object.keys(kinds) as ApplicationFaultKind[];

export const noApplicationFaults: ApplicationFaults = strengths(() => 0);

/** Splits a fault selection into application-level faults and cluster-level faults. */
export function splitFaults(
  choice: ApplicationFaultChoice,
  random: SeededRandom,
): { readonly own: ApplicationFaults; readonly ofCluster: FaultChoice } {
  if (choice === "all") return { own: strengths((kind) => kinds[kind].usual), ofCluster: choice };
  if (choice === "swarm") return { own: drawSwarm(random), ofCluster: choice };
  // The choice is invalid, but pass it through so that `expandFaults` can report the error.
  if (typeof choice !== "object") return { own: noApplicationFaults, ofCluster: choice };
  for (const kind of names) {
    checkOption(`faults.${kind}`, choice[kind] ?? 0, [0, kinds[kind].max]);
  }
  const others = Object.entries(choice).filter(([kind]) => !Object.hasOwn(kinds, kind));
  return { own: strengths((kind) => choice[kind] ?? 0), ofCluster: Object.fromEntries(others) };
}

function drawSwarm(random: SeededRandom): ApplicationFaults {
  return strengths((kind) => {
    const isOn = random.chance(0.6);
    const factor = random.between(0.3, 2.5);
    return isOn ? kinds[kind].usual * factor : 0;
  });
}

function strengths(choose: (kind: ApplicationFaultKind) => number): ApplicationFaults {
  return Object.fromEntries(names.map((kind) => [kind, choose(kind)])) as ApplicationFaults;
}

/** Decides when to inject application-level faults, and counts them. */
export class FaultInjector {
  readonly injected: Record<ApplicationFaultKind, number> = { ...noApplicationFaults };
  /** The current strength of each fault. These are all set to 0 when fault injection ends. */
  strengths: ApplicationFaults;

  constructor(initial: ApplicationFaults) {
    this.strengths = initial;
  }

  /**
   * Randomly decides whether to inject a fault, using its configured probability, and counts the
   * fault if so.
   */
  strikes(kind: ApplicationFaultKind, random: SeededRandom): boolean {
    const isHit = random.chance(this.strengths[kind]);
    if (isHit) this.injected[kind] += 1;
    return isHit;
  }
}
