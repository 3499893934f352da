// A watch on a query as an async iterable. A slow reader misses answers, but never the latest one.

import { isQuorateError } from "@quorate/contracts";
import type { Call } from "@quorate/state";
import type { ReplicatedState } from "./replicated-state.ts";

type WatchParts = {
  readonly machine: ReplicatedState;
  /** Ends all watches. If its reason, or that of a watch's own signal, is a `QuorateError`, the watch throws it. */
  readonly closing: AbortSignal;
};

type Watched = {
  readonly call: Call;
  readonly signal: AbortSignal | undefined;
  readonly open: Set<() => void>;
};

/** Returns the function that watches a query: it yields the present answer, and every later one that differs. */
export function queryWatcher(
  parts: WatchParts,
): (call: Call, signal: AbortSignal | undefined) => AsyncGenerator {
  // Not `AbortSignal.any`: Node keeps its listeners, and so the whole node, until it aborts. A simulated crash never aborts it.
  const open = new Set<() => void>();
  parts.closing.addEventListener("abort", () => open.forEach((onAbort) => onAbort()), {
    once: true,
  });
  return (call, signal) => watchQuery(parts, { call, signal, open });
}

async function* watchQuery(
  { machine, closing }: WatchParts,
  { call, signal, open }: Watched,
): AsyncGenerator {
  let latest: { readonly answer: unknown } | undefined;
  let ending: { readonly error: unknown } | undefined;
  let news = Promise.withResolvers<void>();
  const end = (error: unknown): void => {
    ending ??= { error };
    news.resolve();
  };
  const stop = machine.watch(call, {
    onAnswer: (answer) => {
      latest = { answer };
      news.resolve();
    },
    onError: end,
  });
  const onAbort = (): void => {
    const reason: unknown = closing.aborted ? closing.reason : signal?.reason;
    end(isQuorateError(reason) ? reason : undefined);
  };
  open.add(onAbort);
  signal?.addEventListener("abort", onAbort, { once: true });
  if (closing.aborted || signal?.aborted === true) onAbort();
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
    open.delete(onAbort);
    signal?.removeEventListener("abort", onAbort);
  }
}
