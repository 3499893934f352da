// Applies backpressure to writes on the leader when checkpoints fall behind. Otherwise the WAL
// would hit its size limit and all writes would stall until the checkpoint finished, which can take
// many seconds.

import type { Clock } from "@quorate/contracts";
import type { ReplicatedPages } from "../replication/replicated-pages.ts";

type Parts = { readonly clock: Clock; readonly onUnblocked: () => void };

/**
 * At this rate the WAL grows by 1.3 MB per second, which leaves 25 s of headroom with the default
 * limits.
 */
const STEP_MS = 50;
const FRAMES_PER_STEP = 16;

export class Throttle {
  readonly #parts: Parts;
  /**
   * New writes can start as long as the WAL has fewer frames than this. Undefined until the first
   * write in each interval.
   */
  #limitFrames: number | undefined;
  #cancelTimer = (): void => {};

  constructor(parts: Parts) {
    this.#parts = parts;
  }

  /**
   * Returns true if writes have to wait. `onUnblocked` is called when it's worth checking again.
   */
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
