// Prevents spurious elections when a state machine blocks the event loop to work on a snapshot.
//
// 1. The node measures how long each task blocks for, and predicts the next duration from how much
//    the log has grown since. If the task is expected to be quick, it runs immediately.
// 2. Otherwise the node announces a pause and waits for its peers to hear about it before running
//    the task. See loop/pauses.ts.
// 3. The announced pause is much longer than the prediction, but it's cancelled as soon as the task
//    finishes. It therefore only delays an election if the leader happens to fail during the task.
// 4. If the state has stayed tiny while the log grew, the pause only covers the prediction.

import type { Entry } from "@quorate/core";
import { ENTRY_OVERHEAD_BYTES } from "@quorate/core/internal";
import type { Condition } from "../api.ts";
import type { Loop } from "../loop/loop.ts";
import type { Pauses } from "../loop/pauses.ts";
import { DEFAULT_TIMEOUT_MS } from "../callers/waiting.ts";

/**
 * A rough estimate of how long an application takes to serialize a state made up of many small
 * values.
 */
const MS_PER_BYTE = 25 / 2 ** 20;
/**
 * Allow for a task taking this many times longer than it did last time, since the state may have
 * grown and the host may be busy.
 */
const SAFETY_FACTOR = 10;
/**
 * A minimum pause is needed in case the state was still small when it was last measured. Calls
 * would time out after this long anyway.
 */
const MIN_PAUSE_MS = DEFAULT_TIMEOUT_MS;
/**
 * We only assume that the state stays tiny if a measurement covers at least this fraction of the
 * log.
 */
const MIN_MEASURED_SHARE = 1 / 3;

/** Work that can block the event loop: saving a snapshot, or installing one from the leader. */
type Task = "persist" | "install";
/** How much of the log has been applied. Bytes are counted from when the node started. */
type Progress = { index: number; totalBytes: number };
type Measurement = Readonly<Progress> & { readonly ms: number };
type Host = Pick<Loop, "publish"> & { readonly raft: Pick<Loop["raft"], "options"> };
type Announcer = Pick<Pauses, "announce" | "end">;

export class Blocking {
  readonly #loop: Host;
  readonly #pauses: Announcer;
  readonly #applied: Progress = { index: 1, totalBytes: 0 };
  /** How long it last took to snapshot the state. Installs aren't measured. */
  #last: Measurement | undefined;
  /** The pause that was announced for each task that's still in progress. */
  readonly #announcedMs = new Map<Task, number>();
  #condition: Condition | undefined;
  #hasReported = false;

  /**
   * `initialMs` is how long it took to snapshot the initial state, if that was done during startup.
   */
  constructor(loop: Host, pauses: Announcer, initialMs: number | undefined) {
    this.#loop = loop;
    this.#pauses = pauses;
    if (initialMs !== undefined) this.#last = { ...this.#applied, ms: initialMs };
  }

  get conditions(): readonly Condition[] {
    return this.#condition === undefined ? [] : [this.#condition];
  }

  /** How long the last snapshot blocked for, or 0 if the current state hasn't been measured. */
  get lastSnapshotMs(): number {
    return this.#last?.ms ?? 0;
  }

  afterApply(entries: readonly Entry[]): void {
    for (const { index, data } of entries) {
      this.#applied.index = index;
      this.#applied.totalBytes += data.byteLength + ENTRY_OVERHEAD_BYTES;
    }
  }

  /**
   * Announces a pause for `task` if necessary. Returns undefined if the task can run immediately,
   * or else a promise to wait for, which never rejects. `snapshotBytes` is the size of the latest
   * snapshot. Call {@link end} when the task has finished.
   */
  announce(task: Task, snapshotBytes: number): Promise<void> | undefined {
    // The leader's snapshot is about to replace our state, so the old measurement no longer
    // applies.
    if (task === "install") this.#last = undefined;
    const last = this.#last;
    const growthMs = MS_PER_BYTE * (this.#applied.totalBytes - (last?.totalBytes ?? 0));
    if (last !== undefined && this.#willBeShort(last, growthMs)) return undefined;
    const lastMs = last?.ms ?? MS_PER_BYTE * snapshotBytes;
    const minMs = last !== undefined && this.#hasStayedTiny(last) ? 0 : MIN_PAUSE_MS;
    this.#announcedMs.set(task, minMs + SAFETY_FACTOR * lastMs + growthMs);
    return this.#pauses.announce(Math.max(...this.#announcedMs.values()));
  }

  /**
   * Records how long a snapshot blocked for, and raises a condition if it was longer than the
   * election timeout.
   */
  record(ms: number): void {
    this.#last = { ...this.#applied, ms };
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

  /**
   * Returns true if a snapshot was still quick after a large enough fraction of the log had been
   * applied, which suggests that commands don't make the state grow.
   */
  #hasStayedTiny(last: Measurement): boolean {
    const isRepresentative = last.totalBytes >= MIN_MEASURED_SHARE * this.#applied.totalBytes;
    return isRepresentative && this.#willBeShort(last, 0);
  }

  #willBeShort(last: Measurement, growthMs: number): boolean {
    // Small commands can still build up a large state, so scale the estimate by the number of
    // entries as well as by their size.
    const scaledMs = (last.ms * this.#applied.index) / last.index;
    return SAFETY_FACTOR * (scaledMs + growthMs) < this.#timeoutMs;
  }
}

function snapshotSlow(id: string, ms: number): Condition {
  return {
    code: "QUORATE_SNAPSHOT_SLOW",
    detail:
      `a state machine snapshot blocked calls on node "${id}" for ${Math.round(ms)} ms. ` +
      "Snapshots can only be written incrementally if the state machine sets `zeroCopy`",
    hint:
      "Set `zeroCopy: true` on the state machine and have `snapshot()` yield small chunks on " +
      'demand. Before you do, read the rules under "Handle a large state" in the state machine ' +
      "guide",
  };
}
