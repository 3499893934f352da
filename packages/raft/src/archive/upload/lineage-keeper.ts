// Manages a cluster's relationship to the other clusters in its archive (see format/lineage.ts).
// The leader records which cluster it replaces, reports any fork or successor, and deletes expired
// ancestors.

import { type Archive, QuorateError } from "@quorate/contracts";
import type { Loop } from "../../loop/loop.ts";
import { type Cluster, clustersIn } from "../format/clusters.ts";
import { descentKeyOf } from "../format/descents.ts";
import { describeForks, findCluster, forksOf, headsOf, lineageOf } from "../format/lineage.ts";
import { putMarker } from "../format/object.ts";
import { checkOwnership } from "./ownership.ts";
import { Retention } from "./retention.ts";
import type { SegmentPlan } from "./segment-plan.ts";
import type { Source } from "./source.ts";

type Parts = {
  readonly archive: Archive;
  readonly source: Source;
  readonly loop: Loop;
  readonly cluster: string;
  readonly retentionMs: number;
  /**
   * The maximum time between snapshots. Checks run at least this often, so that a short retention
   * period is honoured.
   */
  readonly snapshotIntervalMs: number;
  readonly segmentPlan: SegmentPlan;
};

/**
 * Most forks appear soon after a restore, so checks start at this interval and then back off
 * exponentially.
 */
const FIRST_PAUSE_MS = 2000;
const MAX_PAUSE_MS = 600_000;
/**
 * Each check costs at least five requests, so check less often when `archiveIntervalMs` is long.
 */
const UPLOADS_PER_CHECK = 150;

export class LineageKeeper {
  readonly #parts: Parts;
  readonly #retention: Retention;
  #pauseMs = FIRST_PAUSE_MS;
  #dueAtMs = 0;
  /**
   * The last uploaded index at which this was the only cluster in the archive. It can't cause a
   * fork without uploading more, so checks are skipped until then.
   */
  #aloneAtIndex: number | undefined;
  #conflict: QuorateError | undefined;

  constructor(parts: Parts) {
    this.#parts = parts;
    this.#retention = new Retention(parts.archive);
  }

  /**
   * Must be called before the first upload to a branch. If the cluster is new to the archive,
   * rejects if the archive belongs to a different lineage.
   */
  async enter(archive: Archive, isNewcomer: boolean): Promise<void> {
    const { source, loop, cluster } = this.#parts;
    const { clusterId } = source;
    if (isNewcomer) await checkOwnership(archive, { cluster, clusterId, descent: loop.descent() });
    await this.#putDescent(archive);
    // A new branch is a fork, so report it promptly.
    this.#aloneAtIndex = undefined;
    this.#dueAtMs = 0;
    this.#pauseMs = FIRST_PAUSE_MS;
  }

  /**
   * Checks the lineage if it's time to, and rejects as long as there's a fork or a successor. The
   * error is only reported; it doesn't stop uploads.
   */
  async runIfDue(endIndex: number): Promise<void> {
    const { loop, snapshotIntervalMs, segmentPlan } = this.#parts;
    const isNeeded = endIndex > 0 && endIndex !== this.#aloneAtIndex;
    if (isNeeded && loop.clock.now() >= this.#dueAtMs) {
      await this.#check(endIndex);
      this.#dueAtMs = loop.clock.now() + Math.min(this.#pauseMs, snapshotIntervalMs);
      const maxPauseMs = Math.max(MAX_PAUSE_MS, UPLOADS_PER_CHECK * segmentPlan.intervalMs);
      this.#pauseMs = Math.min(2 * this.#pauseMs, maxPauseMs);
    }
    if (this.#conflict !== undefined) throw this.#conflict;
  }

  async #check(endIndex: number): Promise<void> {
    const { archive, source, loop } = this.#parts;
    const clusters = await clustersIn(archive);
    const own = findCluster(clusters, source.branchId);
    if (own === undefined) return;
    if (own.descent === undefined && loop.descent() !== undefined) {
      // Something else deleted our descent marker. Upload it again, or the lineage would appear to
      // have a fork.
      await this.#putDescent(archive);
      return;
    }
    this.#aloneAtIndex = clusters.length === 1 ? endIndex : undefined;
    this.#conflict = conflictOf(archive, own, clusters);
    if (this.#conflict === undefined) await this.#deleteExpiredAncestors(own, clusters);
  }

  async #deleteExpiredAncestors(own: Cluster, clusters: readonly Cluster[]): Promise<void> {
    const { source, retentionMs } = this.#parts;
    const kept = own.snapshots.findLast(({ index }) => index > (own.descent?.index ?? 0));
    if (kept === undefined || source.elapsedMs < retentionMs) return;
    // Delete the oldest ancestors first. Deleting a cluster also deletes its descent, which is the
    // only link to its own ancestors.
    for (const ancestor of lineageOf(own, clusters).slice(0, -1)) {
      await this.#retention.deleteAncestor(ancestor, kept);
    }
  }

  async #putDescent(archive: Archive): Promise<void> {
    const { source, loop } = this.#parts;
    const descent = loop.descent();
    if (descent === undefined) return;
    await putMarker(archive, descentKeyOf(source.branchId, descent), descent);
  }
}

function conflictOf(
  { name }: Archive,
  own: Cluster,
  clusters: readonly Cluster[],
): QuorateError | undefined {
  const code = "QUORATE_ARCHIVE_FAILED";
  const forks = forksOf(clusters);
  if (forks.length > 0) {
    const message = `${describeForks(name, forks)}. This node belongs to cluster ${own.clusterId}`;
    return new QuorateError({ code, reason: "forked", message });
  }
  const [head = own] = headsOf(clusters);
  if (head === own) return undefined;
  const message =
    `this cluster (${own.clusterId}) has been replaced by cluster ${head.clusterId} in archive ` +
    `"${name}"; these nodes may be serving stale data, and their next write will create a fork`;
  return new QuorateError({ code, reason: "replaced", message });
}
