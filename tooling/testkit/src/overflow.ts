// Imitates a caller at the edge of its stack. A real overflow would depend on the size of frames.

import { vi } from "vitest";

/** Makes a call whose use of `method` overflows the stack. Its result does not matter. */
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
