// The workload of the seeds with which a search has found a defect.
import { registers } from "../../src/index.ts";

/** With forwarded proposals, a seed would give another run than the one that had the defect. */
export const asFound = () => ({ ...registers(), forwardsProposals: false });
