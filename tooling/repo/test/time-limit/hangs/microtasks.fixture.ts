// Hangs in an endless chain of microtasks under a virtual clock, before any test has started.
import { vi } from "vitest";
import { setTimeLimit } from "../../../src/time-limit/progress.ts";

vi.useFakeTimers();
setTimeLimit(1);
for (;;) await Promise.resolve();
