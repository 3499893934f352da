// The lock works on macOS, which has no /proc, and limits the path and the queue of a socket.
// On Linux, these tests imitate macOS by its name.

import { once } from "node:events";
import {
  existsSync,
  mkdirSync,
  readdirSync,
  realpathSync,
  renameSync,
  utimesSync,
  writeFileSync,
} from "node:fs";
import { createServer } from "node:net";
import { dirname, join } from "node:path";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { beforeEach, expect, onTestFinished, test, vi } from "vitest";
import { socketClaims } from "../src/disk/socket-claims.ts";
import { withSocketPath } from "../src/disk/socket-path.ts";
import { fileLogStorage, fileSnapshotStore } from "../src/index.ts";
import { codeOfRejection } from "./logs.ts";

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

// The present time is years after these times, as after a jump of the clock.
const createdAt = new Date("2020-01-06T12:00:00Z");
const before = "echo Mon Jan  6 11:59:00 2020";
const after = "echo Mon Jan  6 12:01:00 2020";

test.each([
  { creator: "is alive", pid: process.ppid, ps: before, state: "held" },
  { creator: "has ended", pid: 4_194_305, ps: "exit 1", state: "dead" },
  { creator: "has left its id to another process", pid: process.ppid, ps: after, state: "dead" },
  { creator: "cannot be examined", pid: process.ppid, ps: "exit 2", state: "held" },
])("a socket that rejects connections is $state if its creator $creator", async (each) => {
  const directory = temporaryDirectory();
  writeFileSync(join(directory, "ps"), `#!/bin/sh\n${each.ps}\n`, { mode: 0o700 });
  vi.stubEnv("PATH", directory);
  onTestFinished(() => void vi.unstubAllEnvs());
  const path = join(directory, `lock-${each.pid}-0123456789ab.sock`);
  await withSocketPath(join(directory, "new"), async (socketPath) => {
    await using server = createServer().listen(socketPath);
    await once(server, "listening");
    renameSync(socketPath, path);
  });
  utimesSync(path, createdAt, createdAt);

  expect(await socketClaims.probe(path, each.pid)).toBe(each.state);
});
