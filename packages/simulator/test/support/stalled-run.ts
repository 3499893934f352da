// Simulates a cluster that has the default Raft options, and no faults apart from one stall.
import { registers, simulate, type SimulationResult, type Stall } from "../../src/index.ts";
import { paddedRegisters } from "./large-commands.ts";

export const calm = {
  faults: "none",
  durationMs: 1000,
  shrinkRuns: 0,
  raft: { adaptive: true },
} as const;

/** Half of the seeds stall a preferred leader. */
export function simulateStall(stall: Stall, seed: number): Promise<SimulationResult> {
  const needsLargeCommands = stall.of === "largeMessages" || stall.of === "bandwidth";
  return simulate({
    ...calm,
    ...(needsLargeCommands ? paddedRegisters() : registers()),
    seed,
    nodes: stall.members === "minority" ? 5 : 3,
    forwardsProposals: true,
    stall: { prefersLeader: seed % 2 === 0, ...stall },
  });
}
