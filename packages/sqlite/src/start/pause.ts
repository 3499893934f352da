// Sleeps using the node's clock instead of a real timer, so that simulations can control time.

import type { Clock } from "@quorate/contracts";

export function pause(clock: Clock, ms: number): Promise<void> {
  return new Promise((resolve) => void clock.schedule(clock.now() + ms, resolve));
}
