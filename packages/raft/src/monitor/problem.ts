// The unit of a health report. Both health.ts and slowness.ts find problems.

import type { NodeId } from "@quorate/core";

/** A condition that needs attention now. */
export type Problem = {
  readonly code: string;
  readonly detail: string;
  readonly peer?: NodeId;
  /** True if some or all writes fail while this node leads. */
  readonly refusesWrites?: boolean;
  /** True if the node would form a new cluster, but some founders do not respond. */
  readonly lacksFounders?: boolean;
};

export function refusing(code: string, detail: string): Problem {
  return { code, detail, refusesWrites: true };
}
