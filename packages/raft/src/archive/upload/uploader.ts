// Performs the uploads for one leader in one term. The work is split into four concurrent tasks, so
// that a large snapshot or a backlog of deletions can't hold up log entries:
//
//   log        uploads the entries committed since the previous upload
//   snapshot   uploads a snapshot when one is due (see snapshot-plan.ts)
//   upkeep     checks that the archive is still complete, and deletes expired objects
//   lineage    checks for forks between the archive's clusters, and deletes expired ancestors
//
// An *idle entry* is one that doesn't change any user data (see the `isIdleEntry` option). Idle
// entries are held back until the next write, so that an idle cluster doesn't pay for requests.

import { type Archive, QuorateError, reasonOf, type SnapshotReader } from "@quorate/contracts";
import { sleep } from "@quorate/contracts/internal";
import { BoundedArchive } from "../bounded-archive.ts";
import type { KeyGuard, KeyMarker } from "../encryption/key-guard.ts";
import { isWrongKey } from "../encryption/wrong-key.ts";
import { hasOtherBranch, isReplaced } from "../format/clusters.ts";
import type { Listed, Writer } from "../format/keys.ts";
import { readHeader } from "../format/object.ts";
import { type BranchParts, chooseBranch } from "./choose-branch.ts";
import { checkKeyMarker } from "./key-of-clone.ts";
import { LineageKeeper } from "./lineage-keeper.ts";
import type { Progress } from "./progress.ts";
import { isRefusal, REFUSAL_PATIENCE_MS } from "./refusals.ts";
import type { Reports } from "./reports.ts";
import { ROUND_MS, type SegmentPlan } from "./segment-plan.ts";
import { SnapshotPlan } from "./snapshot-plan.ts";
import { Source, type SourceParts } from "./source.ts";
import type { Survey } from "./survey.ts";
import { Upkeep } from "./upkeep.ts";

export type UploaderParts = SourceParts &
  BranchParts & {
    readonly archive: Archive;
    readonly keyGuard: KeyGuard;
    readonly retentionMs: number;
    readonly segmentPlan: SegmentPlan;
    readonly progress: Progress;
    readonly reports: Reports;
    /** See `SnapshotWork.open`. Undefined if the node doesn't have a snapshot store. */
    readonly openSnapshot: ((minIndex: number) => Promise<SnapshotReader>) | undefined;
  };

/** The maximum retry backoff for each task. */
const MAX_RETRY_MS = { log: 4000, snapshot: 120_000, upkeep: 30_000, lineage: 30_000 };
const MAX_WAITING_ROUNDS = 300;
/** The initial retry delay in `finish`. It's short because `close` is waiting for those retries. */
const LAST_RETRY_MS = 100;
/** How many entries to upload with the snapshot that starts a branch. */
const EVIDENCE_ENTRIES = 100;

export class Uploader {
  readonly source: Source;
  readonly #parts: UploaderParts;
  readonly #snapshotPlan: SnapshotPlan;
  readonly #upkeep: Upkeep;
  readonly #lineage: LineageKeeper;
  readonly #leading = new AbortController();
  readonly #finishing = new AbortController();
  /** A separate handle for the `log` task, whose requests continue after the leader steps down. */
  readonly #logArchive: Archive;
  #logTask: Promise<void> = Promise.resolve();
  /** The last archived index, or undefined until the next survey completes. */
  #endIndex: number | undefined;
  #advancedAtMs = -Infinity;
  /**
   * The first segment after a lost object. Only set while the lost entries are being uploaded
   * again.
   */
  #afterLoss: Listed | undefined;
  /**
   * The entries between `#endIndex` and this index are all idle, and are being held until the next
   * write.
   */
  #idleIndex = 0;
  /**
   * Caches the last index for which `#needsUpload` returned true, so that the entry isn't read
   * again every round.
   */
  #dueIndex = 0;
  /**
   * A pending snapshot needs the entries up to this index, so they must be uploaded even if they're
   * idle.
   */
  #snapshotIndex = 0;

