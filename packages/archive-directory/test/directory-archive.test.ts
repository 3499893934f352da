// The archive in a directory: the conformance suite, and the behaviour of its files.

import { execFileSync } from "node:child_process";
import {
  closeSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  openSync,
  readdirSync,
  rmSync,
  statSync,
  symlinkSync,
  utimesSync,
  writeFileSync,
} from "node:fs";
import { stat } from "node:fs/promises";
import { join } from "node:path";
import { Readable } from "node:stream";
import { archiveConformance } from "@quorate/conformance";
import { temporaryFolder } from "@quorate/testkit/clean-up";
import { afterAll, describe, expect, test } from "vitest";
import { directoryArchive } from "../src/index.ts";

const folder = temporaryFolder("archive");
afterAll(() => folder[Symbol.dispose]());

const newLocation = () => mkdtempSync(join(folder.path, "archive-"));
const put = (root: string, key: string) =>
  directoryArchive(root).put(key, Readable.from([Buffer.from("x")]), { sizeBytes: 1 });
const list = (root: string) =>
  Readable.from(directoryArchive(root).list(""))
    .map(({ key }) => key)
    .toArray();
const denied = (remedy: string) => ({
  details: { reason: "denied" },
  hint: expect.stringContaining(remedy),
});

archiveConformance(
  { describe, test },
  {
    name: "directoryArchive",
    newLocation,
    open: directoryArchive,
    // A test below lists a large folder, without a sync for each file.
    manyObjects: 40,
    cannotKill: "kills.e2e.test.ts has these cases",
    openDenied: () => directoryArchive(import.meta.filename),
  },
);

describe.each<[string, (root: string) => Promise<unknown>]>([
  ["put", (root) => put(root, "a/b")],
  ["list", list],
  ["get", (root) => Readable.from(directoryArchive(root).get("a/b")).toArray()],
  ["delete", (root) => directoryArchive(root).delete("a/b")],
])("%s", (_, call) => {
  test("rejects a missing directory, and does not create it", async () => {
    const root = `${newLocation()}-missing`;
    await expect(call(root)).rejects.toMatchObject(denied("create the directory"));
    expect(existsSync(root)).toBe(false);
  });

  test("rejects a link into a share that is not mounted", async () => {
    const root = join(newLocation(), "archive");
    symlinkSync(join(newLocation(), "shop"), root);
    await expect(call(root)).rejects.toMatchObject(denied("mount"));
  });

  test("rejects a folder that is a broken link", async () => {
    const root = newLocation();
    symlinkSync("nothing", join(root, "a"));
    await expect(call(root)).rejects.toMatchObject(denied("mount"));
  });
});

test("a directory that vanishes during a listing is an error", async () => {
  const root = newLocation();
  await put(root, "a/a");
  await put(root, "b/b");
  const objects = directoryArchive(root).list("")[Symbol.asyncIterator]();
  await objects.next();
  rmSync(root, { recursive: true });
  await expect(objects.next()).rejects.toMatchObject(denied("mount"));
});

test("a directory that vanishes during a put is not created again", async () => {
  const root = newLocation();
  async function* chunks() {
    yield Buffer.from("x");
    rmSync(root, { recursive: true });
  }
  const putting = directoryArchive(root).put("a/b", chunks(), { sizeBytes: 1 });
  await expect(putting).rejects.toMatchObject(denied("mount"));
  expect(existsSync(root)).toBe(false);
});

test("the directory may be a link, but a listing rejects a linked folder inside it", async () => {
  const root = join(newLocation(), "archive");
  symlinkSync(newLocation(), root);
  await put(root, "a/b");
  expect(await list(root)).toEqual(["a/b"]);
  symlinkSync(newLocation(), join(root, "moved"));
  await expect(list(root)).rejects.toMatchObject(denied("replace the symlink"));
});

test("only the owner can read the files and folders", async () => {
  const root = newLocation();
  await put(root, "a/b/c");
  const modes = ["a", "a/b", "a/b/c"].map((path) => statSync(join(root, path)).mode & 0o777);
  expect(modes).toEqual([0o700, 0o700, 0o600]);
});

test("a put removes the files of crashed puts, but not of puts in progress", async () => {
  const root = newLocation();
  const unfinished = join(root, ".quorate-unfinished");
  mkdirSync(unfinished, { recursive: true });
  writeFileSync(join(unfinished, "crashed"), "x");
  utimesSync(join(unfinished, "crashed"), 1, 1);
  writeFileSync(join(unfinished, "in-progress"), "x");
  await put(root, "a");
  expect(readdirSync(unfinished)).toEqual(["in-progress"]);
  expect(await list(root)).toEqual(["a"]);
});

test("a put that fails leaves no file", async () => {
  const root = newLocation();
  await put(root, "a");
  await expect(put(root, "a/b")).rejects.toHaveProperty("details.reason", "denied");
  expect(readdirSync(join(root, ".quorate-unfinished"))).toEqual([]);
});

test("a listing skips foreign names", async () => {
  const root = newLocation();
  await put(root, "a");
  writeFileSync(join(root, "read me"), "x");
  expect(await list(root)).toEqual(["a"]);
});

test("a URL is not taken for a relative path", () => {
  expect(() => directoryArchive("s3://shop")).toThrow("path must be a directory path");
});

test("a large folder is listed in order", async () => {
  const root = newLocation();
  const keys = Array.from({ length: 5100 }, (_, number) => String(number));
  for (const key of keys) writeFileSync(join(root, key), "");
  expect(await list(root)).toEqual(keys.toSorted());
});

test("calls that hang, as on a lost share, leave threads for the writes of the log", async () => {
  // Opening a named pipe blocks a thread until the pipe has a writer.
  const pipe = join(folder.path, "pipe");
  execFileSync("mkfifo", [pipe]);
  const ending = new AbortController();
  const get = () => directoryArchive(folder.path).get("pipe", { signal: ending.signal });
  const calls = Array.from({ length: 8 }, () => get()[Symbol.asyncIterator]().next());

  await expect(stat(folder.path)).resolves.toBeDefined();

  ending.abort();
  await Promise.allSettled(calls.slice(1));
  const writer = openSync(pipe, "r+");
  await Promise.allSettled(calls);
  closeSync(writer);
});
