// The uploads of one leader in one term. Four tasks run beside each other, so that neither a large
// snapshot nor many deletions delay the entries:
//
//   log        uploads the entries that were committed since its last upload
//   snapshot   uploads a snapshot when snapshot-plan.ts says so
//   upkeep     checks that the archive is still complete, and deletes expired objects
//   lineage    looks for a fork among the clusters of the archive, and deletes expired ancestors
//
// An *idle entry* changes none of the user's data: see the option `isIdleEntry`. It waits for the
// next write, so that a cluster without writes pays for no requests.

import { type Archive, QuorateError, reasonOf, type SnapshotReader } from "@quorate/contracts";
import { BoundedArchive } from "../bounded-archive.ts";
import type { Listed, Writer } from "../format/keys.ts";
import { LineageKeeper } from "./lineage-keeper.ts";
import { pause, ROUND_MS } from "./pause.ts";
import type { Progress } from "./progress.ts";
import type { Reports } from "./reports.ts";
import type { SegmentPlan } from "./segment-plan.ts";
import { SnapshotPlan } from "./snapshot-plan.ts";
import { Source, type SourceParts } from "./source.ts";
import { surveyArchive } from "./survey.ts";
import { Upkeep } from "./upkeep.ts";

export type UploaderParts = SourceParts & {
  readonly archive: Archive;
  readonly retentionMs: number;
  readonly segmentPlan: SegmentPlan;
  readonly progress: Progress;
  readonly reports: Reports;
  /** See `SnapshotWork.open`. Undefined for a node without a snapshot store. */
  readonly openSnapshot: ((minIndex: number) => Promise<SnapshotReader>) | undefined;
};

/** The longest pause of each task after repeated failures. */
const MAX_RETRY_MS = { log: 4000, snapshot: 120_000, upkeep: 30_000, lineage: 30_000 };
const MAX_WAITING_ROUNDS = 300;
/** The first pause after a failure in `finish`. It is short, because `close` waits for them. */
const LAST_RETRY_MS = 100;

export class Uploader {
  readonly source: Source;
  readonly #parts: UploaderParts;
  readonly #snapshotPlan: SnapshotPlan;
  readonly #upkeep: Upkeep;
  readonly #lineage: LineageKeeper;
  readonly #leading = new AbortController();
  readonly #finishing = new AbortController();
  /** For the task `log`, whose requests go on after the leadership has ended. */
  readonly #logArchive: Archive;
  #logTask: Promise<void> = Promise.resolve();
  /** The last index that is in the archive. Undefined while the archive needs a survey. */
  #endIndex: number | undefined;
  /** The first segment after a lost object, while this leader uploads the lost entries again. */
  #afterLoss: Listed | undefined;
  /** The entries after `#endIndex` up to this index are idle entries, which wait for a write. */
  #idleIndex = 0;
  /** The last entry for which `#needsUpload` was true, so that no round reads it again. */
  #dueIndex = 0;
  /** A snapshot waits for the entries up to this index, even if they are idle entries. */
  #snapshotIndex = 0;

