// A directory below a file system without syncs. This needs the /proc of Linux.

import { closeSync, openSync } from "node:fs";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { expect, test } from "vitest";
import { nodeFileSystem } from "../src/disk/file-system.ts";
import { codeOfRejection } from "./logs.ts";

test("the parent of a directory need not support syncs", async () => {
  const descriptor = openSync(temporaryDirectory(), "r");
  const code = await codeOfRejection(nodeFileSystem.makeDirectory(`/proc/self/fd/${descriptor}`));
  closeSync(descriptor);
  expect(code).toBeUndefined();
});
