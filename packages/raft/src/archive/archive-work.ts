// Copies the history of a cluster to an archive, from which any moment can be restored. The loop
// never waits for the archive, and no failure of the archive stops the node.
//
//   upload/    the leader's uploads, beginning with uploader.ts
//   restore/   the tools that read an archive, beginning with read-archive.ts
//   format/    keys, bytes, periods and the line of clusters, which both sides share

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

/** The archive work of one node. */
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
  /** The last uploads of earlier terms. */
  #finishing: Promise<unknown> = Promise.resolve();
  /** The uploader of the latest leadership that has ended. */
  #retired: Uploader | undefined;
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

  /** Notes the commits of a turn, before any caller gets their results. */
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
    // An earlier leader may have committed the inherited entries long ago.
    timeline.onCommitted(Math.min(index, writer.inheritedIndex));
    timeline.onCurrent();
    timeline.onCommitted(index);
    // The archive must begin with that snapshot. Entries alone would be restored onto an old state.
    if (this.#snapshots?.first?.isPending === true) return;
    const isFirstCommit = this.#uploader === undefined;
    this.#uploader ??= new Uploader(this.#parts, writer);
    this.#uploader.source.commitIndex = index;
    if (!isFirstCommit) return;
    this.#retired?.abort();
    this.#uploader.start();
  }

  onLeaving(): void {
    this.#parts.segmentPlan.isLeaving = true;
  }

  /** Ends all work of a node that has failed. */
  abort(): void {
    this.#running.abort();
    this.#retired?.abort();
    this.#uploader?.abort();
    this.#uploader = undefined;
  }

  /** Uploads the last entries, until `limitClose` ends that. The stores must still be open. */
  async close(): Promise<void> {
    const { progress, reports } = this.#parts;
    this.#retire();
    this.#running.abort();
    await this.#finishing;
    this.#closed.abort();
    // A leader usually transfers its role before it closes, so a follower reports this too.
    if (this.#retired === undefined) return;
    const { endIndex = 0, source } = this.#retired;
    if (endIndex >= progress.reached.settledIndex) progress.onArchived(endIndex);
    const isBehind = progress.reached.settledIndex < source.commitIndex;
    if (isBehind) reports.onClosedEarly(source.commitIndex);
  }

  /** Ends the uploads of a `close` in progress after `timeoutMs`. The earliest limit applies. */
  async limitClose(timeoutMs: number): Promise<void> {
    if (timeoutMs === Infinity) return;
    if (timeoutMs > 0) await pause(this.#parts.loop.clock, timeoutMs, this.#closed.signal);
    this.#retired?.abort();
  }

  #retire(): void {
    if (this.#uploader === undefined) return;
    const finished = this.#uploader.finish();
    this.#finishing = this.#finishing.then(() => finished);
    this.#retired = this.#uploader;
    this.#uploader = undefined;
  }

  #onRoleChanged(): void {
    const { loop, progress } = this.#parts;
    this.#retire();
    this.#writer = undefined;
    if (!loop.raft.isLeader) return;
    // The last entry is the first entry of this term.
    const { term, lastIndex } = loop.raft.status();
    this.#writer = { term, inheritedIndex: lastIndex - 1, id: randomId(this.#random) };
    progress.leaderWithoutArchive = undefined;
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
      // Once the next leader is ahead, the last uploads would only add duplicates without times.
      if (archivedIndex > (this.#retired?.endIndex ?? Infinity)) this.#retired?.abort();
      timeline.forget(archivedIndex);
      reports.onLag(this.status.lagMs, progress);
      this.#snapshots?.releasePin();
      await pause(loop.clock, ROUND_MS, signal);
    }
  }
}
