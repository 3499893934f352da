// Faults between the call layer and Raft. A rejected proposal causes an undo within a term.

import { QuorateError } from "@quorate/contracts";
import type { Node } from "./bank.ts";
import type { Process } from "./process.ts";
import type { World } from "./world.ts";

type Parts = {
  readonly world: World;
  readonly process: Process;
  /** Returns the present probability of each fault. */
  readonly probability: () => number;
};

/** Makes proposals stall, fail, or report a timeout and commit anyway. They keep their order. */
export function disturbProposals({ raft }: Node, { world, process, probability }: Parts): void {
  const propose = raft.propose.bind(raft);
  const strikes = (fault: string): boolean => {
    const isStruck = world.chance.happens(probability());
    if (isStruck) world.count(fault);
    return isStruck;
  };
  let stall: Promise<void> = Promise.resolve();
  const disturbed: typeof propose = (data, bounds) => {
    if (strikes("stalled proposals")) stall = stall.then(() => process.sleep(100));
    if (strikes("rejected proposals")) return Promise.reject(failure("QUORATE_BUSY"));
    const proposed = stall.then(() => propose(data, bounds));
    if (!strikes("proposals that time out")) return proposed;
    proposed.catch(() => {});
    return Promise.reject(failure("QUORATE_PROPOSAL_TIMEOUT"));
  };
  Object.assign(raft, { propose: disturbed });
}

function failure(code: "QUORATE_BUSY" | "QUORATE_PROPOSAL_TIMEOUT"): QuorateError {
  return new QuorateError({ code, message: "simulated: the proposal has failed" });
}
