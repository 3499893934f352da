// The lock works in a directory whose path is too long for a socket, even without /proc.
// On Linux, these tests imitate macOS by its name.

import { existsSync, mkdirSync, readdirSync, realpathSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { beforeEach, expect, test } from "vitest";
import { withSocketPath } from "../src/disk/socket-path.ts";
import { fileLogStorage, fileSnapshotStore } from "../src/index.ts";
import { codeOfRejection } from "./logs.ts";
import { temporaryDirectory } from "./temporary-directory.ts";

beforeEach(() => {
  const { platform } = process;
  Object.defineProperty(process, "platform", { value: "darwin" });
  return () => Object.defineProperty(process, "platform", { value: platform });
});

/** The name has few characters, but many bytes. */
function longDirectory(): string {
  const directory = join(temporaryDirectory(), "数据".repeat(15));
  mkdirSync(directory);
  return directory;
}

test.each([
  ["log", (directory: string) => fileLogStorage({ directory, segmentBytes: 8192 })],
  ["snapshot store", (directory: string) => fileSnapshotStore({ directory })],
])("a %s in a long directory rejects a second store until it is closed", async (_, open) => {
  const directory = longDirectory();
  const first = open(directory);
  await first.load();
  expect(await codeOfRejection(open(directory).load())).toBe("QUORATE_DATA_LOCKED");
  await first.close();
  const second = open(directory);
  await second.load();
  await second.close();
});

test("the short path fits macOS, needs no /proc, and is removed without the data", async () => {
  const directory = longDirectory();
  const name = "snapshot-lock-4194304-0123456789ab.sock";
  writeFileSync(join(directory, name), "");

  const used = await withSocketPath(join(directory, name), async (path) => {
    expect(realpathSync(dirname(path))).toBe(realpathSync(directory));
    return path;
  });

  expect(Buffer.byteLength(used)).toBeLessThan(104);
  expect(used).not.toMatch(/^\/proc/);
  expect(existsSync(dirname(dirname(used)))).toBe(false);
  expect(readdirSync(directory)).toEqual([name]);
});
