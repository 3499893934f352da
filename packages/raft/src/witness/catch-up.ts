// Stops a node from becoming leader while its log is behind the archive.
//
// A node that's started from an old copy of its disk can't tell from the copy that it's outdated.
// If the copy was taken while the node was running alone, it lists the node as the only voter, so
// the node would elect itself and lose every later write. However, the archive only holds committed
// entries, so a log that ends before the archive does must be missing some of them.
//
// A restore or recovery isn't affected, because the new cluster has a new ID and therefore its own
// folder in the archive. However, a node that was running alone is also kept from leading if its
// cluster has been replaced in this way. The node's host may have been down during the restore, and
// the old and new clusters would otherwise both accept writes.

import type { Archive } from "@quorate/contracts";
import { sleep } from "@quorate/contracts/internal";
import { branchesOf } from "../archive/format/branches.ts";
import { isReplaced } from "../archive/format/clusters.ts";
import { type Listed, objectsFrom } from "../archive/format/keys.ts";
import { ROUND_MS } from "../archive/upload/segment-plan.ts";
import type { Loop } from "../loop/loop.ts";
import { type ArchiveAccess, bounded } from "./objects.ts";

/** The reason why this node mustn't become leader yet. */
export type Hold = "checking" | "checkFailed" | "archiveAhead" | "restored";

export class CatchUp {
  readonly #access: ArchiveAccess;
  readonly #onChange: () => void;
  /** An empty node doesn't need the check, because it gets its whole log from a leader. */
  #isChecking: boolean;
  #hasFailed = false;
  /** The highest index seen in the archive. Cleared once the log has caught up with it. */
  #neededIndex: number | undefined;
  #isReplaced = false;

  constructor(access: ArchiveAccess, onChange: () => void) {
    this.#access = access;
    this.#onChange = onChange;
    this.#isChecking = access.loop.raft.status().lastIndex > 0;
  }

  get hold(): Hold | undefined {
    if (this.#isReplaced) return "restored";
    if (this.#neededIndex !== undefined) return "archiveAhead";
    if (!this.#isChecking) return undefined;
    return this.#hasFailed ? "checkFailed" : "checking";
  }

  /**
   * Checks the archive for entries beyond the end of the log. The only voter retries until that
   * succeeds, because nothing else would stop it. Any other node gives up, so that a pair can
   * restart while its bucket is down: it can't lead without its partner's vote or the ticket, and
   * claiming the ticket repeats this check.
   */
  async check(signal: AbortSignal): Promise<void> {
    if (!this.#isChecking) return;
    const { loop } = this.#access;
    while (!(await this.#tryCheck(signal)) && this.#isOnlyVoter) {
      if (signal.aborted) return;
      this.#hasFailed = true;
      this.#onChange();
      await sleep(loop.clock, ROUND_MS, signal);
    }
    this.#isChecking = false;
    this.#onChange();
    // Keep checking, so that the node can resume if the operator removes the restored cluster.
    while (this.#isReplaced && !signal.aborted) {
      await sleep(loop.clock, ROUND_MS, signal);
      await this.#checkForSuccessor(signal).catch(() => {});
      this.#onChange();
    }
  }

  /** Returns false if any request failed. */
  async #tryCheck(signal: AbortSignal): Promise<boolean> {
    const listings = laterObjects(this.#archive(signal), this.#access.loop).map(async (objects) => {
      for await (const { index } of objects) {
        this.#neededIndex = Math.max(index, this.#neededIndex ?? 0);
      }
    });
    const results = await Promise.allSettled([...listings, this.#checkForSuccessor(signal)]);
    return results.every(({ status }) => status === "fulfilled");
  }

  get #isOnlyVoter(): boolean {
    return this.#access.loop.raft.latestConfiguration.configuration.voters.length <= 1;
  }

  /**
   * Checks whether a restored cluster has replaced this one. Nodes that need a partner's vote skip
   * this, so that a restore drill that wrote to this archive by mistake can't stop a healthy pair.
   * The same check runs when a node claims a ticket (claims.ts).
   */
  async #checkForSuccessor(signal: AbortSignal): Promise<void> {
    if (!this.#isOnlyVoter) return;
    this.#isReplaced = await isReplaced(this.#archive(signal), this.#access.loop.clusterId());
  }

  /** Excludes pauses from the time limit, to avoid mistaking a busy host for a slow bucket. */
  #archive(signal: AbortSignal): Archive {
    return bounded(this.#access, signal, { excludesPauses: true });
  }

  /** Ends the hold if the log has caught up. Called on every turn of the node's loop. */
  followLog(): void {
    if (this.#neededIndex === undefined) return;
    const { lastIndex } = this.#access.loop.raft.status();
    if (lastIndex < this.#neededIndex) return;
    this.#neededIndex = undefined;
    this.#onChange();
  }
}

/**
 * Lists the archived objects that extend beyond this node's log. Returns independent listings for
 * segments, snapshots and any later branches, since the node can't tell which branch is its own.
 */
export function laterObjects(archive: Archive, loop: Loop): AsyncIterable<Listed>[] {
  const ownId = loop.clusterId();
  const index = loop.raft.status().lastIndex + 1;
  const folders = ["log", "snapshots"] as const;
  const inBranch = (clusterId: string) =>
    folders.map((folder) => objectsFrom(archive, { clusterId, folder, index }));
  async function* inLaterBranches(): AsyncIterable<Listed> {
    const [, ...branchIds] = await branchesOf(archive, ownId);
    for (const objects of branchIds.flatMap(inBranch)) yield* objects;
  }
  return [...inBranch(ownId), inLaterBranches()];
}
