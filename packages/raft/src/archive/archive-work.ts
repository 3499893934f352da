// Copies the history of a cluster to an archive, such as a bucket, from which any moment can be
// restored. Its objects are snapshots, and *segments* of consecutive entries. The rules:
//
// 1. The loop never waits for the archive, and no failure of the archive stops a node: this file.
// 2. The leader uploads only committed entries, under keys of its own. So a deposed leader can
//    only add duplicates: upload/uploader.ts.
// 3. Every node keeps the entries that the archive lacks, up to a limit, because it may be the next
//    leader: upload/progress.ts.
// 4. A leader uploads nothing if the archive has other entries under its cluster id, as after a
//    start on old disks: format/diverged-histories.ts.
// 5. A restore creates a cluster with a new id, which replaces the old cluster. If the old one
//    writes again, or is replaced twice, the archive has a *fork*: format/lineage.ts.
// 6. A node without data bootstraps no cluster while the archive has one: start-check.ts.
// 7. An object is deleted only if a later snapshot is intact: upload/retention.ts.
// 8. A restore reaches the requested point, or fails and lists the others: restore/read-archive.ts.

import type { Archive, Random } from "@quorate/contracts";
import type { Message, Ready } from "@quorate/core";
import type { ArchiveStatus } from "../api.ts";
import type { Loop } from "../loop/loop.ts";
import type { PeerCalls } from "../loop/peer-calls.ts";
import { randomId, secureRandom } from "../members/identity/random-id.ts";
import type { SnapshotWork } from "../snapshots/snapshots.ts";
import type { AnyNodeOptions } from "../start/options.ts";
import type { Writer } from "./format/keys.ts";
import { StartCheck } from "./start-check.ts";
import { pause, ROUND_MS } from "./upload/pause.ts";
import { Progress } from "./upload/progress.ts";
import { Reports } from "./upload/reports.ts";
import { DEFAULT_RETENTION_MS } from "./upload/retention.ts";
import { DEFAULT_INTERVAL_MS, SegmentPlan } from "./upload/segment-plan.ts";
import { Timeline } from "./upload/timeline.ts";
import { Uploader, type UploaderParts } from "./upload/uploader.ts";

type NodeParts = {
  readonly loop: Loop;
  readonly options: AnyNodeOptions;
  readonly peerCalls: PeerCalls;
  readonly snapshots: SnapshotWork | undefined;
};

export class ArchiveWork {
  readonly startCheck: StartCheck;
  readonly #parts: UploaderParts;
  readonly #snapshots: SnapshotWork | undefined;
  readonly #random: Random;
  readonly #running = new AbortController();
  /** Defined while this node leads. */
  #writer: Writer | undefined;
  /** Defined once this leader has committed an entry, and so has the cluster's commit index. */
  #uploader: Uploader | undefined;
  /** Resolves when the uploaders of earlier terms have uploaded their remaining entries. */
  #finishing: Promise<unknown> = Promise.resolve();
  /** The uploader of the latest leadership that has ended. */
  #previousUploader: Uploader | undefined;
  readonly #closed = new AbortController();

