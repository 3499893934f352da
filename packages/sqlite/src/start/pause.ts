// Waits on the clock of the node, which a simulation replaces.

import type { Clock } from "@quorate/contracts";

export function pause(clock: Clock, ms: number): Promise<void> {
  return new Promise((resolve) => void clock.schedule(clock.now() + ms, resolve));
}