  constructor(parts: UploaderParts, writer: Writer) {
    this.source = new Source(parts, writer);
    this.#parts = parts;
    this.#snapshotPlan = new SnapshotPlan(parts.retentionMs);
    this.#logArchive = this.#bounded(this.#finishing);
    this.#upkeep = new Upkeep({
      archive: this.#bounded(this.#leading),
      source: this.source,
      clock: parts.loop.clock,
      retentionMs: parts.retentionMs,
      snapshotIntervalMs: this.#snapshotPlan.intervalMs,
      uploadIntervalMs: parts.segmentPlan.intervalMs,
    });
    this.#lineage = new LineageKeeper({
      ...parts,
      archive: this.#bounded(this.#leading),
      source: this.source,
      snapshotIntervalMs: this.#snapshotPlan.intervalMs,
    });
  }

  start(): void {
    const archive = this.#bounded(this.#leading);
    this.#logTask = this.#runLogTask();
    void this.#repeat("snapshot", () => this.#uploadSnapshotIfDue(archive));
    void this.#repeat("upkeep", () => this.#upkeep.runIfDue(this.#endIndex ?? 0));
    void this.#repeat("lineage", () => this.#lineage.runIfDue(this.#endIndex ?? 0));
  }

  /** The last index that is in the archive, if this leader knows it. */
  get endIndex(): number | undefined {
    return this.#endIndex;
  }

  /**
   * Uploads the remaining entries after the leadership, because there may be no next leader. While
   * the archive is unreachable and lacks a write, only `abort` ends the attempts.
   */
  async finish(): Promise<void> {
    const { loop, progress, reports } = this.#parts;
    const { signal } = this.#finishing;
    this.#leading.abort();
    reports.end("log", "snapshot", "upkeep", "lineage");
    await this.#logTask;
    for (let retryMs = LAST_RETRY_MS; !signal.aborted; retryMs = Math.min(2 * retryMs, ROUND_MS)) {
      try {
        return await this.#uploadLog();
      } catch (error) {
        const lacksWrite = progress.reached.settledIndex < this.source.commitIndex;
        if (!lacksWrite || reasonOf(error) !== "unreachable") return;
      }
      await pause(loop.clock, retryMs, signal);
    }
  }

  /** Ends all uploads at once. */
  abort(): void {
    this.#leading.abort();
    this.#finishing.abort();
  }

  async #runLogTask(): Promise<void> {
    const { loop, segmentPlan } = this.#parts;
    const { voters } = loop.raft.configurationAt(this.source.commitIndex);
    const hasPredecessor = voters.length > 1 && this.source.writer.inheritedIndex > 0;
    if (hasPredecessor && segmentPlan.headStartMs > 0) {
      await pause(loop.clock, segmentPlan.headStartMs, this.#leading.signal);
    }
    await this.#repeat("log", () => this.#uploadLog());
  }

  async #uploadLog(): Promise<void> {
    const { source } = this;
    const { loop, segmentPlan } = this.#parts;
    const nowMs = loop.clock.now();
    // Later commits wait for the next round. Otherwise a steady load would cause tiny segments.
    const { commitIndex } = source;
    let endIndex = this.#endIndex;
    if (endIndex === undefined || this.#upkeep.needsSurvey) endIndex = await this.#findEnd();
    if (endIndex >= commitIndex || (await this.#canDeferAfter(endIndex))) return;
    if (!this.#leading.signal.aborted && !segmentPlan.isDue({ endIndex, nowMs })) return;
    segmentPlan.onUploadBegins();
    while (endIndex < commitIndex) {
      if (endIndex + 1 < source.firstIndex || endIndex + 1 === this.#afterLoss?.firstIndex) {
        endIndex = await this.#findEnd();
        continue;
      }
      const segment = await source.putSegment(this.#logArchive, endIndex + 1, this.#afterLoss);
      this.#snapshotPlan.onSegment(segment.sizeBytes, source.elapsedMs);
      endIndex = this.#advanceEndIndex(segment.index);
    }
    segmentPlan.onUploaded(nowMs);
  }

  /** Returns the last archived index. If the log cannot continue there, it uploads a snapshot. */
  async #findEnd(): Promise<number> {
    const { source } = this;
    this.#endIndex = undefined;
    this.#idleIndex = 0;
    this.#afterLoss = undefined;
    const survey = await surveyArchive(this.#logArchive, source);
    this.#parts.segmentPlan.onSurvey();
    this.#snapshotPlan.onSurvey(survey);
    this.#upkeep.onSurvey();
    if (survey.endIndex === 0) await this.#lineage.enter(this.#logArchive);
    if (survey.corrupted === undefined && survey.endIndex + 1 >= source.firstIndex) {
      this.#afterLoss = survey.afterLoss;
      return this.#advanceEndIndex(survey.endIndex);
    }
    const endIndex = survey.corrupted ? survey.corrupted.firstIndex - 1 : survey.endIndex;
    this.#progress?.onArchived(endIndex);
    const nextIndex = await this.#uploadSnapshot(this.#logArchive, survey.endIndex, (index) =>
      this.#progress?.onPeriodBegins(index),
    );
    if (survey.endIndex > 0) this.#parts.reports.onGap({ endIndex, nextIndex });
    return this.#advanceEndIndex(nextIndex);
  }

  /** Returns true if all entries after `endIndex` can wait for a later write. */
  async #canDeferAfter(endIndex: number): Promise<boolean> {
    const { source } = this;
    if (endIndex + 1 < source.firstIndex || endIndex < this.#snapshotIndex) return false;
    if (this.#dueIndex > endIndex) return false;
    // Single entries are read, because under load the first of them already decides.
    const firstIndex = Math.max(endIndex, this.#idleIndex) + 1;
    for (let index = firstIndex; index <= source.commitIndex; index += 1) {
      if (await this.#needsUpload(index, endIndex)) {
        this.#dueIndex = index;
        return false;
      }
      this.#idleIndex = index;
      this.#progress?.onIdleUpTo(index);
    }
    // No write follows the end of the leadership, so idle entries wait only to avoid a fork.
    return this.#leading.signal.aborted ? this.#isReplaced(endIndex) : true;
  }

  /** Returns true if this entry is uploaded even if no other entry follows it. */
  async #needsUpload(index: number, endIndex: number): Promise<boolean> {
    const { isIdleEntry = () => false } = this.#parts;
    const entries = await this.source.read(index, index);
    if (entries.some((entry) => this.source.isWrite(entry))) return true;
    if (entries.every(isIdleEntry)) return false;
    // The entry begins a term or changes the members. If a restore has replaced this cluster, its
    // upload would make a fork, although the user has written nothing.
    return !(await this.#isReplaced(endIndex));
  }

  async #isReplaced(endIndex: number): Promise<boolean> {
    return endIndex > 0 && this.#lineage.isReplaced(this.#logArchive);
  }

  async #uploadSnapshotIfDue(archive: Archive): Promise<void> {
    const { openSnapshot } = this.#parts;
    const endIndex = this.#endIndex;
    if (endIndex === undefined || openSnapshot === undefined || !this.#snapshotPlan.isDue) return;
    // Later surveys begin at this snapshot, and would miss a second history before it.
    await this.#upkeep.checkEnd(endIndex);
    await this.#uploadSnapshot(archive, endIndex, (index) => this.#untilUploaded(index));
  }

  /**
   * If a snapshot arrived before its entries, the next leader would leave a gap before it. The wait
   * is bounded, because an open snapshot occupies disk space.
   */
  async #untilUploaded(index: number): Promise<void> {
    this.#snapshotIndex = index;
    for (let round = 0; (this.#endIndex ?? 0) < index; round += 1) {
      if (round === MAX_WAITING_ROUNDS) throw new Error("a snapshot still waits for its entries");
      await pause(this.#parts.loop.clock, ROUND_MS, this.#leading.signal);
    }
  }

  /** Returns the index of the snapshot. `prepare` runs before its upload. */
  async #uploadSnapshot(
    archive: Archive,
    minIndex: number,
    prepare: (index: number) => void | Promise<void>,
  ): Promise<number> {
    const reader = await this.#parts.openSnapshot?.(minIndex);
    if (reader === undefined) throw noSnapshotStore();
    try {
      const { index, sizeBytes } = reader.snapshot;
      await prepare(index);
      await this.source.putSnapshot(archive, reader);
      this.#snapshotPlan.onSnapshot(sizeBytes, this.source.elapsedMs);
      return index;
    } finally {
      await reader.close();
    }
  }

  async #repeat(task: keyof typeof MAX_RETRY_MS, round: () => Promise<void>): Promise<void> {
    const { loop, reports, segmentPlan } = this.#parts;
    const { signal } = this.#leading;
    const roundMs = task === "log" ? segmentPlan.roundMs : ROUND_MS;
    let retryMs = ROUND_MS;
    while (!signal.aborted) {
      let nextMs = loop.clock.now() + roundMs;
      try {
        await round();
        if (!signal.aborted) reports.end(task);
        retryMs = ROUND_MS;
      } catch (error) {
        if (!signal.aborted) reports.onFailure(task, error);
        nextMs = loop.clock.now() + retryMs;
        retryMs = Math.min(2 * retryMs, MAX_RETRY_MS[task]);
      }
      await pause(loop.clock, Math.max(0, nextMs - loop.clock.now()), signal);
    }
  }

  #advanceEndIndex(index: number): number {
    this.#endIndex = index;
    this.#progress?.onArchived(index);
    return index;
  }

  /** Undefined after the leadership, because the next leader's progress then counts. */
  get #progress(): Progress | undefined {
    return this.#leading.signal.aborted ? undefined : this.#parts.progress;
  }

  #bounded({ signal }: AbortController): Archive {
    return new BoundedArchive(this.#parts.archive, { clock: this.#parts.loop.clock, signal });
  }
}

function noSnapshotStore(): QuorateError {
  const message = "its last object is corrupted, and this node has no snapshots for a new period";
  const hint = "set the option snapshots, or choose a new prefix for the archive";
  return new QuorateError({ code: "QUORATE_SNAPSHOT_FAILED", message, hint });
}
