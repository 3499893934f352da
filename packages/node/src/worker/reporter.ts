// Decides when to send the worker's events, and reports of its status and metrics, to the
// application thread.
//
// A report is more expensive than a write or read, so individual requests don't trigger one.
// Instead, a report accompanies every event and ping, and another is sent shortly after the log
// changes.

import type { Clock } from "@quorate/contracts";
import { type ElectionCompleted, type NodeEvent, NodeMonitor } from "@quorate/raft";
import type { Input } from "@quorate/raft/internal";
import type { TimedEvent, ToApplication } from "./protocol.ts";

/**
 * The maximum number of events to queue while the application is blocked. Any further events are
 * dropped.
 */
const MAX_UNREAD_EVENTS = 10_000;
/**
 * The maximum number of log change reports to queue while the application is blocked. Each report
 * supersedes the previous one.
 */
const MAX_UNREAD_REPORTS = 20;
/** These events are never dropped, because the application's calls depend on them. */
const essential = new Set<NodeEvent["type"]>(["roleChanged", "leaderChanged", "failed"]);

/** The worker's monitor, which forwards events and reports to the application thread. */
export class Reporter extends NodeMonitor {
  readonly #channel: ToApplication;
  readonly #clock: Clock;
  #unread = { events: 0, reports: 0 };
  /**
   * The latest commit event since the last report. It supersedes earlier ones, which are never
   * sent.
   */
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

  /** Schedules a report to be sent ahead of the other messages in this event loop turn. */
  report(): void {
    if (this.#commit !== undefined) this.#channel.notify("event", this.#commit);
    this.#commit = undefined;
    this.#isReportDue = true;
    this.#channel.flushSoon();
  }

  /** Returns undefined unless the outgoing batch needs to include a report. */
  takeDueReport(): { readonly hasEvents: boolean } | undefined {
    if (!this.#isReportDue) return undefined;
    const hasEvents = this.#hasEvents;
    this.#hasEvents = false;
    this.#isReportDue = false;
    this.#reportedAtMs = this.#clock.now();
    return { hasEvents };
  }

  /** Called when the application answers a ping, which shows that it's processing messages. */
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
