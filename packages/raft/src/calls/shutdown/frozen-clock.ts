// Detects a clock that has stopped, which happens in tests that control time by hand. A graceful
// shutdown relies on timeouts, so without this check `await node.close()` could hang such a test.

import type { Clock } from "@quorate/contracts";

/** Saved at import time, because a test framework's fake timers replace the globals. */
const realSetTimeout = setTimeout;
const realClearTimeout = clearTimeout;

/**
 * We check many times instead of waiting once. Each check takes a pass through the event loop, so a
 * test that is advancing its clock always gets the chance to, however busy the host is.
 */
const CHECKS = 50;
const CHECK_EVERY_MS = 1;

/** Calls `onFrozen` if `clock` stands still for about 50 ms. Returns a function to stop watching. */
export function whenFrozen(clock: Clock, onFrozen: () => void): () => void {
  let lastMs = clock.now();
  let checksLeft = CHECKS;
  let timer = realSetTimeout(check, CHECK_EVERY_MS);

  function check(): void {
    const nowMs = clock.now();
    checksLeft = nowMs === lastMs ? checksLeft - 1 : CHECKS;
    lastMs = nowMs;
    if (checksLeft === 0) onFrozen();
    else timer = realSetTimeout(check, CHECK_EVERY_MS);
  }

  return () => realClearTimeout(timer);
}
