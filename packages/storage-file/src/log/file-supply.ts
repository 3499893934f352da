// Creates the files that an open log needs: its segments and its metadata.
//
// A full disk does not fail the log. The supply reports the shortage and retries, and the calls
// that need the file wait until there is space. A lack of file descriptors is treated alike.

import { setTimeout as delay } from "node:timers/promises";
import { codeOf } from "@quorate/contracts";

/** Delay before a file that did not fit on the disk is created again. */
const tryAgainMs = 250;

/** A file that may not exist yet. */
export type PlannedFile = {
  readonly path: string;
  /**
   * Creates the file, or rejects with `QUORATE_STORAGE_FULL` if there is no space. Undefined once
   * the file exists or is no longer needed.
   */
  create?: (() => Promise<void>) | undefined;
  /** The call of `create` that is in progress, if any. */
  creating?: Promise<void> | undefined;
};

/**
 * Creates the file durably, unless it exists. After a failure, the next call tries again with a new
 * file.
 */
export async function ensureFile(file: PlannedFile): Promise<void> {
  const attempt = async (): Promise<void> => {
    await file.create?.();
    // Dropping the function also frees the previous segment, which its closure refers to.
    file.create = undefined;
  };
  file.creating ??= attempt().finally(() => {
    file.creating = undefined;
  });
  await file.creating;
}

type SupplyObserver = {
  /**
   * A shortage of space has begun, or a file could not be created ahead of time for another reason.
   */
  onFailed(error: unknown): void;
  /** The shortage has ended with the creation of this file. */
  onSpaceReturned(file: PlannedFile): void;
};

export class FileSupply {
  readonly #observer: SupplyObserver;
  /** The files that are being created, or wait for space. */
  readonly #pending = new Set<PlannedFile>();
  #isDiskLow = false;
  readonly #closing = new AbortController();
  /** Resolves at the next attempt; shared by all waiting files. */
  #pause: Promise<void> | undefined;

  constructor(observer: SupplyObserver) {
    this.#observer = observer;
  }

  /** Whether the disk has no space for a file. */
  get isDiskLow(): boolean {
    return this.#isDiskLow;
  }

  /** Creates a file ahead of time. */
  prepare(file: PlannedFile): void {
    this.provide(file).catch((error: unknown) => {
      if (isForLackOfSpace(error)) return;
      // The error is not a full disk, so stop retrying. The call that needs the file makes one more
      // attempt, and fails the store if the error remains.
      this.#isDiskLow = false;
      this.#observer.onFailed(error);
    });
  }

  /**
   * Resolves when the file exists. Waits for disk space until `close`, and calls `freeSpace` before
   * each pause.
   */
  async provide(file: PlannedFile, freeSpace?: () => Promise<void>): Promise<void> {
    if (file.create === undefined) return;
    this.#pending.add(file);
    await this.#create(file, freeSpace).finally(() => this.#pending.delete(file));
    if (!this.#isDiskLow) return;
    const isAnotherWaiting = [...this.#pending].some(({ create }) => create !== undefined);
    if (isAnotherWaiting) return;
    this.#isDiskLow = false;
    this.#observer.onSpaceReturned(file);
  }

  /** Stops waiting for disk space: pending files fail. */
  close(): void {
    this.#closing.abort();
  }

  async #create(file: PlannedFile, freeSpace?: () => Promise<void>): Promise<void> {
    const { signal } = this.#closing;
    for (;;) {
      try {
        return await ensureFile(file);
      } catch (error) {
        if (!isForLackOfSpace(error) || signal.aborted) throw error;
        if (!this.#isDiskLow) this.#observer.onFailed(error);
        this.#isDiskLow = true;
        await freeSpace?.();
        this.#pause ??= delay(tryAgainMs, undefined, { signal }).catch(() => undefined);
        await this.#pause;
        this.#pause = undefined;
        if (signal.aborted) throw error;
      }
    }
  }
}

function isForLackOfSpace(error: unknown): boolean {
  return codeOf(error) === "QUORATE_STORAGE_FULL";
}
