// The workload of the seeds with which a search has found a defect.
import { registers } from "../../src/index.ts";

/** With forwarded proposals or lease reads, a seed would give another run than the faulty one. */
export const asFound = () => ({ ...registers(), forwardsProposals: false, leaseReaders: 0 });
