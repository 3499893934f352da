// Creates segment and metadata files for an open log.
//
// Running out of disk space or file descriptors isn't fatal. `FileSupply` reports the problem and
// keeps retrying, and any calls that need the file wait until it has been created.

import { setTimeout as delay } from "node:timers/promises";
import { codeOf } from "@quorate/contracts";

/** How long to wait before retrying when there isn't enough space to create a file. */
const tryAgainMs = 250;

/** A file that may not exist yet. */
export type PlannedFile = {
  readonly path: string;
  /**
   * Creates the file, rejecting with `QUORATE_STORAGE_FULL` if the disk is full. Set to undefined
   * once the file exists or is no longer needed.
   */
  create?: (() => Promise<void>) | undefined;
  /** The in-flight `create` call, if any. */
  creating?: Promise<void> | undefined;
};

/**
 * Durably creates the file if it doesn't exist yet. If that fails, the next call starts again from
 * scratch.
 */
export async function ensureFile(file: PlannedFile): Promise<void> {
  const attempt = async (): Promise<void> => {
    await file.create?.();
    // Clearing `create` also lets the previous segment, which it closes over, be garbage collected.
    file.create = undefined;
  };
  file.creating ??= attempt().finally(() => {
    file.creating = undefined;
  });
  await file.creating;
}

type SupplyObserver = {
  /**
   * Called when the disk first runs out of space, or when preallocating a file fails for some other
   * reason.
   */
  onFailed(error: unknown): void;
  /** Called when space is available again. `file` is the last waiting file to have been created. */
  onSpaceReturned(file: PlannedFile): void;
};

export class FileSupply {
  readonly #observer: SupplyObserver;
  /** Files that are being created or are waiting for disk space. */
  readonly #pending = new Set<PlannedFile>();
  #isDiskLow = false;
  readonly #closing = new AbortController();
  /** The retry delay, shared by all waiting files. */
  #pause: Promise<void> | undefined;

  constructor(observer: SupplyObserver) {
    this.#observer = observer;
  }

  /** True while a file can't be created because the disk is full. */
  get isDiskLow(): boolean {
    return this.#isDiskLow;
  }

  /** Starts creating a file in the background, before it's needed. */
  prepare(file: PlannedFile): void {
    this.provide(file).catch((error: unknown) => {
      if (isForLackOfSpace(error)) return;
      // Only a full disk is worth retrying here. For any other error, the call that eventually
      // needs the file will try once more, and fail the store if the error persists.
      this.#isDiskLow = false;
      this.#observer.onFailed(error);
    });
  }

  /**
   * Resolves once the file exists. If the disk is full, keeps retrying until `close` is called, and
   * calls `freeSpace` before each retry delay.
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

  /** Stops retrying, so that any calls still waiting for disk space reject. */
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
