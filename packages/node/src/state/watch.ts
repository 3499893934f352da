// Presents a watch as an async iterable. A slow reader misses results, but never the latest result.

import { isQuorateError } from "@quorate/contracts";
import { rethrowAtCaller } from "@quorate/contracts/internal";
import { DEFAULT_TIMEOUT_MS } from "@quorate/raft/internal";
import type { Call, WatchOptions } from "@quorate/state";
import { CurrentWatches, type CurrentWatchesParts } from "./current-watches.ts";

type WatchParts = CurrentWatchesParts & {
  /** Ends all watches. If its reason is a `QuorateError`, they throw it. */
  readonly closing: AbortSignal;
};

type Shared = {
  readonly watches: CurrentWatches;
  readonly closing: AbortSignal;
  /** The functions that end the open iterators. */
  readonly open: Set<() => void>;
};

/**
 * Returns the function that watches a query. A watch yields the present result, and then every
 * result that differs. It throws the errors of `CurrentWatches.add`, and the reason of its signal
 * if that reason is a `QuorateError`.
 */
export function queryWatcher(
  parts: WatchParts,
): (call: Call, options: WatchOptions) => AsyncGenerator {
  const { closing } = parts;
  const watches = new CurrentWatches(parts);
  // `AbortSignal.any` would leak. Node keeps its listeners, and through them the whole node, until
  // the signal aborts. A simulated crash never aborts the signal.
  const open = new Set<() => void>();
  closing.addEventListener("abort", () => open.forEach((onAbort) => onAbort()), { once: true });
  return (call, options) => watchQuery({ watches, closing, open }, call, options);
}

async function* watchQuery(
  { watches, closing, open }: Shared,
  call: Call,
  { signal, timeoutMs }: WatchOptions,
): AsyncGenerator {
  let latest: unknown;
  let ending: { readonly error: unknown } | "aborted" | undefined;
  let news = Promise.withResolvers<void>();
  const onResult = (result: unknown): void => {
    latest = result;
    news.resolve();
  };
  // Releases everything at once, because the reader may never ask for the next result.
  const end = (how: NonNullable<typeof ending>): void => {
    ending ??= how;
    stop();
    open.delete(onAbort);
    signal?.removeEventListener("abort", onAbort);
    news.resolve();
  };
  const onAbort = (): void => {
    const reason: unknown = closing.aborted ? closing.reason : signal?.reason;
    end(isQuorateError(reason) ? { error: reason } : "aborted");
  };
  const patience = { startMs: timeoutMs ?? DEFAULT_TIMEOUT_MS, outageMs: timeoutMs };
  const stop = watches.add(call, { onResult, onError: (error) => end({ error }) }, patience);
  open.add(onAbort);
  signal?.addEventListener("abort", onAbort);
  if (closing.aborted || signal?.aborted === true) onAbort();
  try {
    for (;;) {
      await news.promise;
      news = Promise.withResolvers();
      if (ending === "aborted") return;
      if (ending !== undefined) rethrowAtCaller(ending.error);
      yield latest;
    }
  } finally {
    end("aborted");
  }
}
