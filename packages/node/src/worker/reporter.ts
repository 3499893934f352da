// Sends the worker's events and measurements to the monitor in the application's thread.

import type { Clock } from "@quorate/contracts";
import type { NodeEvent } from "../api.ts";
import { NodeMonitor, type Observation } from "../monitor/monitor.ts";
import type { Channel } from "./channel.ts";
import type { ApplicationMethods } from "./protocol.ts";

/**
 * The most events, and the most measurements, that wait for a blocked application. Later events and
 * measurements are dropped.
 */
export const MAX_UNREAD = 10_000;
/** These events are never lost, because the calls of the application depend on them. */
const essential = new Set<NodeEvent["type"]>(["roleChanged", "leaderChanged", "failed"]);

/**
 * The worker's monitor. It also records everything, because the node's warnings of slowness need
 * the measurements in this thread.
 */
export class Reporter extends NodeMonitor {
  /** True if an event waits for the next batch. */
  hasEvents = false;
  readonly #channel: Channel<ApplicationMethods>;
  readonly #clock: Clock;
  #unread = { events: 0, measurements: 0 };
  #cancelFlush: (() => void) | undefined;

  constructor(channel: Channel<ApplicationMethods>, clock: Clock) {
    super({ clock });
    this.#channel = channel;
    this.#clock = clock;
  }

  override onEvent(event: NodeEvent): void {
    super.onEvent(event);
    const timed = { event, atMs: this.#clock.now() };
    this.hasEvents = true;
    if (event.type === "commitAdvanced") {
      if (this.#admitMeasurement()) this.#channel.notifyLater("event", timed);
      return;
    }
    this.#unread.events += 1;
    if (this.#unread.events <= MAX_UNREAD || essential.has(event.type)) {
      this.#channel.notify("event", timed);
    }
  }

  override observe(observation: Observation): void {
    super.observe(observation);
    if (this.#admitMeasurement()) this.#channel.notifyLater("observe", observation);
  }

  /** Called when the application has answered a ping, which shows that it reads its messages. */
  onPong(): void {
    this.#unread = { events: 0, measurements: 0 };
  }

  stop(): void {
    this.#cancelFlush?.();
  }

  /**
   * Returns false if a measurement must be dropped. Otherwise ensures that a batch leaves within a
   * quarter of the heartbeat interval, and takes the measurement along.
   */
  #admitMeasurement(): boolean {
    this.#unread.measurements += 1;
    if (this.#unread.measurements > MAX_UNREAD) return false;
    const dueMs = this.#clock.now() + this.timing.heartbeatMs / 4;
    this.#cancelFlush ??= this.#clock.schedule(dueMs, () => {
      this.#cancelFlush = undefined;
      this.#channel.flush();
    });
    return true;
  }
}
