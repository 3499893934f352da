// Records the last minute of a node, so that a cluster page can show it as soon as it opens.

import type { Clock } from "@quorate/contracts";
import { healthOf, type MemberHealth, type MonitoredNode } from "@quorate/raft";

/** The view of one node at one moment. */
export type Sample = {
  /** Milliseconds since 1970 on the clock of this node. */
  readonly timeMs: number;
  readonly role: string;
  readonly term: number;
  readonly leaderId?: string | undefined;
  readonly commitIndex: number;
  readonly members: readonly Pick<MemberHealth, "id" | "state">[];
};

const WINDOW_MS = 60_000;
const INTERVAL_MS = 1000;
/** Events bring a sample forward. This spacing limits a flood of events to 600 samples a minute. */
const SPACING_MS = 100;

/** Takes a sample every second, and after each event of the node. */
export class LastMinute {
  readonly #node: MonitoredNode;
  readonly #clock: Clock;
  readonly #unsubscribe: () => void;
  /** The times are monotonic, because a wall clock that is set would distort the past. */
  #samples: { readonly atMs: number; readonly view: Omit<Sample, "timeMs"> }[] = [];
  #cancelTimer = (): void => {};

  constructor(node: MonitoredNode, clock: Clock) {
    this.#node = node;
    this.#clock = clock;
    this.#unsubscribe = node.monitor.history.subscribe(() => this.#scheduleSample(SPACING_MS));
    this.#takeSample();
  }

  /** Returns the samples, oldest first. */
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
    // A timer would keep the process of a stopped node alive.
    if (status.state !== "running") return;
    const nowMs = this.#clock.now();
    const members = healthOf(this.#node).members.map(({ id, state }) => ({ id, state }));
    this.#samples = this.#samples.filter(({ atMs }) => atMs > nowMs - WINDOW_MS);
    this.#samples.push({ atMs: nowMs, view: { role, term, leaderId, commitIndex, members } });
    this.#scheduleSample(INTERVAL_MS);
  }
}
