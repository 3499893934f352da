// Keeps one local copy up to date by following the change feed.
//
// Writes are only published when the copy has reached the end of the feed. A page can end in the
// middle of a full copy or a non-atomic batch, but the end of the feed is always a state that a
// query could have seen.
//
// The watches behind the feed ride out node failures. If the feed itself fails, for example because
// its cursor has expired, we start over with a full copy and show the old records until it's done.

import { backoffMs } from "@quorate/connection";
import { type Clock, isQuorateError, QuorateError } from "@quorate/contracts";
import { aborted, sleep } from "@quorate/contracts/internal";
import type { Call, WatchOptions } from "@quorate/state";
import { followPages } from "@quorate/state/internal";
import type { ClientCalls } from "../calls.ts";
import type { ClientCopyOptions, ConnectSettings, WatchStatus } from "../options.ts";
import { QueryWatch } from "../query-watch.ts";
import { Records } from "./records.ts";

/** The minimum and maximum backoff before starting over. */
const PAUSE = { minMs: 100, maxMs: 5000 };
/** How long a copy can work through a backlog of writes before it stops being current. */
const MAX_BEHIND_MS = 4000;

type CopyParts = {
  readonly settings: ConnectSettings;
  /** Returns the connections to use for the next attempt. They change after a restore. */
  readonly calls: () => ClientCalls;
};

export class CopyFeed {
  readonly records: Records = new Records();
  readonly listeners: Set<(keys: readonly string[]) => unknown> = new Set();
  readonly #table: string;
  readonly #options: ClientCopyOptions;
  readonly #parts: CopyParts;
  readonly #clock: Clock;
  readonly #stopping = new AbortController();
  readonly #firstCopy = Promise.withResolvers<void>();
  #state: "starting" | "current" | "stale" | "stopped" = "starting";
  /** The number of times that the feed has failed since the copy was last current. */
  #failures = 0;
  #lastError: QuorateError | undefined;
  #cancelBehindTimer: (() => void) | undefined;

  constructor(table: string, options: ClientCopyOptions, parts: CopyParts) {
    this.#table = table;
    this.#options = options;
    this.#parts = parts;
    this.#clock = parts.settings.clock;
  }

  get isCurrent(): boolean {
    return this.#state === "current";
  }

  get signal(): AbortSignal {
    return this.#stopping.signal;
  }

  /** Resolves once the first copy is complete. If it rejects, the copy has stopped. */
  start(): Promise<void> {
    const { signal, timeoutMs = this.#parts.settings.timeoutMs } = this.#options;
    const onAbort = (): void => this.#fail(aborted(signal?.reason, "none"));
    if (signal?.aborted === true) onAbort();
    signal?.addEventListener("abort", onAbort, { signal: this.signal });
    const cancelTimer = this.#clock.schedule(this.#clock.now() + timeoutMs, () => {
      if (this.#state === "starting") this.#fail(timedOut(this.#table, timeoutMs, this.#lastError));
    });
    void this.#run();
    return this.#firstCopy.promise.finally(cancelTimer);
  }

  close(): void {
    const message = `the local copy of ${this.#table} was closed`;
    this.#stop(new QuorateError({ code: "QUORATE_CLOSED", message, outcome: "none" }));
  }

  async #run(): Promise<void> {
    const { random } = this.#parts.settings;
    while (!this.signal.aborted) {
      const calls = this.#parts.calls();
      try {
        await this.#follow(calls);
        // A feed only ends without an error if the copy or its client was closed.
        this.close();
      } catch (thrown) {
        const error = isQuorateError(thrown) ? thrown : unexpected(this.#table, thrown);
        if (this.#shouldStartOver(error)) this.#onStale(error);
        else this.#fail(error);
        // The error may be particular to one node, for example in the middle of a deploy.
        calls.endpoints.putLast(calls.endpoints.first(false));
      }
      await sleep(this.#clock, backoffMs(this.#failures, { ...PAUSE, random }), this.signal);
      this.#failures += 1;
    }
  }

  async #follow(calls: ClientCalls): Promise<void> {
    const { signal } = this;
    const pages = followPages((call, options) => this.#watch(calls, call, options), this.#table, {
      prefix: this.#options.prefix,
      signal,
    });
    this.records.startOver();
    for await (const { items, next, hasMore } of pages) {
      if (signal.aborted) return;
      for (const item of items) this.records.stage(item);
      // An older node doesn't send `hasMore`, but `nextKey` still marks an unfinished full copy.
      if (hasMore || next.nextKey !== undefined) this.#onBehind();
      else this.#onCaughtUp();
    }
  }

