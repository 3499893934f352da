// The log reports the free space of its disk, on which the time of the next snapshot depends.

import { tmpdir } from "node:os";
import { expect, test } from "vitest";
import { nodeFileSystem } from "../src/disk/file-system.ts";
import { openFileLogStorage } from "../src/log/file-log-storage.ts";
import { command } from "./logs.ts";
import { TestDisk } from "./test-disk.ts";

test("each segment measures the free space again, and a failure makes it unknown", async () => {
  let measure = () => Promise.resolve(5000);
  const fileSystem = { ...new TestDisk().fileSystem, freeBytes: () => measure() };
  const storage = openFileLogStorage({ directory: "/disk", segmentBytes: 64 * 1024 }, fileSystem);
  await storage.load();
  await storage.write({ entries: [command(1, 1, 40_000)] });
  expect(storage.freeBytes).toBe(5000);
  measure = () => Promise.reject(new Error("ENOSYS"));
  await storage.write({ entries: [command(2, 1, 40_000)] });
  expect(storage.freeBytes).toBeUndefined();
  await storage.close();
});

test("the file system of the machine reports its free space", async () => {
  expect(await nodeFileSystem.freeBytes?.(tmpdir())).toBeGreaterThan(0);
});
