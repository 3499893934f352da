// The faults that only `simulateApplication` injects: jumps of wall clocks, and failures between a
// node's call layer and Raft.

import type { FaultChoice, FaultOptions } from "../faults/fault-options.ts";
import { checkOption } from "../options/invalid-option.ts";
import type { SeededRandom } from "../world/random.ts";

const kinds = {
  /** Times a minute: the wall clock of one node is wrong for a short time, by up to ten years. */
  clockJump: { usual: 15, max: 600 },
  /** Probability that Raft rejects an entry of the leader, while later entries may commit. */
  rejectedProposal: { usual: 0.02, max: 0.5 },
  /** Probability that the proposal of an entry times out. The entry may still commit. */
  timedOutProposal: { usual: 0.01, max: 0.5 },
  /** Probability that an entry waits up to 2 s on its way to Raft. Later entries wait behind it. */
  stalledProposal: { usual: 0.02, max: 1 },
  /** Probability that a command exceeds its time limit when it runs again after a leader change. */
  timedOutCommand: { usual: 0.05, max: 1 },
  /** Probability that a command blocks its process for up to 20 ms. */
  slowCommand: { usual: 0.05, max: 1 },
};

export type ApplicationFaultKind = keyof typeof kinds;

/** The strength of each fault that only an application has. 0 switches a fault off. */
export type ApplicationFaults = { readonly [Kind in keyof typeof kinds]: number };

/** A preset, or the strengths of some kinds of faults. Kinds that are not listed are off. */
export type ApplicationFaultChoice =
  | Extract<FaultChoice, string>
  | Partial<FaultOptions & ApplicationFaults>;

const names = Object.keys(kinds) as ApplicationFaultKind[];

export const noApplicationFaults: ApplicationFaults = strengths(() => 0);

/** Separates the faults of the application from those of its cluster. */
export function splitFaults(
  choice: ApplicationFaultChoice,
  random: SeededRandom,
): { readonly own: ApplicationFaults; readonly ofCluster: FaultChoice } {
  if (choice === "all") return { own: strengths((kind) => kinds[kind].usual), ofCluster: choice };
  if (choice === "swarm") return { own: drawSwarm(random), ofCluster: choice };
  // `expandFaults` rejects the invalid choice later.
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

/** Decides when the faults of an application occur, and counts them. */
export class FaultInjector {
  readonly injected: Record<ApplicationFaultKind, number> = { ...noApplicationFaults };
  /** The current strengths. All are 0 after the last fault. */
  strengths: ApplicationFaults;

  constructor(initial: ApplicationFaults) {
    this.strengths = initial;
  }

  /** Returns true, and counts the fault, with the probability that is set for this kind. */
  strikes(kind: ApplicationFaultKind, random: SeededRandom): boolean {
    const isHit = random.chance(this.strengths[kind]);
    if (isHit) this.injected[kind] += 1;
    return isHit;
  }
}
