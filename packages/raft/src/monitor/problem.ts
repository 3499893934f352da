// The unit of a health report. Both health.ts and slowness.ts find problems.

import type { NodeId } from "@quorate/core";

/** A condition that needs attention now. */
export type Problem = {
  readonly code: string;
  readonly detail: string;
  readonly peer?: NodeId;
  /** True if some or all writes fail while this node leads. */
  readonly rejectsWrites?: boolean;
  /** True if the node would bootstrap a new cluster, but some initial voters do not respond. */
  readonly lacksInitialVoters?: boolean;
};

export function rejecting(code: string, detail: string): Problem {
  return { code, detail, rejectsWrites: true };
}
