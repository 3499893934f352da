// The part of the directory lock that depends on the operating system. A claim is a file that shows
// whether the process that created it is still alive.

import { unlink } from "node:fs/promises";

/** `held` if the process has the lock, and `announced` if it may still withdraw its claim. */
export type ClaimState = "announced" | "held";

export type Claims = {
  /** The ending of a claim's name, without the dot. */
  readonly ending: string;
  /**
   * Creates a claim that lives until `remove`, or until this process ends. The claim must be alive
   * from the moment at which `path` exists, or another process would remove it as dead.
   */
  create(path: string, state: () => ClaimState): Promise<{ remove(): Promise<void> }>;
  /** In doubt, the result is not `dead`: the process of the claim may still write to the log. */
  probe(path: string, creatorId: number): Promise<ClaimState | "dead">;
};

/** Never rejects, because the file of a dead claim does not lock the directory. */
export function removeClaimFile(path: string): Promise<void> {
  return unlink(path).catch(() => undefined);
}
