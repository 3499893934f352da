// Reports archive problems as conditions and incidents.

import { type Condition, isQuorateError, messageOf } from "@quorate/contracts";
import { conditionOf } from "@quorate/contracts/internal";
import type { Loop } from "../../loop/loop.ts";
import type { Progress } from "./progress.ts";
import { DEFAULT_INTERVAL_MS } from "./segment-plan.ts";

/** The checks and background tasks, each of which can fail independently. */
type Subject = "access" | "key" | "log" | "snapshot" | "upkeep" | "lineage" | "lag";

/**
 * Transient errors are normal for object stores, so upload failures aren't reported until they've
 * lasted this long.
 */
const TOLERATED_FAILURE_MS = 5000;
/**
 * Failure reasons that are reported immediately. `diverged` is left out because a deposed leader
 * gets that error when it sees the new leader's uploads.
 */
const URGENT_REASONS = new Set<string | undefined>([
  "denied",
  "missing",
  "corrupt",
  "foreign",
  "forked",
  "replaced",
]);
const TOLERATED_LAG_MS = 30_000;

export class Reports {
  /** The number of gaps that this process has left in the archive. */
  gaps = 0;
  readonly #loop: Loop;
  readonly #name: string;
  readonly #conditions = new Map<Subject, Condition>();
  readonly #failingSinceMs = new Map<Subject, number>();

  constructor(loop: Loop, name: string) {
    this.#loop = loop;
    this.#name = name;
  }

  /**
   * The active conditions, deduplicated so that a single cause, such as bad credentials, is only
   * listed once even if it breaks several tasks.
   */
  get conditions(): readonly Condition[] {
    const all = [...this.#conditions.values()];
    return all.filter((one) => one === all.find((other) => isSameKind(one, other)));
  }

  /**
   * True as soon as any task fails, even if the failure hasn't been reported as a condition yet.
   */
  get isFailing(): boolean {
    return this.#failingSinceMs.size > 0;
  }

  onFailure(subject: Subject, error: unknown): void {
    const nowMs = this.#loop.clock.now();
    const sinceMs = this.#failingSinceMs.getOrInsert(subject, nowMs);
    const condition = this.#conditionOf(this.#loop.tools.withHint(error));
    const isUrgent = subject === "access" || URGENT_REASONS.has(condition.reason);
    if (isUrgent || nowMs - sinceMs >= TOLERATED_FAILURE_MS) this.#begin(subject, condition);
  }

  end(...subjects: readonly Subject[]): void {
    for (const subject of subjects) {
      this.#failingSinceMs.delete(subject);
      this.#conditions.delete(subject);
    }
  }

  onLag(lagMs: number, { reached, leaderWithoutArchive }: Progress): void {
    const extraIntervalMs = Math.max(0, reached.intervalMs - DEFAULT_INTERVAL_MS);
    if (lagMs <= TOLERATED_LAG_MS + extraIntervalMs) {
      this.end("lag");
      return;
    }
    const code = "QUORATE_ARCHIVE_BEHIND";
    const detail = `archive "${this.#name}" is missing the last ${Math.floor(lagMs / 1000)} s of writes`;
    const hint =
      leaderWithoutArchive &&
      `set the \`archive\` option on every node; it isn't set on leader "${leaderWithoutArchive}"`;
    this.#begin("lag", { code, detail, hint });
  }

  onBootstrapped(): void {
    const hint =
      "if you expected existing data, stop the nodes, move their data directories aside, fix " +
      `the path or prefix, and run ${this.#loop.tools.restore}. Any writes made since this start ` +
      "will be lost";
    this.#loop.publish({ type: "archiveEmpty", archive: this.#name, hint });
  }

  onGap({ endIndex, nextIndex }: Record<"endIndex" | "nextIndex", number>): void {
    this.gaps += 1;
    const detail =
      `archive "${this.#name}" has a gap: nothing after index ${endIndex} and before index ` +
      `${nextIndex} can be restored`;
    this.#loop.publish({ type: "incident", code: "QUORATE_ARCHIVE_GAP", detail });
  }

  onClosedEarly(commitIndex: number): void {
    this.#loop.publish({
      type: "incident",
      code: "QUORATE_ARCHIVE_BEHIND",
      detail: `this node stopped before archive "${this.#name}" caught up to index ${commitIndex}`,
      hint:
        "keep the data directories so that the next leader can upload the rest. If the archive " +
        "is just slow, pass a longer `timeoutMs` to `close()`",
    });
  }

  #begin(subject: Subject, condition: Condition): void {
    const isNew = !this.conditions.some((other) => isSameKind(condition, other));
    this.#conditions.set(subject, condition);
    if (isNew) this.#loop.publish({ type: "condition", ...condition });
  }

  #conditionOf(error: unknown): Condition {
    const code = "QUORATE_ARCHIVE_FAILED";
    if (isQuorateError(error) && error.code === code) return conditionOf(error);
    const detail = `cannot upload to archive "${this.#name}": ${messageOf(error)}`;
    return { code, detail, hint: isQuorateError(error) ? error.hint : undefined };
  }
}

function isSameKind(one: Condition, other: Condition): boolean {
  return one.code === other.code && one.reason === other.reason;
}
