// Tests that the stores notice when another program removes or replaces their files, and never
// mistake their own changes for a loss.

import { copyFileSync, readdirSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { temporaryFolder } from "@quorate/testkit/clean-up";
import { expect, onTestFinished, test } from "vitest";
import { createFile, type FileSystem, nodeFileSystem, readFile } from "../src/disk/file-system.ts";
import { trackingFiles } from "../src/disk/tracked-files.ts";
import { openSnapshots } from "./open.ts";
import { take } from "./snapshots.ts";

/** Creates files "a" and "b" through a tracked file system. */
async function setUp(inner: FileSystem = nodeFileSystem) {
  const folder = temporaryFolder("test");
  onTestFinished(() => folder[Symbol.dispose]());
  const tracked = trackingFiles(inner);
  const a = join(folder.path, "a");
  const b = join(folder.path, "b");
  for (const path of [a, b]) await createFile(tracked, path, []);
  return { tracked, directory: folder.path, a, b };
}

function replaceByCopy(path: string): void {
  copyFileSync(path, `${path}.copy`);
  renameSync(`${path}.copy`, path);
}

test.each([rmSync, replaceByCopy])(
  "a file that the store created is tracked (%#)",
  async (lose) => {
    const { tracked, a } = await setUp();
    expect(tracked.findLostFile()).toBeUndefined();
    lose(a);
    expect(tracked.findLostFile()).toBe(a);
  },
);

test("an existing file is tracked once the store has opened it", async () => {
  const { tracked, directory } = await setUp();
  const path = join(directory, "existing");
  writeFileSync(path, "");
  await readFile(tracked, path);
  rmSync(path);
  expect(tracked.findLostFile()).toBe(path);
});

test("the lock file is tracked", async () => {
  const { tracked, directory } = await setUp();
  const lock = await tracked.lock(directory, "lock");
  onTestFinished(() => lock.release());
  rmSync(lock.path ?? "");
  expect(tracked.findLostFile()).toBe(lock.path);
});

test("a lock without a file isn't tracked", async () => {
  const lock = { isHeld: async () => true, release: async () => {} };
  const { tracked, directory } = await setUp({ ...nodeFileSystem, lock: async () => lock });
  expect(await tracked.lock(directory, "lock")).toBe(lock);
});

test("nothing is tracked on a simulated disk", async () => {
  const { stat: _, ...simulated } = nodeFileSystem;
  const { tracked, a } = await setUp(simulated);
  rmSync(a);
  expect(tracked.findLostFile()).toBeUndefined();
});

test("a check in the middle of the store's own rename or removal finds nothing", async () => {
  const found: unknown[] = [];
  let check = (): void => {};
  const { tracked, a, b } = await setUp({
    ...nodeFileSystem,
    rename: (step) => nodeFileSystem.rename(step).then(check),
    remove: (path) => nodeFileSystem.remove(path).then(check),
  });
  check = () => void found.push(tracked.findLostFile());
  await Promise.all([createFile(tracked, a, []), tracked.remove(b)]);
  check();
  expect(found).toEqual([undefined, undefined, undefined]);
});

test("a lost file is still reported after the store has tried to remove it", async () => {
  const { tracked, a, b } = await setUp();
  rmSync(a);
  await expect(tracked.remove(a)).rejects.toMatchObject({ code: "ENOENT" });
  await tracked.remove(b);
  expect(tracked.findLostFile()).toBe(a);
});

test("a file that the store removes isn't blamed for the loss of another", async () => {
  const { tracked, a, b } = await setUp();
  rmSync(a);
  await tracked.remove(b);
  expect(tracked.findLostFile()).toBe(a);
});

test("a snapshot store that fails because its snapshot was deleted names the file", async () => {
  const { directory } = await setUp();
  const store = openSnapshots(directory);
  onTestFinished(() => store.close());
  await store.load();
  const before = readdirSync(directory);
  await take(store, { index: 1, sizeBytes: 10 });
  const name = readdirSync(directory).find((found) => !before.includes(found));
  const path = join(directory, name ?? "");
  rmSync(path);
  await expect(take(store, { index: 2, sizeBytes: 10 })).rejects.toBeInstanceOf(Error);
  expect(store.findLostFile?.()).toBe(path);
});