  constructor(parts: UploaderParts, writer: Writer) {
    this.source = new Source(parts, writer, parts.progress.branchId);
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

  /** The last archived index, or undefined if this leader doesn't know it yet. */
  get endIndex(): number | undefined {
    return this.#endIndex;
  }

  /**
   * Uploads the remaining entries after the leader steps down, since there may not be another
   * leader to do it. If the archive is unreachable and is still missing a write, this keeps
   * retrying until `abort` is called.
   */
  async finish(): Promise<void> {
    const { loop, progress, reports } = this.#parts;
    const { signal } = this.#finishing;
    this.#leading.abort();
    reports.end("log", "snapshot", "upkeep", "lineage");
    await this.#logTask;
    for (let retryMs = LAST_RETRY_MS; !signal.aborted; retryMs = Math.min(2 * retryMs, ROUND_MS)) {
      try {
        await this.#uploadLog();
        // There won't be a later check, so make sure that a clone hasn't spoiled the last uploads.
        const endIndex = this.#endIndex ?? 0;
        if (!this.#upkeep.hasUploadedSinceGlance(endIndex)) return;
        if (!(await this.#upkeep.glance(this.#logArchive, endIndex))) return;
        await this.#findEnd();
        return await this.#uploadLog();
      } catch (error) {
        const lacksWrite = progress.reached.settledIndex < this.source.commitIndex;
        if (!lacksWrite || reasonOf(error) !== "unreachable") return;
      }
      await sleep(loop.clock, retryMs, signal);
    }
  }

  /** Cancels all uploads immediately. */
  abort(): void {
    this.#leading.abort();
    this.#finishing.abort();
  }

  async #runLogTask(): Promise<void> {
    const { loop, segmentPlan } = this.#parts;
    const { voters } = loop.raft.configurationAt(this.source.commitIndex);
    const hasPredecessor = voters.length > 1 && this.source.writer.inheritedIndex > 0;
    if (hasPredecessor && segmentPlan.headStartMs > 0) {
      await sleep(loop.clock, segmentPlan.headStartMs, this.#leading.signal);
    }
    await this.#repeat("log", () => this.#uploadLog());
  }

  async #uploadLog(): Promise<void> {
    const { source } = this;
    const { loop, segmentPlan } = this.#parts;
    const nowMs = loop.clock.now();
    // Leave any later commits for the next round. Otherwise a steady stream of writes would produce
    // lots of tiny segments.
    const { commitIndex } = source;
    let endIndex = this.#endIndex;
    if (endIndex === undefined || this.#upkeep.needsSurvey) endIndex = await this.#findEnd();
    if (endIndex >= commitIndex || (await this.#canDeferAfter(endIndex))) return;
    if (!this.#leading.signal.aborted && !segmentPlan.isDue({ endIndex, nowMs })) return;
    // A clone may have written while we were idle. Adding to its branch would spoil both histories.
    const wasIdle = this.#upkeep.isGlanceDue(this.#advancedAtMs);
    if (wasIdle && (await this.#upkeep.glance(this.#logArchive, endIndex))) {
      endIndex = await this.#findEnd();
    }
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

  /**
   * Surveys the archive and returns the last archived index. If uploads can't resume from there
   * using the log, uploads a snapshot first.
   */
  async #findEnd(): Promise<number> {
    const { source } = this;
    this.#endIndex = undefined;
    this.#idleIndex = 0;
    this.#afterLoss = undefined;
    const { keyGuard } = this.#parts;
    const { keyMarker, isOfClone } = await checkKeyMarker(this.#logArchive, source, keyGuard);
    const { survey, isNewcomer } = await chooseBranch(this.#logArchive, source, this.#parts);
    source.branchId = survey.branchId;
    source.knowsBranch = true;
    source.continueAfter(survey.objects);
    this.#snapshotPlan.onSurvey(survey);
    await this.#checkKeyOfBase(survey, keyMarker);
    this.#parts.segmentPlan.onSurvey();
    this.#upkeep.onSurvey(survey);
    if (survey.endIndex === 0) await this.#lineage.enter(this.#logArchive, isNewcomer);
    // Don't change the key until we know the archive is ours, or we could lock out its real owner.
    // All branches share the key markers, so wait until this is the only one.
    const changesKey = !isOfClone && keyGuard.needsMarker(keyMarker);
    if (changesKey && !(await hasOtherBranch(this.#logArchive, source.branchId))) {
      await keyGuard.mark(this.#logArchive, keyMarker);
    }
    if (survey.corrupted === undefined && survey.endIndex + 1 >= source.firstIndex) {
      this.#afterLoss = survey.afterLoss;
      return this.#advanceEndIndex(survey.endIndex);
    }
    const endIndex = survey.corrupted ? survey.corrupted.firstIndex - 1 : survey.endIndex;
    this.#progress?.onArchived(endIndex, source.branchId);
    const nextIndex = await this.#uploadSnapshot(this.#logArchive, survey.endIndex, (index) =>
      this.#progress?.onPeriodBegins(index),
    );
    if (survey.endIndex > 0) this.#parts.reports.onGap({ endIndex, nextIndex });
    else if (source.branchId !== source.clusterId) await this.#uploadEvidence(nextIndex);
    return this.#advanceEndIndex(nextIndex);
  }

  /**
   * Uploads the entries that lead up to a branch's first snapshot. Later leaders recognize their
   * branch by comparing entries, and there may not be any more before the next election.
   */
  async #uploadEvidence(snapshotIndex: number): Promise<void> {
    const { source } = this;
    let index = Math.max(source.firstIndex - 1, snapshotIndex - EVIDENCE_ENTRIES);
    while (index < snapshotIndex) {
      ({ index } = await source.putSegment(this.#logArchive, index + 1, undefined));
    }
  }

  /**
   * Checks that this node can decrypt the object that a restore would start from. If it can't, an
   * old key has been dropped too early, so upload a new snapshot to make the latest state
   * restorable again. That's only safe if a marker confirms that we have the current key. An object
   * that can't be read at all is replaced in the same way.
   */
  async #checkKeyOfBase({ base, match }: Survey, keyMarker: KeyMarker | undefined): Promise<void> {
    const { source } = this;
    if (base === undefined || base.writer.id === source.writer.id) return;
    const canReplace = this.#parts.openSnapshot !== undefined;
    try {
      await readHeader(this.#logArchive, base.key);
    } catch (error) {
      if (isWrongKey(error)) {
        if (keyMarker === undefined || !canReplace) throw error;
      } else if (isRefusal(error)) {
        // A matching segment shows that we have the right key, just as a marker does.
        const isKeyKnown = keyMarker !== undefined || match === "same";
        if (!isKeyKnown && source.refusals.onRefused(base.key) < REFUSAL_PATIENCE_MS) throw error;
      } else if (reasonOf(error) !== "corrupt") {
        throw error;
      }
      this.#snapshotPlan.isRequired = true;
    }
  }

  /** Returns true if all of the entries after `endIndex` can be held back until the next write. */
  async #canDeferAfter(endIndex: number): Promise<boolean> {
    const { source } = this;
    if (endIndex + 1 < source.firstIndex || endIndex < this.#snapshotIndex) return false;
    if (this.#dueIndex > endIndex) return false;
    // Read one entry at a time, because under load the very first one is a write and we can stop
    // there.
    const firstIndex = Math.max(endIndex, this.#idleIndex) + 1;
    for (let index = firstIndex; index <= source.commitIndex; index += 1) {
      if (await this.#needsUpload(index, endIndex)) {
        this.#dueIndex = index;
        return false;
      }
      this.#idleIndex = index;
      this.#progress?.onIdleUpTo(index);
    }
    // There won't be another write once the leader has stepped down, so flush the idle entries
    // unless that would create a fork.
    return this.#leading.signal.aborted ? this.#isReplaced(endIndex) : true;
  }

  /** Returns true if the entry should be uploaded without waiting for a later write. */
  async #needsUpload(index: number, endIndex: number): Promise<boolean> {
    const { isIdleEntry = () => false } = this.#parts;
    const entries = await this.source.read(index, index);
    if (entries.some((entry) => this.source.isWrite(entry))) return true;
    if (entries.every(isIdleEntry)) return false;
    // This entry starts a term or changes the membership. Hold it back if the cluster has been
    // replaced by a restore, because uploading it would create a fork even though no user data was
    // written.
    return !(await this.#isReplaced(endIndex));
  }

  async #isReplaced(endIndex: number): Promise<boolean> {
    return endIndex > 0 && isReplaced(this.#logArchive, this.source.branchId);
  }

  async #uploadSnapshotIfDue(archive: Archive): Promise<void> {
    const { openSnapshot } = this.#parts;
    const endIndex = this.#endIndex;
    if (endIndex === undefined || openSnapshot === undefined || !this.#snapshotPlan.isDue) return;
    // Check the archive first. Future surveys will start from this snapshot, so they wouldn't
    // notice a divergence before it.
    await this.#upkeep.checkEnd(endIndex);
    await this.#uploadSnapshot(archive, endIndex, (index) => this.#untilUploaded(index));
  }

  /**
   * Waits until the log has been uploaded up to `index`. If a snapshot reached the archive before
   * its entries, the next leader would leave a gap before it. The wait is bounded because an open
   * snapshot takes up disk space.
   */
  async #untilUploaded(index: number): Promise<void> {
    this.#snapshotIndex = index;
    for (let round = 0; (this.#endIndex ?? 0) < index; round += 1) {
      if (round === MAX_WAITING_ROUNDS) {
        throw new Error("timed out waiting for the entries before a snapshot to be uploaded");
      }
      await sleep(this.#parts.loop.clock, ROUND_MS, this.#leading.signal);
    }
  }

  /** Uploads a snapshot and returns its index. Calls `prepare` just before the upload starts. */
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
      await sleep(loop.clock, Math.max(0, nextMs - loop.clock.now()), signal);
    }
  }

  #advanceEndIndex(index: number): number {
    this.#endIndex = index;
    this.#advancedAtMs = this.#parts.loop.clock.now();
    this.#progress?.onArchived(index, this.source.branchId);
    return index;
  }

  /**
   * Undefined once this leader has stepped down, because from then on the new leader reports
   * progress.
   */
  get #progress(): Progress | undefined {
    return this.#leading.signal.aborted ? undefined : this.#parts.progress;
  }

  #bounded({ signal }: AbortController): Archive {
    return new BoundedArchive(this.#parts.archive, { clock: this.#parts.loop.clock, signal });
  }
}

function noSnapshotStore(): QuorateError {
  const message =
    "its last object is corrupted, and this node has no snapshot store from which to restart " +
    "the backup";
  const hint = "set the `snapshots` option, or use a new prefix for the archive";
  return new QuorateError({ code: "QUORATE_SNAPSHOT_FAILED", message, hint });
}
