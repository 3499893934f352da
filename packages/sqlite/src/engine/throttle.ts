// Slows the leader's writes while its checkpoints fall behind. Otherwise the WAL would reach its
// limit, and all writes would stop for the rest of the checkpoint, which can take many seconds.

import type { Clock } from "@quorate/contracts";
import type { ReplicatedPages } from "../replication/replicated-pages.ts";

type Parts = { readonly clock: Clock; readonly onUnblocked: () => void };

/** With the default limits, the WAL then grows by 1.3 MB each second, and has room for 25 s. */
const STEP_MS = 50;
const FRAMES_PER_STEP = 16;

export class Throttle {
  readonly #parts: Parts;
  /** Writes may begin while the WAL has fewer frames. Undefined until the step has a write. */
  #limitFrames: number | undefined;
  #cancelTimer = (): void => {};

  constructor(parts: Parts) {
    this.#parts = parts;
  }

  /** Returns true if a write must wait. `onUnblocked` is called when that may have changed. */
  blocks({ checkpoints, versions }: ReplicatedPages): boolean {
    if (!checkpoints.isBehind) return false;
    if (checkpoints.isOverloaded) return true;
    const { frameCount } = versions.pending.header;
    this.#limitFrames ??= this.#beginStep(frameCount);
    return frameCount >= this.#limitFrames;
  }

  close(): void {
    this.#cancelTimer();
  }

  #beginStep(frameCount: number): number {
    const { clock, onUnblocked } = this.#parts;
    this.#cancelTimer = clock.schedule(clock.now() + STEP_MS, () => {
      this.#limitFrames = undefined;
      onUnblocked();
    });
    return frameCount + FRAMES_PER_STEP;
  }
}
