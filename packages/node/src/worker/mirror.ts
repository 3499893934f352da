// Keeps a copy of the Raft node's status on the application thread. `currentStatus` is synchronous,
// so it relies on the worker's latest report instead of asking the worker. See reporter.ts.

import type { Clock, QuorateError } from "@quorate/contracts";
import type { DiagnosisLine, NodeStatus } from "@quorate/raft";
import { plainLines, StatusFeed, stopped, withoutLeader } from "@quorate/raft/internal";
import type { Report } from "./protocol.ts";

type MirrorParts = {
  readonly clock: Clock;
  readonly hangMs: number;
  /**
   * The index of the last command applied on this thread, which can be ahead of the latest report.
   */
  readonly lastApplied: () => number;
};

export class Mirror {
  state: NodeStatus["state"] = "running";
  failure: QuorateError | undefined;
  readonly statuses: StatusFeed = new StatusFeed(() => this.status());
  readonly #parts: MirrorParts;
  #report: Report | undefined;
  /** The `lastApplied` index from the most recent report that this thread has caught up to. */
  #reachedIndex = 0;
  /**
   * Set when `status` reports no leader because the report is stale, so that the next report wakes
   * any callers waiting for a leader. If this node is still the leader after a long statement,
   * there's no event to wake them.
   */
  #hasHiddenLeader = false;

  constructor(parts: MirrorParts) {
    this.#parts = parts;
  }

  /** The latest report. The first one always arrives before startup completes. */
  get report(): Report {
    if (this.#report === undefined) throw new Error("the worker hasn't sent a status report yet");
    return this.#report;
  }

  /** The node ID, or undefined until the first report arrives. */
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
    this.statuses.onReadiness(report.status);
  }

  /** Called once this thread has applied every entry up to a report's `lastApplied`. */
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
    // If this thread has been blocked for this long, the watchdog may have transferred leadership,
    // and the report saying so would still be queued in the channel.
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
    // A node can fail before it has started, in which case there are no status readers to close.
    if (this.#report !== undefined) this.statuses.close();
  }
}
