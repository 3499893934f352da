// The lifecycle shared by all stores: new, loaded, failed and closed.
//
// Failure is permanent, because there's no way to know which writes reached the disk. A failed
// store rejects all calls until it's reopened.

import { codeOf, isQuorateError, QuorateError } from "../errors.ts";
import * as schema from "./schema.ts";
import { asStorageFailure, storageFailed, storeClosed } from "./store-errors.ts";

/**
 * Tracks whether a store is currently usable. `Loaded` is the type of value produced by loading the
 * store.
 */
export class StoreLifecycle<Loaded> {
  readonly #path: string;
  readonly #ending = new AbortController();
  #loading: Promise<Loaded> | undefined;
  #loaded: Loaded | undefined;
  #failure: QuorateError | undefined;
  #closing: Promise<void> | undefined;

  /** @param path Identifies the store in error messages. */
  constructor(path: string) {
    schema.checkArgument(schema.string, "path", path);
    this.#path = path;
  }

  /**
   * The result of `load`, which remains available even after the store has failed or been closed.
   */
  get loaded(): Loaded | undefined {
    return this.#loaded;
  }

  /** The error that caused the store to fail, if any. */
  get failure(): QuorateError | undefined {
    return this.#failure;
  }

  /** True once `close` has been called. */
  get isClosed(): boolean {
    return this.#closing !== undefined;
  }

  /** A signal that's aborted when `close` is called. */
  get signal(): AbortSignal {
    return this.#ending.signal;
  }

  /**
   * Loads the store. This can only be called once, unless the previous attempt failed with
   * `QUORATE_DATA_LOCKED`. Errors without a `QUORATE_…` code are wrapped in
   * `QUORATE_STORAGE_FAILED`.
   */
  async load(load: () => Promise<Loaded>): Promise<Loaded> {
    if (this.isClosed) throw storeClosed(this.#path);
    if (this.#loading !== undefined) throw this.#notLoaded();
    this.#loading = load().catch((error: unknown) => {
      if (codeOf(error) === "QUORATE_DATA_LOCKED") this.#loading = undefined;
      throw asStorageFailure(error, { action: "open", path: this.#path });
    });
    this.#loaded = await this.#loading;
    return this.#loaded;
  }

  /**
   * Checks that the store is usable and returns the result of `load`. Call this at the start of
   * every store method.
   *
   * @throws QuorateError `QUORATE_CLOSED`, `QUORATE_STORAGE_FAILED` or
   *   `QUORATE_STORAGE_REJECTED/notLoaded`.
   */
  use(): Loaded {
    if (this.isClosed) throw storeClosed(this.#path);
    if (this.#failure !== undefined) throw this.#failure;
    if (this.#loaded === undefined) throw this.#notLoaded();
    return this.#loaded;
  }

  /**
   * Marks the store as failed. Returns the first failure recorded, which `use` will throw from now
   * on.
   */
  fail(error: unknown): QuorateError {
    if (isQuorateError(error) && error.code === "QUORATE_STORAGE_FAILED") this.#failure ??= error;
    // Unwrap the underlying system error, because its code determines which hint is shown.
    const cause = isQuorateError(error) ? (error.cause ?? error) : error;
    this.#failure ??= storageFailed({ action: "use", path: this.#path, cause });
    return this.#failure;
  }

  /**
   * Marks the store as closed, waits for any `load` in progress, and calls `release` if loading
   * succeeded. Safe to call more than once.
   */
  close(release: (loaded: Loaded) => Promise<void>): Promise<void> {
    this.#ending.abort();
    this.#closing ??= this.#loading?.then(release, () => undefined) ?? Promise.resolve();
    return this.#closing;
  }

  #notLoaded(): QuorateError {
    const message =
      `The store "${this.#path}" was used before \`load()\` resolved, or \`load()\` was called ` +
      "twice.";
    return new QuorateError({ code: "QUORATE_STORAGE_REJECTED", reason: "notLoaded", message });
  }
}
