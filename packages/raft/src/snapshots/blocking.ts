// Keeps a state machine that blocks the event loop for a snapshot from causing an election.
//
// 1. The node measures how long each task blocks, and estimates the next time from the growth of
//    the log. A task that will be short runs at once.
// 2. Before any other task it announces a pause, and waits until that is known: loop/pauses.ts.
// 3. The pause is far longer than the estimate, but ends with the task. So it delays an election
//    only if the leader falls silent just then.

import type { Entry } from "@quorate/core";
import { ENTRY_OVERHEAD_BYTES } from "@quorate/core/internal";
import type { Condition } from "../api.ts";
import type { Loop } from "../loop/loop.ts";
import type { Pauses } from "../loop/pauses.ts";
import { DEFAULT_TIMEOUT_MS } from "../loop/waiting.ts";

/** About the time in which a program encodes a state of many small values. */
const MS_PER_BYTE = 25 / 2 ** 20;
/** A task may take this many times as long as before: its state grows, and its machine is busy. */
const SAFETY_FACTOR = 10;
/** Covers a state that was small at the last measurement. After this, calls time out anyway. */
const MIN_PAUSE_MS = DEFAULT_TIMEOUT_MS;

/** Storing a snapshot, reading one for a comparison, or restoring one from the leader. */
type Task = "persist" | "digest" | "install";
/** How much of the log was applied. The bytes count from the start of the node. */
type Progress = { index: number; totalBytes: number };
type Measurement = Readonly<Progress> & { readonly ms: number };

export class Blocking {
  readonly #loop: Loop;
  readonly #pauses: Pauses;
  readonly #applied: Progress = { index: 1, totalBytes: 0 };
  readonly #measurements = new Map<Task, Measurement>();
  /** The pause of each announced task that has not ended. */
  readonly #announcedMs = new Map<Task, number>();
  #condition: Condition | undefined;
  #hasReported = false;

  /** `initialMs` is the duration of a snapshot of the initial state, if the start has taken one. */
  constructor(loop: Loop, pauses: Pauses, initialMs: number | undefined) {
    this.#loop = loop;
    this.#pauses = pauses;
    if (initialMs === undefined) return;
    const initial = { ...this.#applied, ms: initialMs };
    this.#measurements.set("persist", initial).set("digest", initial);
  }

  get conditions(): readonly Condition[] {
    return this.#condition === undefined ? [] : [this.#condition];
  }

  afterApply(entries: readonly Entry[]): void {
    for (const { index, data } of entries) {
      this.#applied.index = index;
      this.#applied.totalBytes += data.byteLength + ENTRY_OVERHEAD_BYTES;
    }
  }

  /**
   * Returns undefined if the task may run at once. Otherwise it must wait for the promise, which
   * never rejects. `snapshotBytes` is the size of the latest snapshot. Call {@link end} afterwards.
   */
  announce(task: Task, snapshotBytes: number): Promise<void> | undefined {
    // The measurements say nothing about the state that the leader has sent.
    if (task === "install") this.#measurements.clear();
    const last = this.#measurements.get(task);
    const growthMs = MS_PER_BYTE * (this.#applied.totalBytes - (last?.totalBytes ?? 0));
    if (last !== undefined && this.#willBeShort(last, growthMs)) return undefined;
    const lastMs = last?.ms ?? MS_PER_BYTE * snapshotBytes;
    this.#announcedMs.set(task, MIN_PAUSE_MS + SAFETY_FACTOR * lastMs + growthMs);
    return this.#pauses.announce(Math.max(...this.#announcedMs.values()));
  }

  /** Records for how long a task has blocked, and reports a state that has become too slow. */
  record(task: Task, ms: number): void {
    this.#measurements.set(task, { ...this.#applied, ms });
    const { raft, publish } = this.#loop;
    this.#condition = ms > this.#timeoutMs ? snapshotSlow(raft.options.id, ms) : undefined;
    if (this.#condition === undefined || this.#hasReported) return;
    this.#hasReported = true;
    publish({ type: "condition", ...this.#condition });
  }

  end(task: Task): void {
    const wasAnnounced = this.#announcedMs.delete(task);
    if (wasAnnounced && this.#announcedMs.size === 0) this.#pauses.end();
  }

  get #timeoutMs(): number {
    return this.#loop.raft.options.timing.electionTimeoutMs[0];
  }

  #willBeShort(last: Measurement, growthMs: number): boolean {
    // Small commands can build a large state, so their number counts as well as their size.
    const scaledMs = (last.ms * this.#applied.index) / last.index;
    return SAFETY_FACTOR * (scaledMs + growthMs) < this.#timeoutMs;
  }
}

function snapshotSlow(id: string, ms: number): Condition {
  return {
    code: "QUORATE_SNAPSHOT_SLOW",
    detail:
      `a snapshot of the state machine has held up the calls of ${id} for ${Math.round(ms)} ms. ` +
      "Only a machine with zeroCopy can write its state in pieces",
    hint:
      "Let snapshot make small chunks on demand, for which the machine needs the property " +
      'zeroCopy. First read the rules under "Handle a large state" in the state machine guide',
  };
}
