// A watch on a query as an async iterable. A slow reader misses answers, but never the latest one.

import { type Clock, isQuorateError } from "@quorate/contracts";
import type { Call, ReplicatedState } from "@quorate/state";

type WatchParts = {
  readonly machine: ReplicatedState;
  readonly clock: Clock;
  /** End the watch. A reason that is a `QuorateError` is thrown; with any other one, the watch just ends. */
  readonly signals: readonly AbortSignal[];
};

/** Returns the present answer of a query, and every later one that differs. */
export async function* watchQuery(call: Call, { machine, clock, signals }: WatchParts): AsyncGenerator {
  let latest: { readonly answer: unknown } | undefined;
  let ending: { readonly error: unknown } | undefined;
  let news = Promise.withResolvers<void>();
  const end = (error: unknown): void => {
    ending ??= { error };
    news.resolve();
  };
  const stop = machine.watch(call, {
    clock,
    onAnswer: (answer) => {
      latest = { answer };
      news.resolve();
    },
    onError: end,
  });
  const signal = AbortSignal.any([...signals]);
  const onAbort = (): void => end(isQuorateError(signal.reason) ? signal.reason : undefined);
  signal.addEventListener("abort", onAbort, { once: true });
  if (signal.aborted) onAbort();
  try {
    for (;;) {
      await news.promise;
      news = Promise.withResolvers();
      if (ending?.error !== undefined) throw ending.error;
      if (ending !== undefined) return;
      if (latest !== undefined) yield latest.answer;
    }
  } finally {
    stop();
    signal.removeEventListener("abort", onAbort);
  }
}
