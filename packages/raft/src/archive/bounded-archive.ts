// Times out archive requests that stop making progress. Otherwise a hung connection would silently
// block all uploads, or a restore.

import {
  type Archive,
  type ArchiveListOptions,
  type ArchiveObject,
  type ArchivePutOptions,
  type Clock,
  isQuorateError,
} from "@quorate/contracts";
import { type ArchiveFailure, archiveFailed } from "@quorate/contracts/adapter-kit";
import { aborted } from "@quorate/contracts/internal";

type Bounds = {
  readonly clock: Clock;
  /** Aborts all requests. */
  readonly signal?: AbortSignal | undefined;
  /** How long to wait for each chunk or result, in milliseconds. Defaults to 10,000. */
  readonly stallMs?: number;
  /**
   * If true, time during which this process was blocked doesn't count towards the timeout. Set this
   * if the call won't be retried after a timeout, because an adapter can take seconds to load on an
   * overloaded host.
   */
  readonly excludesPauses?: boolean;
  /**
   * How many times in a row a listing may stall before it fails. Defaults to 1. In a versioned
   * bucket, it can take minutes to scan past the delete markers that precede the next object.
   */
  readonly maxListingStalls?: number;
};

type Call = Pick<ArchiveFailure, "action" | "key"> & {
  readonly ending: AbortController;
  progressAtMs: number;
  hasStalled?: boolean;
};

const MIN_STALL_MS = 10_000;
const MAX_STALL_MS = 320_000;
/** How often to check for pauses. Up to this much of each pause can go undetected. */
const PAUSE_CHECK_MS = 250;
const JOINED_BYTES_PER_MS = 20_000;

/**
 * Wraps an archive so that every call eventually settles, even if the adapter ignores the abort
 * signal, and every failure has an error code.
 */
export class BoundedArchive implements Archive {
  readonly name: string;
  readonly #archive: Archive;
  readonly #bounds: Bounds;
  /**
   * The stall timeout doubles each time it fires. Otherwise, on a slow link, every retry would time
   * out too.
   */
  #stallMs: number;

  constructor(archive: Archive, bounds: Bounds) {
    this.name = archive.name;
    this.#archive = archive;
    this.#bounds = bounds;
    this.#stallMs = bounds.stallMs ?? MIN_STALL_MS;
  }

  async put(
    key: string,
    chunks: AsyncIterable<Uint8Array>,
    options: ArchivePutOptions,
  ): Promise<void> {
    const call = newCall("put", key);
    const { signal } = call.ending;
    const { clock } = this.#bounds;
    async function* watched(): AsyncIterable<Uint8Array> {
      for await (const chunk of chunks) {
        call.progressAtMs = clock.now();
        yield chunk;
        signal.throwIfAborted();
      }
      // Allow extra time, because the server doesn't report progress while it assembles a multipart
      // upload.
      call.progressAtMs = clock.now() + Math.floor(options.sizeBytes / JOINED_BYTES_PER_MS);
    }
    const startMs = clock.now();
    await this.#wait(call, () => this.#archive.put(key, watched(), { ...options, signal }));
    // Bring the timeout back down after an outage, or the next hung request would cause minutes of
    // lag.
    const wasFast = clock.now() - startMs < this.#stallMs / 4;
    if (wasFast) this.#stallMs = Math.max(MIN_STALL_MS, this.#stallMs / 2);
  }

  get(key: string): AsyncIterable<Uint8Array> {
    return this.#iterate(newCall("get", key), (signal) => this.#archive.get(key, { signal }));
  }

  async *list(folder: string, options: ArchiveListOptions = {}): AsyncIterable<ArchiveObject> {
    const { maxListingStalls = 1 } = this.#bounds;
    let { after } = options;
    let stalls = 0;
    const open = (signal: AbortSignal) => this.#archive.list(folder, { after, signal });
    for (;;) {
      const call = newCall("list", folder);
      try {
        for await (const object of this.#iterate(call, open)) {
          after = object.key;
          stalls = 0;
          yield object;
        }
        return;
      } catch (error) {
        stalls += 1;
        if (call.hasStalled !== true || stalls >= maxListingStalls) throw error;
      }
    }
  }

  delete(key: string): Promise<void> {
    const call = newCall("delete", key);
    return this.#wait(call, () => this.#archive.delete(key, { signal: call.ending.signal }));
  }

  async *#iterate<Item>(call: Call, open: (signal: AbortSignal) => AsyncIterable<Item>) {
    const items = (async function* () {
      yield* open(call.ending.signal);
    })();
    try {
      for (;;) {
        const step = await this.#wait(call, () => items.next());
        if (step.done === true) return;
        yield step.value;
      }
    } finally {
      // Don't await `return()`, because it would be queued behind any `next()` call that's hung.
      items.return().catch(() => {});
    }
  }

  async #wait<Value>(call: Call, work: () => Promise<Value>): Promise<Value> {
    const { signal } = this.#bounds;
    if (signal?.aborted === true) throw aborted(signal.reason, "none");
    const ended = Promise.withResolvers<never>();
    const end = (error: Error): void => {
      ended.reject(error);
      call.ending.abort(error);
    };
    const onAbort = (): void => end(aborted(signal?.reason, "none"));
    const cancelTimer = this.#onStall(call, end);
    signal?.addEventListener("abort", onAbort);
    try {
      return await Promise.race([ended.promise, work()]);
    } catch (error) {
      throw isQuorateError(error) ? error : this.#unreachable(call, error);
    } finally {
      cancelTimer();
      signal?.removeEventListener("abort", onAbort);
    }
  }

  /** Calls `end` if the request stalls. Returns a function that cancels the timer. */
  #onStall(call: Call, end: (error: Error) => void): () => void {
    const { clock, excludesPauses = false } = this.#bounds;
    const stallMs = this.#stallMs;
    let cancelTimer = (): void => {};
    let checkAtMs = clock.now();
    const check = (): void => {
      const nowMs = clock.now();
      if (excludesPauses) call.progressAtMs += nowMs - checkAtMs;
      const dueMs = call.progressAtMs + stallMs;
      if (nowMs < dueMs) {
        checkAtMs = excludesPauses ? Math.min(dueMs, nowMs + PAUSE_CHECK_MS) : dueMs;
        cancelTimer = clock.schedule(checkAtMs, check);
        return;
      }
      call.hasStalled = true;
      this.#stallMs = Math.min(2 * stallMs, MAX_STALL_MS);
      end(this.#unreachable(call, `no progress for ${stallMs} ms`));
    };
    call.progressAtMs = clock.now();
    check();
    return () => cancelTimer();
  }

  #unreachable({ action, key }: Call, cause: unknown): Error {
    return archiveFailed({ archive: this.name, action, key, reason: "unreachable", cause });
  }
}

function newCall(action: Call["action"], key: string): Call {
  return { action, key, ending: new AbortController(), progressAtMs: 0 };
}
