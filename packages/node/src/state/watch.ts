// Exposes a watch as an async iterable. A slow consumer may skip intermediate results, but always
// receives the latest one.

import { isQuorateError } from "@quorate/contracts";
import { cancellable, rethrowAtCaller } from "@quorate/contracts/internal";
import { DEFAULT_TIMEOUT_MS } from "@quorate/raft/internal";
import type { Call, WatchOptions } from "@quorate/state";
import { CurrentWatches, type CurrentWatchesParts } from "./current-watches.ts";

type WatchParts = CurrentWatchesParts & {
  /**
   * Aborting this signal ends all watches. If the abort reason is a `QuorateError`, the watches
   * throw it.
   */
  readonly closing: AbortSignal;
};

type Shared = {
  readonly watches: CurrentWatches;
  readonly closing: AbortSignal;
  /** One abort callback for each open iterator. */
  readonly open: Set<() => void>;
};

/**
 * Returns a function that starts watching a query. A watch yields the current result, followed by a
 * new result whenever it changes. It throws the same errors as `CurrentWatches.add`, and also
 * throws its signal's abort reason if that is a `QuorateError`.
 */
export function queryWatcher(
  parts: WatchParts,
): (call: Call, options: WatchOptions) => AsyncGenerator {
  const { closing } = parts;
  const watches = new CurrentWatches(parts);
  // Avoid `AbortSignal.any`, which would leak memory. Node.js retains its listeners (and through
  // them the whole node) until the signal aborts, which never happens in a simulated crash.
  const open = new Set<() => void>();
  closing.addEventListener("abort", () => open.forEach((onAbort) => onAbort()), { once: true });
  return (call, options) =>
    cancellable((cancelled) =>
      watchQuery({ watches, closing, open }, call, { ...options, cancelled }),
    );
}

async function* watchQuery(
  { watches, closing, open }: Shared,
  call: Call,
  { signal, timeoutMs, cancelled }: WatchOptions & { readonly cancelled: AbortSignal },
): AsyncGenerator<unknown, void, undefined> {
  let latest: unknown;
  let ending: { readonly error: unknown } | "aborted" | undefined;
  let news = Promise.withResolvers<void>();
  const onResult = (result: unknown): void => {
    latest = result;
    news.resolve();
  };
  // Clean up immediately rather than in `finally`, because the consumer may never ask for another
  // result.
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
  cancelled.addEventListener("abort", () => end("aborted"));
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
