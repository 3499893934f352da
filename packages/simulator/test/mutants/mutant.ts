// A mutant is a known mistake, written as edits of the sources. The simulator must detect every
// mutant. If an edit no longer fits its file, a test fails, and the edit must be adapted.
import type { DeployOptions, FaultOptions, Stall } from "../../src/index.ts";

export type Mutant = {
  /** Completes the sentence "A server that …". */
  readonly name: string;
  readonly edits: readonly Edit[];
  /** True if so few seeds detect the mistake that every test run can include it. */
  readonly isFast?: boolean;
  /**
   * The application in `test/ledger`, `simulateDeploys`, registers with forwarded proposals, or
   * registers on two voters with a witness. Default: registers.
   */
  readonly workload?: "ledger" | "deploys" | "forwarding" | "pair";
  /** Narrows the deploys that the seeds choose. */
  readonly deploys?: Omit<DeployOptions, "seed">;
  /** The faults to inject, if those that the seeds choose would need too many runs. */
  readonly faults?: Partial<FaultOptions>;
  /** Default: 0, because lease reads make a run slower, and help only with mistakes in leases. */
  readonly leaseReaders?: number;
  /** If set, this is the only fault. By default there's no stall, because it slows a run down. */
  readonly stall?: Stall;
  /** Default: false, because it executes each run twice. */
  readonly revertsLeader?: boolean;
};

/**
 * A mistake in `@quorate/node` that no property detects, and the test of that package that does.
 */
export type DirectedMutant = Pick<Mutant, "name" | "edits"> & {
  readonly test: { readonly file: string; readonly title: string };
};

/** One replacement. `find` must occur exactly once in the file. */
export type Edit = {
  /** Default: core. */
  readonly package?: "core" | "contracts" | "raft" | "node" | "state" | "simulator";
  /** A path within the package's `src`. */
  readonly file: string;
  readonly find: string;
  readonly replace: string;
};
