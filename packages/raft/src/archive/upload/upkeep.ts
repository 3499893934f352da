// Periodically checks that the leader's uploads are still in the archive, and deletes expired
// objects. The check matters because if something else deletes an object, all later segments become
// useless.

import { type Archive, type Clock, QuorateError } from "@quorate/contracts";
import { hasOtherBranch } from "../format/clusters.ts";
import { objectsFrom, type Writer } from "../format/keys.ts";
import { Retention } from "./retention.ts";
import type { Source } from "./source.ts";
import { diverged, type Survey, surveyBranch } from "./survey.ts";

type Parts = {
  readonly archive: Archive;
  readonly source: Source;
  readonly clock: Clock;
  readonly retentionMs: number;
  /**
   * The maximum time between snapshots. Upkeep runs at least this often, so that a short retention
   * period is honoured.
   */
  readonly snapshotIntervalMs: number;
  readonly uploadIntervalMs: number;
};

const IDLE_INTERVAL_MS = 3_600_000;
const BUSY_INTERVAL_MS = 60_000;
/**
 * A survey lists every segment since the latest snapshot, so surveys run less often as the number
 * of segments grows.
 */
const INTERVAL_PER_SEGMENT_MS = 10;
/**
 * A list request costs as much as an upload, so survey less often when `archiveIntervalMs` is long.
 */
const MIN_UPLOADS_PER_SURVEY = 30;
/**
 * Between surveys, a busy leader lists just the newest segments. If a copy of the cluster is using
 * the same branch, neither side's new writes can be restored until it has moved to its own.
 */
const GLANCE_INTERVAL_MS = 10_000;
const MIN_UPLOADS_PER_GLANCE = 10;
/** Until an idle leader notices a clone, a restore returns the clone's data. */
const IDLE_GLANCE_INTERVAL_MS = 60_000;

export class Upkeep {
  /**
   * True if the archive has lost objects or diverged, so the uploader has to work out again where
   * to resume.
   */
  needsSurvey = false;
  readonly #parts: Parts;
  readonly #retention: Retention;
  /**
   * Undefined until the uploader's first survey succeeds, so that the same failure isn't reported
   * twice.
   */
  #lastCheck: Record<"atMs" | "endIndex" | "segments", number> | undefined;
  #lastGlance = { atMs: -Infinity, endIndex: 0 };

  constructor(parts: Parts) {
    this.#parts = parts;
    this.#retention = new Retention(parts.archive);
  }

  /** Called whenever the uploader completes a survey. */
  onSurvey({ endIndex }: Survey): void {
    this.needsSurvey = false;
    this.#lastGlance = { atMs: this.#parts.clock.now(), endIndex };
    this.#lastCheck ??= { atMs: -Infinity, endIndex: 0, segments: 0 };
  }

  /**
   * Checks the archive and deletes expired objects if it's time to. This runs even while uploads
   * are failing, because it's the only way to free up space in a full archive.
   */
  async runIfDue(endIndex: number): Promise<void> {
    const { archive, source, clock, retentionMs } = this.#parts;
    if (!this.#isDue(endIndex) && !(await this.#glanceIfDue(endIndex))) return;
    const { snapshots, segments } = await this.checkEnd(endIndex);
    // A branch's older objects may also be the only copy of another branch's past.
    const isShared = () => hasOtherBranch(archive, source.branchId);
    await this.#retention.deleteExpired(snapshots, source.elapsedMs - retentionMs, isShared);
    this.#lastGlance = { atMs: clock.now(), endIndex };
    this.#lastCheck = { atMs: clock.now(), endIndex, segments: segments.length };
  }

  /** Rejects unless the archive contains this leader's history up to `endIndex`. */
  async checkEnd(endIndex: number): Promise<Survey> {
    const { archive, source } = this.#parts;
    const survey = await surveyBranch(archive, source, source.branchId);
    if (survey.match === "different" || survey.match === "unreadable") {
      this.needsSurvey = true;
      throw diverged(archive, source);
    }
    source.continueAfter(survey.objects);
    if (survey.endIndex >= endIndex) return survey;
    this.needsSurvey = true;
    const message =
      `archive "${archive.name}" has lost objects that are needed ` +
      `to restore index ${endIndex}`;
    throw new QuorateError({ code: "QUORATE_ARCHIVE_FAILED", reason: "missing", message });
  }

  /** Returns true if the interval between glances has passed since `sinceMs`. */
  isGlanceDue(sinceMs: number): boolean {
    const { clock, uploadIntervalMs } = this.#parts;
    const intervalMs = Math.max(GLANCE_INTERVAL_MS, MIN_UPLOADS_PER_GLANCE * uploadIntervalMs);
    return intervalMs < BUSY_INTERVAL_MS && clock.now() - sinceMs >= intervalMs;
  }

  hasUploadedSinceGlance(endIndex: number): boolean {
    return this.#lastCheck !== undefined && endIndex > this.#lastGlance.endIndex;
  }

  /** Lists the newest segments, and returns true if any of them may be from another history. */
  glance(archive: Archive, endIndex: number): Promise<boolean> {
    const { source } = this.#parts;
    const isSuccessor = ({ term, inheritedIndex }: Writer) =>
      term > source.writer.term && inheritedIndex >= source.commitIndex;
    return this.#findsOtherWriter(archive, endIndex, isSuccessor);
  }

  async #glanceIfDue(endIndex: number): Promise<boolean> {
    const { archive, clock, uploadIntervalMs } = this.#parts;
    const last = this.#lastGlance;
    if (this.hasUploadedSinceGlance(endIndex)) {
      return this.isGlanceDue(last.atMs) && this.glance(archive, endIndex);
    }
    const isIdle = this.#lastCheck !== undefined && endIndex === last.endIndex;
    const intervalMs = Math.max(IDLE_GLANCE_INTERVAL_MS, MIN_UPLOADS_PER_SURVEY * uploadIntervalMs);
    if (!isIdle || clock.now() - last.atMs < intervalMs) return false;
    // A clone that has our whole log looks just like a successor, so don't excuse any writer.
    return this.#findsOtherWriter(archive, endIndex, () => false);
  }

  async #findsOtherWriter(
    archive: Archive,
    endIndex: number,
    isExcused: (writer: Writer) => boolean,
  ): Promise<boolean> {
    const { source, clock } = this.#parts;
    const last = this.#lastGlance;
    const from = { clusterId: source.branchId, folder: "log", index: last.endIndex + 1 } as const;
    for await (const { writer } of objectsFrom(archive, from)) {
      if (writer.id !== source.writer.id && !isExcused(writer)) return true;
    }
    this.#lastGlance = { atMs: clock.now(), endIndex };
    return false;
  }

  #isDue(endIndex: number): boolean {
    const { clock, snapshotIntervalMs, uploadIntervalMs } = this.#parts;
    const last = this.#lastCheck;
    if (last === undefined) return false;
    const busyMs = BUSY_INTERVAL_MS + last.segments * INTERVAL_PER_SEGMENT_MS;
    const usualMs = endIndex === last.endIndex ? IDLE_INTERVAL_MS : busyMs;
    const affordableMs = Math.max(usualMs, MIN_UPLOADS_PER_SURVEY * uploadIntervalMs);
    return clock.now() - last.atMs >= Math.min(affordableMs, snapshotIntervalMs);
  }
}
