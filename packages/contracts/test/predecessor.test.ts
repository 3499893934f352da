// A start waits a bounded time for a directory that is in use.

import { beforeEach, expect, test, vi } from "vitest";
import { afterPredecessor, dataLocked } from "../src/adapter-kit/index.ts";
import { QuorateError } from "../src/index.ts";

const locked = dataLocked({ directory: "/data", holder: "process 0" });
const corrupt = new QuorateError({ code: "QUORATE_LOG_CORRUPT", message: "corrupted" });
const notLoaded = new QuorateError({
  code: "QUORATE_STORAGE_REJECTED",
  reason: "notLoaded",
  message: "loaded twice",
});

beforeEach(() => {
  vi.useFakeTimers({ toFake: ["setTimeout", "performance"] });
  return () => vi.useRealTimers();
});

test.each([
  { when: "the holder stays", later: locked, thrown: locked, seconds: 30 },
  { when: "another error occurs", later: corrupt, thrown: corrupt, seconds: 0 },
  { when: "the store loads only once", later: notLoaded, thrown: locked, seconds: 0 },
])(
  "the wait ends after $seconds s and one warning if $when",
  async ({ later, thrown, seconds }) => {
    const load = vi
      .fn<() => Promise<void>>()
      .mockRejectedValueOnce(locked)
      .mockRejectedValue(later);
    const onWaiting = vi.fn<() => void>();
    const ended = afterPredecessor(load, { onWaiting }).catch((error: unknown) => error);
    await vi.runAllTimersAsync();
    expect(await ended).toBe(thrown);
    expect(Math.floor(performance.now() / 1000)).toBe(seconds);
    expect(onWaiting).toHaveBeenCalledOnce();
  },
);