  constructor(archive: Archive, { loop, options, peerCalls, snapshots }: NodeParts) {
    const { wallClock = () => loop.clock.wallTime() } = options;
    const { archiveIntervalMs: intervalMs = DEFAULT_INTERVAL_MS } = options;
    this.#random = options.random ?? secureRandom;
    this.#snapshots = snapshots;
    this.#parts = {
      loop,
      archive,
      cluster: options.cluster,
      retentionMs: options.archiveRetentionMs ?? DEFAULT_RETENTION_MS,
      isIdleEntry: options.isIdleEntry,
      openSnapshot: snapshots && ((minIndex) => snapshots.open(minIndex)),
      timeline: new Timeline(loop.clock, wallClock),
      segmentPlan: new SegmentPlan(intervalMs, snapshots),
      progress: new Progress({ name: archive.name, intervalMs }, peerCalls),
      reports: new Reports(loop, archive.name),
    };
    this.startCheck = new StartCheck(this.#parts);
    snapshots?.pinFrom(() => this.#parts.progress.reached.neededIndex);
  }

  get status(): ArchiveStatus {
    const { progress, reports, timeline } = this.#parts;
    const { name, archivedIndex, settledIndex } = progress.reached;
    return {
      name,
      archivedIndex: archivedIndex > 0 ? archivedIndex : undefined,
      lagMs: timeline.ageAfter(settledIndex),
      gaps: reports.gaps,
      conditions: reports.conditions,
    };
  }

  get isFailing(): boolean {
    return this.#parts.reports.isFailing;
  }

  start(): void {
    void this.startCheck.run(this.#running.signal);
    void this.#followProgress();
  }

  /** Called for each message that the core has accepted. */
  onMessage(message: Message): void {
    if (message.type !== "appendRequest") return;
    this.#parts.timeline.onCommitted(message.leaderCommit);
    this.#parts.timeline.onCurrent();
  }

  /** Records the commit times of a turn, before any caller gets their results. */
  perform({ events, committed }: Ready): void {
    const { loop, segmentPlan, timeline } = this.#parts;
    segmentPlan.onCommitted(committed);
    if (events.some(({ type }) => type === "roleChanged")) this.#onRoleChanged();
    const { index, term } = loop.raft.lastCommitted;
    const writer = this.#writer;
    if (writer?.term !== term) {
      timeline.onCommitted(index);
      return;
    }
    // Entries of earlier terms may have been committed long ago, so they get no exact time.
    timeline.onCommitted(Math.min(index, writer.inheritedIndex));
    timeline.onCurrent();
    timeline.onCommitted(index);
    // Wait for the snapshot of the initial state. Without it, a restore would lack that state.
    if (this.#snapshots?.first?.isPending === true) return;
    const isFirstCommit = this.#uploader === undefined;
    this.#uploader ??= new Uploader(this.#parts, writer);
    this.#uploader.source.commitIndex = index;
    if (!isFirstCommit) return;
    this.#previousUploader?.abort();
    this.#uploader.start();
  }

  onLeaving(): void {
    this.#parts.segmentPlan.isLeaving = true;
  }

  /** Ends all work of a node that has failed. */
  abort(): void {
    this.#running.abort();
    this.#previousUploader?.abort();
    this.#uploader?.abort();
    this.#uploader = undefined;
  }

  /** Uploads the last entries, until `limitClose` ends that. The stores must still be open. */
  async close(): Promise<void> {
    const { progress, reports } = this.#parts;
    this.#finishUploads();
    this.#running.abort();
    await this.#finishing;
    this.#closed.abort();
    // A leader usually transfers its role before it closes, so a follower reports this too.
    if (this.#previousUploader === undefined) return;
    const { endIndex = 0, source } = this.#previousUploader;
    if (endIndex >= progress.reached.settledIndex) progress.onArchived(endIndex);
    const isBehind = progress.reached.settledIndex < source.commitIndex;
    if (isBehind) reports.onClosedEarly(source.commitIndex);
  }

  /** Ends the uploads of a `close` in progress after `timeoutMs`. The earliest limit applies. */
  async limitClose(timeoutMs: number): Promise<void> {
    if (timeoutMs === Infinity) return;
    if (timeoutMs > 0) await pause(this.#parts.loop.clock, timeoutMs, this.#closed.signal);
    this.#previousUploader?.abort();
  }

  #finishUploads(): void {
    if (this.#uploader === undefined) return;
    const finished = this.#uploader.finish();
    this.#finishing = this.#finishing.then(() => finished);
    this.#previousUploader = this.#uploader;
    this.#uploader = undefined;
  }

  #onRoleChanged(): void {
    const { loop, progress, reports } = this.#parts;
    this.#finishUploads();
    this.#writer = undefined;
    if (!loop.raft.isLeader) return;
    // The last entry is the first entry of this term.
    const { term, lastIndex } = loop.raft.status();
    this.#writer = { term, inheritedIndex: lastIndex - 1, id: randomId(this.#random) };
    progress.leaderWithoutArchive = undefined;
    if (this.#writer.inheritedIndex === 0) reports.onBootstrapped();
  }

  async #followProgress(): Promise<void> {
    const { loop, progress, reports, timeline } = this.#parts;
    const { signal } = this.#running;
    while (!signal.aborted) {
      const { role, leaderId, commitIndex } = loop.raft.status();
      const isBehind = progress.reached.settledIndex < commitIndex;
      if (isBehind && role !== "leader" && leaderId !== undefined) {
        void progress.askLeader(leaderId);
      }
      const { archivedIndex } = progress.reached;
      // Once the next leader is ahead, the old uploader would only add duplicates.
      if (archivedIndex > (this.#previousUploader?.endIndex ?? Infinity)) {
        this.#previousUploader?.abort();
      }
      timeline.forget(archivedIndex);
      reports.onLag(this.status.lagMs, progress);
      this.#snapshots?.releasePin();
      await pause(loop.clock, ROUND_MS, signal);
    }
  }
}
