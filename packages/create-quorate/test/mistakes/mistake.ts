// The description of a planted mistake, and the tests that find those of several templates.

import type { Edit } from "../generated.ts";

export type Mistake = {
  readonly mistake: string;
  readonly edits: readonly Edit[];
  /** A part of the title of the test that fails. */
  readonly law: string;
  /** A part of its message, which names the broken rule. */
  readonly rule: string;
};

export const KILL = "killed at any step";
export const DISK = "reports disk failures";
export const SYNC = "only resolve after a successful fsync";
