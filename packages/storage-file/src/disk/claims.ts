// The interface to the platform-specific part of the directory lock. A *claim* is a file that other
// processes can probe to find out whether its creator is still alive.

import { unlink } from "node:fs/promises";

/** A claim is `announced` while its process may still back off, and `held` once it has the lock. */
export type ClaimState = "announced" | "held";

export type Claims = {
  /** The file extension for claims, without the dot. */
  readonly ending: string;
  /**
   * Creates a claim that stays alive until `remove` is called or this process exits. The claim must
   * be alive as soon as `path` exists, otherwise another process could delete it as stale.
   */
  create(path: string, state: () => ClaimState): Promise<{ remove(): Promise<void> }>;
  /**
   * Returns the state of a claim. Must only return `dead` when it's certain, because a live owner
   * could still be writing to the log.
   */
  probe(path: string, creatorId: number): Promise<ClaimState | "dead">;
};

/**
 * Deletes a claim file. Errors are ignored, since a leftover file doesn't keep the directory
 * locked.
 */
export function removeClaimFile(path: string): Promise<void> {
  return unlink(path).catch(() => undefined);
}
