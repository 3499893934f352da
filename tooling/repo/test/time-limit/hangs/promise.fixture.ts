// Hangs on a promise that never settles.
import { expect, test } from "vitest";
import { setTimeLimit } from "../../../src/time-limit/progress.ts";

test("waits (forever)", async () => {
  setTimeLimit(1);
  await expect(new Promise(() => {})).resolves.toBeUndefined();
});
