// Decides when the application's thread gets the worker's events, and a report with its status and
// measurements.
//
// A report costs more than a write or a read, so those cause none. A report goes with each event
// and each ping, and follows a moment after the log has changed.

import type { Clock } from "@quorate/contracts";
import { type ElectionCompleted, type NodeEvent, NodeMonitor } from "@quorate/raft";
import type { Input } from "@quorate/raft/internal";
import type { TimedEvent, ToApplication } from "./protocol.ts";

/** The most events that wait for a blocked application. Later events are dropped. */
const MAX_UNREAD_EVENTS = 10_000;
/** The same for the reports about the log. Each is outdated by the next. */
const MAX_UNREAD_REPORTS = 20;
/** These events are never lost, because the calls of the application depend on them. */
const essential = new Set<NodeEvent["type"]>(["roleChanged", "leaderChanged", "failed"]);

/** The worker's monitor. */
export class Reporter extends NodeMonitor {
  readonly #channel: ToApplication;
  readonly #clock: Clock;
  #unread = { events: 0, reports: 0 };
  /** The latest commit since the last report. It stands for the earlier ones. */
  #commit: TimedEvent | undefined;
  #hasEvents = false;
  #isReportDue = false;
  #reportedAtMs = -Infinity;
  #cancelTimer: (() => void) | undefined;

  constructor(channel: ToApplication, clock: Clock, wallClock: () => number) {
    super({ clock, wallClock });
    this.#channel = channel;
    this.#clock = clock;
    this.probeLoop();
  }

  override onEvent(event: NodeEvent): void {
    const timed = { event, atMs: this.#clock.now() };
    this.#hasEvents = true;
    if (event.type === "commitAdvanced") {
      this.#commit = timed;
      this.#reportSoon();
    } else if (this.#unread.events < MAX_UNREAD_EVENTS || essential.has(event.type)) {
      this.#unread.events += 1;
      this.report();
      this.#channel.notify("event", timed);
    }
    super.onEvent(event);
  }

  override onInput(input: Input): void {
    super.onInput(input);
    if (input.type === "persisted") this.#reportSoon();
  }

  override record(election: ElectionCompleted): void {
    this.report();
    this.#channel.notify("election", election);
  }

  /** Sends a report before the other messages of this turn. */
  report(): void {
    if (this.#commit !== undefined) this.#channel.notify("event", this.#commit);
    this.#commit = undefined;
    this.#isReportDue = true;
    this.#channel.flushSoon();
  }

  /** Returns undefined unless the batch that is leaving needs a report. */
  takeDueReport(): { readonly hasEvents: boolean } | undefined {
    if (!this.#isReportDue) return undefined;
    const hasEvents = this.#hasEvents;
    this.#hasEvents = false;
    this.#isReportDue = false;
    this.#reportedAtMs = this.#clock.now();
    return { hasEvents };
  }

  /**
   * Called when the application has responded to a ping, which shows that it reads its messages.
   */
  onPong(): void {
    this.#unread = { events: 0, reports: 0 };
    const wasBlocked = this.#clock.now() - this.#reportedAtMs > this.timing.heartbeatMs;
    if (wasBlocked) this.report();
  }

  stop(): void {
    this.#cancelTimer?.();
  }

  #reportSoon(): void {
    if (this.#cancelTimer !== undefined || this.#unread.reports >= MAX_UNREAD_REPORTS) return;
    this.#cancelTimer = this.#clock.schedule(this.#clock.now() + this.timing.heartbeatMs, () => {
      this.#cancelTimer = undefined;
      this.#unread.reports += 1;
      this.report();
    });
  }
}
