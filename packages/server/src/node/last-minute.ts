// Records the last minute of a node's status so that the dashboard can show recent history as soon
// as it opens.

import type { Clock } from "@quorate/contracts";
import { healthOf, type MemberHealth, type MonitoredNode } from "@quorate/raft";

/** A node's view of the cluster at one point in time. */
export type Sample = {
  /** Milliseconds since the Unix epoch, according to this node's clock. */
  readonly timeMs: number;
  readonly role: string;
  readonly term: number;
  readonly leaderId?: string | undefined;
  readonly commitIndex: number;
  readonly members: readonly Pick<MemberHealth, "id" | "state">[];
};

const WINDOW_MS = 60_000;
const INTERVAL_MS = 1000;
/**
 * The minimum gap between samples. Events trigger an early sample, so this caps a flood of events
 * at 600 samples a minute.
 */
const SPACING_MS = 100;

/** Samples the node's status once a second and after each node event. */
export class LastMinute {
  readonly #node: MonitoredNode;
  readonly #clock: Clock;
  readonly #unsubscribe: () => void;
  /**
   * Timestamps come from the monotonic clock so that adjusting the wall clock doesn't distort the
   * history.
   */
  #samples: { readonly atMs: number; readonly view: Omit<Sample, "timeMs"> }[] = [];
  #cancelTimer = (): void => {};

  constructor(node: MonitoredNode, clock: Clock) {
    this.#node = node;
    this.#clock = clock;
    this.#unsubscribe = node.monitor.history.subscribe(() => this.#scheduleSample(SPACING_MS));
    this.#takeSample();
  }

  /** Returns the recorded samples, oldest first. */
  samples(): readonly Sample[] {
    const offsetMs = this.#node.monitor.wallClock() - this.#clock.now();
    return this.#samples.map(({ atMs, view }) => ({
      timeMs: Math.round(offsetMs + atMs),
      ...view,
    }));
  }

  close(): void {
    this.#unsubscribe();
    this.#cancelTimer();
  }

  #scheduleSample(afterLatestMs: number): void {
    const latestAtMs = this.#samples.at(-1)?.atMs ?? 0;
    this.#cancelTimer();
    this.#cancelTimer = this.#clock.schedule(latestAtMs + afterLatestMs, () => this.#takeSample());
  }

  #takeSample(): void {
    const status = this.#node.raft.currentStatus();
    const { role, term, leaderId, commitIndex } = status;
    // Stop sampling once the node has stopped, because a pending timer would keep the process
    // alive.
    if (status.state !== "running") return;
    const nowMs = this.#clock.now();
    const members = healthOf(this.#node).members.map(({ id, state }) => ({ id, state }));
    this.#samples = this.#samples.filter(({ atMs }) => atMs > nowMs - WINDOW_MS);
    this.#samples.push({ atMs: nowMs, view: { role, term, leaderId, commitIndex, members } });
    this.#scheduleSample(INTERVAL_MS);
  }
}
