// The application thread's copy of the status of the worker's node. `currentStatus` is synchronous
// and cannot ask the worker, so it rests on the latest report: see reporter.ts.

import type { Clock, QuorateError } from "@quorate/contracts";
import type { DiagnosisLine, NodeStatus } from "@quorate/raft";
import { plainLines, StatusFeed, stopped, withoutLeader } from "@quorate/raft/internal";
import type { Report } from "./protocol.ts";

type MirrorParts = {
  readonly clock: Clock;
  readonly hangMs: number;
  /** The index of the last command that this thread has applied. It may be ahead of the report. */
  readonly lastApplied: () => number;
};

export class Mirror {
  state: NodeStatus["state"] = "running";
  failure: QuorateError | undefined;
  readonly statuses: StatusFeed = new StatusFeed(() => this.status());
  readonly #parts: MirrorParts;
  #report: Report | undefined;
  /** The `lastApplied` of the latest report that this thread has caught up with. */
  #reachedIndex = 0;
  /**
   * True if `status` has returned no leader because the report was old. After a long statement this
   * node still leads, so no event would wake the callers that wait for a leader.
   */
  #hasHiddenLeader = false;

  constructor(parts: MirrorParts) {
    this.#parts = parts;
  }

  /** The first report arrives before the start ends. */
  get report(): Report {
    if (this.#report === undefined) throw new Error("the worker has not reported yet");
    return this.#report;
  }

  /** Undefined before the first report. */
  get id(): string | undefined {
    return this.#report?.status.id;
  }

  update(report: Report): void {
    const before = this.#report?.status;
    const hasHiddenLeader = this.#hasHiddenLeader;
    this.#report = report;
    this.#hasHiddenLeader = false;
    if (this.state !== "running") return;
    const hasChanged = report.status.role !== before?.role;
    if (report.hasEvents || hasChanged || hasHiddenLeader) this.statuses.onChange();
    this.statuses.onAwaitingVoters(report.status.isAwaitingVoters);
  }

  /** Called when this thread has applied all entries that a report counts as applied. */
  onApplied(index: number): void {
    this.#reachedIndex = index;
    this.statuses.onChange();
  }

  status(): NodeStatus {
    const { clock, hangMs } = this.#parts;
    const lastApplied = Math.max(this.#reachedIndex, this.#parts.lastApplied());
    const { status, atMs } = this.report;
    const reportAgeMs = clock.now() - atMs;
    const current = {
      ...status,
      state: this.state,
      lastApplied,
      commitIndex: Math.max(status.commitIndex, lastApplied),
      durableIndex: Math.max(status.durableIndex, lastApplied),
      lastIndex: Math.max(status.lastIndex, lastApplied),
      stateAgeMs: status.stateAgeMs === undefined ? undefined : status.stateAgeMs + reportAgeMs,
    };
    // After a block of this length, the watchdog may have transferred the leadership. The report of
    // that transfer still waits in the channel.
    const isOutdatedLeader = status.role === "leader" && reportAgeMs > Math.max(hangMs, 1000);
    if (isOutdatedLeader) this.#hasHiddenLeader = true;
    return this.state !== "running" || isOutdatedLeader ? withoutLeader(current) : current;
  }

  diagnose(): readonly DiagnosisLine[] {
    const { status, diagnosis } = this.report;
    return this.state === "running"
      ? diagnosis
      : plainLines(stopped(status.id, "none", this.failure).message);
  }

  stop(state: "failed" | "closed", failure?: QuorateError): void {
    this.state = state;
    this.failure = failure;
    // A node may fail before it has started. Then no reader exists.
    if (this.#report !== undefined) this.statuses.close();
  }
}
