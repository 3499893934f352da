// Hands a batch of committed entries to the state machine in slices, with breaks for the loop.
//
// A batch has up to 1 MiB, which may be thousands of commands. If each took a millisecond, a leader
// that applied them all at once would be replaced meanwhile.

import type { Entry } from "@quorate/core";
import type { Loop } from "./loop.ts";
import { MAX_MACHINE_MS } from "./turn-limits.ts";

/** The clock is read between two slices. */
const SLICE_ENTRIES = 32;

type Scheduling = Pick<Loop, "clock" | "scheduleTurn">;

export class CommittedEntries {
  readonly #loop: Scheduling;
  readonly #maxCount: number;
  #entries: readonly Entry[] = [];
  #position = 0;
  /** When the machine began with this batch, or continued after a break. */
  #sinceMs: number | undefined;
  #isInBreak = false;

  /** A machine with `zeroCopy` gets whole batches, because their commands may share a disk write. */
  constructor(loop: Scheduling, { zeroCopy }: { readonly zeroCopy: boolean }) {
    this.#loop = loop;
    this.#maxCount = zeroCopy ? Infinity : SLICE_ENTRIES;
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
    if (this.#entries.length > this.#maxCount) this.#breakIfDue();
    if (this.#isInBreak) return [];
    const count = Math.min(this.#maxCount, lastIndex - next.index + 1);
    const slice = this.#entries.slice(this.#position, this.#position + count);
    this.#position += slice.length;
    if (this.isEmpty) this.replace([]);
    return slice;
  }

  #breakIfDue(): void {
    const { clock, scheduleTurn } = this.#loop;
    const nowMs = clock.now();
    this.#sinceMs ??= nowMs;
    if (this.#isInBreak || nowMs - this.#sinceMs < MAX_MACHINE_MS) return;
    this.#isInBreak = true;
    clock.defer(() => {
      this.#isInBreak = false;
      this.#sinceMs = undefined;
      scheduleTurn();
    });
  }
}
