// Applies committed changes on nodes that didn't execute them. Most changes are applied
// immediately, but a change may have to wait for a slow checkpoint, a page from a peer or free disk
// space.

import { type Clock, type Condition, QuorateError } from "@quorate/contracts";
import { conditionOf } from "@quorate/contracts/internal";
import { decodePart, type Part } from "../replication/effects.ts";
import { isShortage } from "../wal/open-file.ts";
import type { OpenReplica } from "./open-replica.ts";

export type ApplierSettings = {
  readonly directory: string;
  readonly clock: Clock;
  /** Called each time a change can't be applied because the disk is full. */
  readonly onWaitingForSpace: () => void;
  readonly onCondition: (condition: Condition) => void;
};

type Parts = ApplierSettings & {
  /** Throws `QUORATE_CLOSED` once the engine is closed, which aborts any change that's waiting. */
  readonly replica: () => OpenReplica;
  readonly onApplied: () => void;
  /** Called for each part of a large transaction except the last. */
  readonly onPart: () => void;
};

/** How long to wait before retrying a blocked change. */
const RETRY_MS = 1000;

export class Applier {
  /** True while a change has written WAL frames that aren't part of any version yet. */
  isInProgress = false;
  isWaitingForSpace = false;
  readonly #parts: Parts;
  #endPause = (): void => {};

  constructor(parts: Parts) {
    this.#parts = parts;
  }

  /** See `Engine.apply`. */
  apply(effects: Uint8Array): Promise<void> | undefined {
    const part = decodePart(effects);
    if (!part.isLast) {
      this.#parts.replica().pages.keepPart(effects);
      this.#parts.onPart();
      return undefined;
    }
    const mustWait = part.position > 0 || this.#isDelayed(part);
    if (mustWait || !this.#applyAtOnce(part)) return this.#applyPatiently(effects);
    this.#parts.onApplied();
    return undefined;
  }

  /** Retries a blocked change immediately, in case whatever was blocking it has cleared. */
  wake(): void {
    this.#endPause();
  }

  /** Retries `attempt` until it succeeds. `attempt` returns false if the disk is full. */
  async untilSpace(attempt: () => boolean | Promise<boolean>): Promise<void> {
    const { directory, onCondition, onWaitingForSpace } = this.#parts;
    while (!(await attempt())) {
      if (!this.isWaitingForSpace) onCondition(conditionOf(diskFull(directory)));
      this.isWaitingForSpace = true;
      onWaitingForSpace();
      await this.#pause();
    }
    this.isWaitingForSpace = false;
  }

  #isDelayed(part: Part): boolean {
    const { pages, corruption } = this.#parts.replica();
    return pages.checkpoints.isOverloaded || corruption.delays(part);
  }

  /** Returns false if the disk is full. */
  #applyAtOnce(part: Part): boolean {
    try {
      this.#parts.replica().pages.apply(part).next();
      return true;
    } catch (error) {
      if (isShortage(error)) return false;
      throw error;
    }
  }

  async #applyPatiently(effects: Uint8Array): Promise<void> {
    while (this.#isDelayed(decodePart(effects))) await this.#pause();
    await this.untilSpace(() => this.#applyInTurns(decodePart(effects)));
    this.#parts.onApplied();
  }

  /**
   * Applies a change one part at a time, yielding to the event loop in between. Returns false if
   * the disk is full.
   */
  async #applyInTurns(last: Part): Promise<boolean> {
    const { replica, clock } = this.#parts;
    this.isInProgress = true;
    try {
      for (const _ of replica().pages.apply(last)) {
        await new Promise<void>((resolve) => clock.defer(resolve));
        replica(); // throws if the files were closed while we yielded
      }
      return true;
    } catch (error) {
      if (isShortage(error)) return false;
      throw error;
    } finally {
      this.isInProgress = false;
    }
  }

  async #pause(): Promise<void> {
    const { clock } = this.#parts;
    const { promise, resolve } = Promise.withResolvers<void>();
    const cancelTimer = clock.schedule(clock.now() + RETRY_MS, resolve);
    this.#endPause = resolve;
    await promise;
    cancelTimer();
  }
}

export function diskFull(directory: string): QuorateError {
  const message =
    `this node can't apply any more writes, because the disk containing "${directory}" is full ` +
    "or there are no free file descriptors";
  return new QuorateError({ code: "QUORATE_STORAGE_FULL", message });
}
