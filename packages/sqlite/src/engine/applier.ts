// Applies committed changes on a node that has not run them. Most changes are applied at once. A
// change waits for a slow checkpoint, for a page from a peer, and for space on the disk.

import { type Clock, type Condition, QuorateError } from "@quorate/contracts";
import { conditionOf } from "@quorate/contracts/internal";
import { decodePart, type Part } from "../replication/effects.ts";
import { isShortage } from "../wal/open-file.ts";
import type { OpenReplica } from "./open-replica.ts";

export type ApplierSettings = {
  readonly directory: string;
  readonly clock: Clock;
  /** Called after each attempt to apply a change for which the disk had no space. */
  readonly onWaitingForSpace: () => void;
  readonly onCondition: (condition: Condition) => void;
};

type Parts = ApplierSettings & {
  /** Throws `QUORATE_CLOSED` after the engine was closed, which ends a change that waits. */
  readonly replica: () => OpenReplica;
  readonly onApplied: () => void;
};

/** The pause before a change that must wait is tried again. */
const RETRY_MS = 1000;

export class Applier {
  /** True while a change has frames in the WAL that no version includes yet. */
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
      return undefined;
    }
    const mustWait = part.position > 0 || this.#isDelayed(part);
    if (mustWait || !this.#applyAtOnce(part)) return this.#applyPatiently(effects);
    this.#parts.onApplied();
    return undefined;
  }

  /** Tries a waiting change again now, because its obstacle may be gone. */
  wake(): void {
    this.#endPause();
  }

  /** Retries `attempt` while it returns false, which means that the disk is full. */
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

  /** Lets other work run between the parts of a change. Returns false if the disk is full. */
  async #applyInTurns(last: Part): Promise<boolean> {
    const { replica, clock } = this.#parts;
    this.isInProgress = true;
    try {
      for (const _ of replica().pages.apply(last)) {
        await new Promise<void>((resolve) => clock.defer(resolve));
        replica(); // throws if the files were closed meanwhile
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
    `the disk of ${directory} is full, or no file descriptor is free, ` +
    "so this node cannot apply further writes";
  return new QuorateError({ code: "QUORATE_STORAGE_FULL", message });
}
