// Feeds a batch of committed entries to the state machine in slices, yielding to the event loop in
// between.
//
// A batch can be up to 1 MiB, which may be thousands of commands. At a millisecond per command,
// applying them all at once would block the leader for long enough to trigger an election.

import type { Entry } from "@quorate/core";
import type { Loop } from "./loop.ts";
import { MAX_MACHINE_MS } from "./turn-limits.ts";

/**
 * Slices start small and double up to this length, which limits how many slow commands can run
 * between clock checks.
 */
const MAX_SLICE_LENGTH = 32;

type Scheduling = Pick<Loop, "clock" | "scheduleTurn">;

export class CommittedEntries {
  readonly #loop: Scheduling;
  readonly #takesBatches: boolean;
  #entries: readonly Entry[] = [];
  #position = 0;
  /** When the state machine started on this batch, or last resumed after yielding. */
  #sinceMs: number | undefined;
  #sliceLength = 1;
  #isYielding = false;

  /**
   * If `takesBatches` is set, batches are never split, because their commands may share a single
   * disk write.
   */
  constructor(loop: Scheduling, { takesBatches }: { readonly takesBatches: boolean }) {
    this.#loop = loop;
    this.#takesBatches = takesBatches;
  }

  get isEmpty(): boolean {
    return this.#position === this.#entries.length;
  }

  replace(entries: readonly Entry[]): void {
    this.#entries = entries;
    this.#position = 0;
    this.#sinceMs = undefined;
  }

  /**
   * Returns the next slice of entries up to `lastIndex`, or an empty array while yielding to the
   * event loop.
   */
  take(lastIndex: number): readonly Entry[] {
    const next = this.#entries[this.#position];
    if (next === undefined || next.index > lastIndex) return [];
    const count = Math.min(this.#planNextSlice(), lastIndex - next.index + 1);
    const slice = this.#entries.slice(this.#position, this.#position + count);
    this.#position += slice.length;
    if (this.isEmpty) this.replace([]);
    return slice;
  }

  #planNextSlice(): number {
    if (this.#takesBatches) return Infinity;
    if (this.#isYielding) return 0;
    const nowMs = this.#loop.clock.now();
    if (this.#sinceMs === undefined) {
      this.#sinceMs = nowMs;
      this.#sliceLength = 1;
    } else if (nowMs - this.#sinceMs < MAX_MACHINE_MS) {
      this.#sliceLength = Math.min(2 * this.#sliceLength, MAX_SLICE_LENGTH);
    } else {
      this.#yieldToEventLoop();
      return 0;
    }
    return this.#sliceLength;
  }

  #yieldToEventLoop(): void {
    const { clock, scheduleTurn } = this.#loop;
    this.#isYielding = true;
    clock.defer(() => {
      this.#isYielding = false;
      this.#sinceMs = undefined;
      scheduleTurn();
    });
  }
}
