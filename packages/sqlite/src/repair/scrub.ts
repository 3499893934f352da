// Compares every page with its checksum, in the background. SQLite checks no page that it reads, so
// only the scrub finds corruption in a page that is never written.

import type { Clock, Random } from "@quorate/contracts";
import type { Corruption } from "./corruption.ts";

type Parts = {
  readonly clock: Clock;
  readonly random: Random;
  /** Returns the corruption of the present files. */
  readonly corruption: () => Corruption;
  readonly onFastPassEnded: () => void;
  readonly onError: (error: unknown) => void;
};

/** 512 KiB, which blocks the thread for about a millisecond if the pages are cached. */
const STEP_PAGES = 128;
/** The pauses between two steps: 1 MiB per second, and at most 100 MiB per second. */
const SLOW_PAUSE_MS = 500;
const FAST_PAUSE_MS = 5;
/** The pause between two passes. Otherwise a small database would keep its process busy. */
const REST_MS = 600_000;

export class Scrub {
  /** True during a pass that was requested because corruption is likely. */
  isFast = false;
  readonly #parts: Parts;
  /** The last page that was checked. */
  #pageNumber: number | undefined;
  #passedPages = 0;
  #cancelTimer = (): void => {};

  constructor(parts: Parts) {
    this.#parts = parts;
  }

  start(): void {
    if (!this.isFast) this.#stepAfter(SLOW_PAUSE_MS);
  }

  /** Begins a fast pass over all pages, unless one is in progress. */
  hurry(): void {
    if (!this.isFast) this.restart();
  }

  /** Begins a fast pass over all pages, including those that a pass in progress has checked. */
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
    // A node that restarts often would otherwise never reach its last pages.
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
