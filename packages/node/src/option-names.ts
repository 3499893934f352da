// The names of all options of `startNode`, for callers that reject misspelled ones.

import { resolveLimits } from "@quorate/state/internal";
import { limitFields, raftFields, startFields, tuningFields } from "./options.ts";
import { workerFields } from "./worker/options.ts";

/** Returns the names of the options, and of the options within each group. */
export function optionNames(): {
  readonly names: readonly string[];
  readonly groups: Readonly<Record<string, readonly string[]>>;
} {
  const groups = {
    raft: Object.keys(raftFields),
    limits: Object.keys(limitFields),
    snapshots: ["store", ...Object.keys(tuningFields)],
    stateLimits: Object.keys(resolveLimits({})),
    worker: Object.keys(workerFields),
  };
  return { names: ["state", "worker", ...Object.keys(startFields)], groups };
}
