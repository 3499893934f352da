// Simulates a caller that's about to run out of stack. A real overflow would be hard to reproduce,
// because it depends on stack frame sizes.

import { vi } from "vitest";

/**
 * Runs `call` with the clock's `method` rigged to throw a stack overflow error, and ignores the
 * result.
 */
export function callWithOverflow(
  clock: Record<"defer" | "schedule", (...args: never[]) => unknown>,
  method: "defer" | "schedule",
  call: () => Promise<unknown>,
): void {
  using _ = vi.spyOn(clock, method).mockImplementation(() => {
    throw new RangeError("Maximum call stack size exceeded");
  });
  new Promise((resolve) => resolve(call())).catch(() => {});
}
