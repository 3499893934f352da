// Hangs in a synchronous loop on its third seed.
import { expect, test } from "vitest";
import { reportSeed, setTimeLimit } from "../../../src/time-limit/progress.ts";

test("loops", () => {
  for (const seed of [1, 2, 3]) reportSeed(seed);
  setTimeLimit(1);
  for (;;) expect(1).toBe(1);
});
