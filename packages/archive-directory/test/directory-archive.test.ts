// The archive in a directory: the conformance suite, and the behaviour of its files.

import { execFileSync } from "node:child_process";
import {
  closeSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  openSync,
  readdirSync,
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

test.each<[string, (root: string) => Promise<unknown>]>([
  ["put", (root) => put(root, "a/b")],
  ["list", list],
  ["get", (root) => Readable.from(directoryArchive(root).get("a")).toArray()],
  ["delete", (root) => directoryArchive(root).delete("a")],
])("%s reports a share that is not mounted, and creates no directory", async (_, call) => {
  const root = join(newLocation(), "archives", "shop");
  const failure = { details: { reason: "denied" }, hint: expect.stringContaining("mount") };
  await expect(call(root)).rejects.toMatchObject(failure);
  expect(existsSync(root)).toBe(false);
});

test("a link into a share that is not mounted is no empty archive", async () => {
  const root = join(newLocation(), "archive");
  symlinkSync(join(newLocation(), "shop"), root);
  await expect(list(root)).rejects.toMatchObject({ hint: expect.stringContaining("mount") });
});

test("a new archive beside other files is empty, and its first upload creates it", async () => {
  const project = newLocation();
  writeFileSync(join(project, "package.json"), "");
  const root = join(project, "archives", "shop");
  expect(await list(root)).toEqual([]);
  await put(root, "a/b");
  expect(await list(root)).toEqual(["a/b"]);
});

test("only the owner can read the files and folders", async () => {
  const root = `${newLocation()}-missing`;
  await put(root, "a/b");
  const modes = ["", "a", "a/b"].map((path) => statSync(join(root, path)).mode & 0o777);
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

test("a listing skips foreign names, broken links and links to folders", async () => {
  const root = newLocation();
  await put(root, "a");
  writeFileSync(join(root, "read me"), "x");
  symlinkSync("nothing", join(root, "broken"));
  symlinkSync(".", join(root, "loop"));
  expect(await list(root)).toEqual(["a"]);
});

test("a URL is not taken for a relative path", () => {
  expect(() => directoryArchive("s3://shop")).toThrow("path must be the path of a directory");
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
