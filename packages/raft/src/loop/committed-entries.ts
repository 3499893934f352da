// Hands a batch of committed entries to the state machine in slices, with breaks for the loop.
//
// A batch has up to 1 MiB, which may be thousands of commands. If each took a millisecond, a leader
// that applied them all at once would be replaced meanwhile.

import type { Entry } from "@quorate/core";
import type { Loop } from "./loop.ts";
import { MAX_MACHINE_MS } from "./turn-limits.ts";

/** Slices double up to this length, so that few slow commands run before the clock is read. */
const MAX_SLICE_LENGTH = 32;

type Scheduling = Pick<Loop, "clock" | "scheduleTurn">;

export class CommittedEntries {
  readonly #loop: Scheduling;
  readonly #takesBatches: boolean;
  #entries: readonly Entry[] = [];
  #position = 0;
  /** When the machine began with this batch, or continued after a break. */
  #sinceMs: number | undefined;
  #sliceLength = 1;
  #isYielding = false;

  /** With `takesBatches`, a batch stays whole, because its commands may share a disk write. */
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

  /** Returns the next entries up to `lastIndex`, or none during a break. */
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