  /** Waits for the next page. The watch's result is undefined for as long as there isn't one. */
  #watch(calls: ClientCalls, call: Call, options: WatchOptions): AsyncGenerator {
    const onStatus = (status: WatchStatus): void => {
      if (!status.isCurrent) this.#onStale(status.error);
      else if (watch.latest === undefined) this.#onCaughtUp();
    };
    const watch: QueryWatch = new QueryWatch(calls, call, { ...options, onStatus });
    return watch.results();
  }

  #shouldStartOver(error: QuorateError): boolean {
    if (error.code === "QUORATE_CURSOR_EXPIRED") return true;
    if (error.code === "QUORATE_CLUSTER_CHANGED") {
      return this.#parts.settings.clusterId === undefined;
    }
    // Before the first copy, an error is most likely a mistake that the caller should hear about.
    // Later on, it may well pass, as when a proxy responds with 404 because every node is down, or
    // a new token hasn't reached every node yet.
    return this.#state !== "starting";
  }

  #onCaughtUp(): void {
    if (this.#state === "stopped") return;
    const wasStale = this.#state === "stale";
    const keys = this.records.publish();
    this.#state = "current";
    this.#failures = 0;
    this.#cancelBehindTimer?.();
    this.#cancelBehindTimer = undefined;
    this.#firstCopy.resolve();
    if (wasStale) this.#report({ isCurrent: true });
    if (keys.length === 0) return;
    // A listener may add or remove listeners.
    for (const listener of Array.from(this.listeners)) {
      if (this.listeners.has(listener)) void this.#notify(listener, keys);
    }
  }

  #onBehind(): void {
    if (this.#state !== "current") return;
    this.#cancelBehindTimer ??= this.#clock.schedule(this.#clock.now() + MAX_BEHIND_MS, () =>
      this.#onStale(fallenBehind(this.#table)),
    );
  }

  #onStale(error: QuorateError): void {
    const isRepeated = this.#state === "stale" && error.code === this.#lastError?.code;
    this.#lastError = error;
    if (this.#state === "starting" || this.#state === "stopped" || isRepeated) return;
    this.#state = "stale";
    this.#report({ isCurrent: false, error });
  }

  #fail(error: QuorateError): void {
    const wasRunning = this.#state === "current" || this.#state === "stale";
    this.#stop(error);
    if (wasRunning) this.#report({ isCurrent: false, error });
  }

  #stop(reason: QuorateError): void {
    this.#state = "stopped";
    this.#cancelBehindTimer?.();
    this.listeners.clear();
    this.records.startOver();
    this.#firstCopy.reject(reason);
    this.#stopping.abort(reason);
  }

  #report(status: WatchStatus): void {
    void this.#notify(this.#options.onStatus, status);
  }

  /**
   * Calls a listener at once, and logs its error. Stopping the copy or leaving the error uncaught
   * would let one unexpected value take down every consumer at the same time.
   */
  async #notify<Event>(listener: ((event: Event) => unknown) | undefined, event: Event) {
    try {
      await listener?.(event);
    } catch (error) {
      console.error("a listener on the local copy of %s threw an error:", this.#table, error);
    }
  }
}

function timedOut(table: string, timeoutMs: number, cause: QuorateError | undefined): QuorateError {
  const lastError = cause === undefined ? "" : `; last error: ${cause.message}`;
  return new QuorateError({
    code: "QUORATE_UNREACHABLE",
    message: `the first copy of ${table} wasn't complete after ${timeoutMs} ms${lastError}`,
    hint:
      "check that the nodes are running and the endpoints are correct, or raise `timeoutMs` if " +
      "there are many records",
    outcome: "none",
    cause,
  });
}

function fallenBehind(table: string): QuorateError {
  return new QuorateError({
    code: "QUORATE_STALE_TOO_OLD",
    message: `the local copy of ${table} has been catching up for more than ${MAX_BEHIND_MS} ms`,
    hint: "if this keeps happening, copy a longer prefix or write to it less often",
  });
}

function unexpected(table: string, cause: unknown): QuorateError {
  return new QuorateError({
    code: "QUORATE_RESPONSE_INVALID",
    message: `couldn't read the change feed for ${table}`,
    hint: "check that the client and the nodes are running compatible versions",
    cause,
  });
}
