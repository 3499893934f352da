// Verifies every page against its checksum in the background. SQLite doesn't verify pages when it
// reads them, so this is the only way to find corruption in a page that's never written.

import type { Clock, Random } from "@quorate/contracts";
import type { Corruption } from "./corruption.ts";

type Parts = {
  readonly clock: Clock;
  readonly random: Random;
  /** Returns the corruption tracker for the current database files. */
  readonly corruption: () => Corruption;
  readonly onFastPassEnded: () => void;
  readonly onError: (error: unknown) => void;
};

/**
 * Each step checks 512 KiB, which blocks the thread for about a millisecond if the pages are
 * cached.
 */
const STEP_PAGES = 128;
/** The pauses between steps limit a normal pass to 1 MiB/s and a fast pass to 100 MiB/s. */
const SLOW_PAUSE_MS = 500;
const FAST_PAUSE_MS = 5;
/**
 * The pause between passes. Without it, the process would be rescanning a small database
 * constantly.
 */
const REST_MS = 600_000;

export class Scrub {
  /** True during a fast pass, which is requested when corruption is likely. */
  isFast = false;
  readonly #parts: Parts;
  /** The most recently checked page. */
  #pageNumber: number | undefined;
  #passedPages = 0;
  #cancelTimer = (): void => {};

  constructor(parts: Parts) {
    this.#parts = parts;
  }

  start(): void {
    if (!this.isFast) this.#stepAfter(SLOW_PAUSE_MS);
  }

  /** Starts a fast pass over all pages, unless one is already running. */
  startFastPass(): void {
    if (!this.isFast) this.restart();
  }

  /**
   * Starts a new fast pass over all pages, including any that the current pass has already checked.
   */
  restart(): void {
    this.isFast = true;
    this.#passedPages = 0;
    this.#stepAfter(0);
  }

  stop(): void {
    this.#cancelTimer();
  }

  #stepAfter(pauseMs: number): void {
    const { clock, onError } = this.#parts;
    this.#cancelTimer();
    this.#cancelTimer = clock.schedule(clock.now() + pauseMs, () => {
      try {
        this.#step();
      } catch (error) {
        onError(error);
      }
    });
  }

  #step(): void {
    const corruption = this.#parts.corruption();
    const { pageCount } = corruption;
    // Start at a random page. Otherwise a node that restarts frequently would never reach the end
    // of the file.
    this.#pageNumber ??= Math.floor(this.#parts.random() * pageCount);
    for (let count = 0; count < STEP_PAGES && this.#passedPages < pageCount; count += 1) {
      this.#pageNumber = this.#pageNumber >= pageCount ? 1 : this.#pageNumber + 1;
      this.#passedPages += 1;
      corruption.check(this.#pageNumber);
    }
    if (this.#passedPages < pageCount) {
      this.#stepAfter(this.isFast ? FAST_PAUSE_MS : SLOW_PAUSE_MS);
      return;
    }
    const wasFast = this.isFast;
    this.isFast = false;
    this.#passedPages = 0;
    this.#stepAfter(REST_MS);
    if (wasFast) this.#parts.onFastPassEnded();
  }
}
