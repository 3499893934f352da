// A leader's duties towards the other clusters in its archive (format/lineage.ts). It records which
// cluster it replaces, reports a fork or a successor, and deletes the ancestors that have expired.

import { type Archive, QuorateError } from "@quorate/contracts";
import type { Loop } from "../../loop/loop.ts";
import { anyObjectOf, type Cluster, clustersIn } from "../format/clusters.ts";
import { descentKeyOf, descentsIn } from "../format/descents.ts";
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
  /** The longest time between two snapshots. A short retention needs frequent checks. */
  readonly snapshotIntervalMs: number;
  readonly segmentPlan: SegmentPlan;
};

/** Most forks show soon after a restore, so the pause between two checks doubles from here. */
const FIRST_PAUSE_MS = 2000;
const MAX_PAUSE_MS = 600_000;
/** A check costs five requests or more, so it stays rare if `archiveIntervalMs` is long. */
const UPLOADS_PER_CHECK = 150;

export class LineageKeeper {
  readonly #parts: Parts;
  readonly #retention: Retention;
  #pauseMs = FIRST_PAUSE_MS;
  #dueAtMs = 0;
  /**
   * The last uploaded index at which the archive had no other cluster. Until this cluster uploads
   * more, it cannot cause a fork, so the check is skipped.
   */
  #aloneAtIndex: number | undefined;
  #conflict: QuorateError | undefined;

  constructor(parts: Parts) {
    this.#parts = parts;
    this.#retention = new Retention(parts.archive);
  }

  /** Called before the first upload. Rejects if the archive belongs to another lineage. */
  async enter(archive: Archive): Promise<void> {
    const { source, loop, cluster } = this.#parts;
    const { clusterId } = source;
    await checkOwnership(archive, { cluster, clusterId, descent: loop.descent() });
    await this.#putDescent(archive);
  }

  /** Returns true if this cluster has a successor, so that any upload makes a fork. */
  async isReplaced(archive: Archive): Promise<boolean> {
    for (const [clusterId, { parentId }] of await descentsIn(archive)) {
      if (parentId !== this.#parts.source.clusterId) continue;
      if ((await anyObjectOf(archive, clusterId)) !== undefined) return true;
    }
    return false;
  }

  /** Rejects while there is a fork or a successor. That is only reported, and uploads go on. */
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
    const own = findCluster(clusters, source.clusterId);
    if (own === undefined) return;
    if (own.descent === undefined && loop.descent() !== undefined) {
      // Another program has deleted the descent, and the lineage would seem to have a fork.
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
    // The oldest go first, because a cluster's descent goes with it, and links it to older ones.
    for (const ancestor of lineageOf(own, clusters).slice(0, -1)) {
      await this.#retention.deleteAncestor(ancestor, kept);
    }
  }

  async #putDescent(archive: Archive): Promise<void> {
    const { source, loop } = this.#parts;
    const descent = loop.descent();
    if (descent === undefined) return;
    await putMarker(archive, descentKeyOf(source.clusterId, descent), descent);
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
    `cluster ${head.clusterId} has replaced this cluster ${own.clusterId} in the archive ${name}, ` +
    "so these nodes may serve old data, and their next write makes a fork";
  return new QuorateError({ code, reason: "replaced", message });
}
