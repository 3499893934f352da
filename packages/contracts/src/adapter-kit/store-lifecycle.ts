// The states of every store: new, loaded, failed and closed.
//
// A failure is final, because it is unknown which writes have reached the disk. The store rejects
// all calls until it is opened again.

import { codeOf, isQuorateError, QuorateError } from "../errors.ts";
import * as schema from "./schema.ts";
import { asStorageFailure, storageFailed, storeClosed } from "./store-errors.ts";

/** Tracks whether a store may be used. `Loaded` is the value that loading the store produces. */
export class StoreLifecycle<Loaded> {
  readonly #path: string;
  readonly #ending = new AbortController();
  #loading: Promise<Loaded> | undefined;
  #loaded: Loaded | undefined;
  #failure: QuorateError | undefined;
  #closing: Promise<void> | undefined;

  /** @param path Names the store in errors. */
  constructor(path: string) {
    schema.checkArgument(schema.string, "path", path);
    this.#path = path;
  }

  /** The result of `load`. It stays available after a failure and after `close`. */
  get loaded(): Loaded | undefined {
    return this.#loaded;
  }

  /** The error that ended the store. */
  get failure(): QuorateError | undefined {
    return this.#failure;
  }

  /** Whether `close` was called. */
  get isClosed(): boolean {
    return this.#closing !== undefined;
  }

  /** Aborts when `close` is called. */
  get signal(): AbortSignal {
    return this.#ending.signal;
  }

  /**
   * Runs `load` once, or again after `QUORATE_DATA_LOCKED`. Errors without a `QUORATE_…` code
   * become `QUORATE_STORAGE_FAILED`.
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
   * Returns the result of `load` if the store is usable. Call it at the beginning of every method.
   *
   * @throws QuorateError `QUORATE_CLOSED`, `QUORATE_STORAGE_FAILED` or
   * `QUORATE_STORAGE_REJECTED/notLoaded`.
   */
  use(): Loaded {
    if (this.isClosed) throw storeClosed(this.#path);
    if (this.#failure !== undefined) throw this.#failure;
    if (this.#loaded === undefined) throw this.#notLoaded();
    return this.#loaded;
  }

  /** Marks the store as failed. Returns the first failure, which `use` throws from now on. */
  fail(error: unknown): QuorateError {
    if (isQuorateError(error) && error.code === "QUORATE_STORAGE_FAILED") this.#failure ??= error;
    // The code of the system error selects the remedy.
    const cause = isQuorateError(error) ? (error.cause ?? error) : error;
    this.#failure ??= storageFailed({ action: "use", path: this.#path, cause });
    return this.#failure;
  }

  /**
   * Marks the store as closed, waits for `load`, and calls `release` if `load` has succeeded.
   * Idempotent.
   */
  close(release: (loaded: Loaded) => Promise<void>): Promise<void> {
    this.#ending.abort();
    this.#closing ??= this.#loading?.then(release, () => undefined) ?? Promise.resolve();
    return this.#closing;
  }

  #notLoaded(): QuorateError {
    const message =
      `The store on ${this.#path} was used before load had resolved, ` +
      "or load was called twice.";
    return new QuorateError({ code: "QUORATE_STORAGE_REJECTED", reason: "notLoaded", message });
  }
}
