// A new package survives a power failure.

import { join } from "node:path";
import { traceFlushes } from "@quorate/testkit/flushes";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { expect, test } from "vitest";

test.runIf(process.platform === "linux")("every file and directory is flushed", async () => {
  const directory = temporaryDirectory();
  const args = [join(import.meta.dirname, "../src/main.ts"), join(directory, "new/shop")];
  const { created, unflushed } = await traceFlushes(directory, args);
  expect(created).toContain(join(directory, "new/shop/package.json"));
  expect(unflushed).toEqual([]);
});
