// The forms of the option `archive`, its variables, and its mistakes.

import { spawnSync } from "node:child_process";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { inspect } from "node:util";
import { directoryArchive } from "@quorate/archive-directory";
import { listArchive } from "@quorate/raft";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { build } from "rolldown";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { archiveAt } from "../src/archive.ts";
import { start } from "../src/index.ts";

const state = {};
const module = import.meta.resolve("@quorate/archive-directory");

beforeEach(() => void vi.stubEnv("QUORATE_ARCHIVE_KEY", "none"));
afterEach(() => void vi.unstubAllEnvs());

test.each<[string, (path: string) => object]>([
  ["a path", (archive) => ({ archive })],
  ["a file URL", (path) => ({ archive: pathToFileURL(path).href })],
  ["an adapter", (path) => ({ archive: directoryArchive(path) })],
  [
    "a module",
    (options) => ({ archive: { module, export: "directoryArchive", options }, worker: true }),
  ],
])("a node uploads to an archive that is %s", async (_, optionsOf) => {
  const path = temporaryDirectory();
  const node = await start({ state, data: temporaryDirectory(), ...optionsOf(path) });
  await node.ready();
  await node.close();
  expect(await listArchive(directoryArchive(path))).toHaveLength(1);
});

test.each([false, true])("a new node prints its empty archive (worker: %s)", async (worker) => {
  using warn = vi.spyOn(console, "warn").mockImplementation(() => {});
  const archive = temporaryDirectory();
  await using node = await start({ state, data: temporaryDirectory(), archive, worker });
  await node.ready();
  const lines = warn.mock.calls.flat().filter((line) => String(line).includes(archive));
  expect(lines).toEqual([expect.stringContaining("if you expected existing data")]);
});

test("an empty node waits while the directory of its archive is missing", async () => {
  const archive = `${temporaryDirectory()}-missing`;
  await using node = await start({ state, data: temporaryDirectory(), archive, onEvent() {} });
  await expect.poll(() => node.raft.explain()).toContain("no such file or directory");
  expect(node.raft.currentStatus().term).toBe(0);
});

test("QUORATE_ARCHIVE is the default, except for a private node", async () => {
  const path = temporaryDirectory();
  vi.stubEnv("QUORATE_ARCHIVE", path);
  vi.stubEnv("QUORATE_ARCHIVE_RETENTION_MS", "86400000");
  await using node = await start({ state, data: temporaryDirectory() });
  await using privateNode = await start({ state, data: ":memory:" });
  expect(node.raft.currentStatus().archive?.name).toBe(path);
  expect(privateNode.raft.currentStatus().archive).toBeUndefined();
});

test.each([
  ["QUORATE_ARCHIVE", ""],
  ["QUORATE_ARCHIVE", "gs://shop"],
  ["QUORATE_ARCHIVE_INTERVAL_MS", "60"],
  ["QUORATE_ARCHIVE_RETENTION_MS", "7d"],
])("the error for %s=%s names the variable", async (variable, value) => {
  vi.stubEnv(variable, value);
  await expect(start({ state, data: temporaryDirectory() })).rejects.toMatchObject({
    details: { variable },
  });
});

test.each<unknown>([
  "s3:/shop",
  '"s3://shop"',
  "~/archive",
  "file://./archive",
  "https://key:hunter2@example.com/shop",
  "s3://key:hunter2/x@shop/production",
  "s3://shop?endpoint=https://key:hunter2@example.com",
  "s3://shop?secretAccessKey=hunter2",
  new URL("s3://key:hunter2@shop"),
  { bucket: "shop", secretAccessKey: "hunter2" },
])("the archive %j is rejected, without its secret", async (archive) => {
  const starting = start({ state, data: temporaryDirectory(), archive: archive as string });
  const error = await starting.catch((thrown: unknown) => thrown);
  expect(error).toMatchObject({ code: "QUORATE_OPTIONS_INVALID" });
  expect(inspect(error, { depth: null })).not.toContain("hunter2");
});

test("an archive must outlive the data of its node", async () => {
  const data = temporaryDirectory();
  const inside = directoryArchive(join(data, "archive"));
  await expect(start({ state, data, archive: data })).rejects.toThrow("inside the data");
  await expect(start({ state, data, archive: inside })).rejects.toThrow("inside the data");
  await expect(start({ state, data: ":memory:", archive: data })).rejects.toThrow(
    /standalone node.*`archive`/,
  );
});

test("a private node ignores QUORATE_WITNESS, and rejects the option", async () => {
  vi.stubEnv("QUORATE_WITNESS", "true");
  vi.stubEnv("QUORATE_DATA", ":memory:");
  await using byOption = await start({ state, data: ":memory:" });
  await using byVariable = await start({ state });
  expect(byOption.raft.currentStatus().witness).toBeUndefined();
  expect(byVariable.raft.currentStatus().witness).toBeUndefined();
  await expect(start({ state, witness: true })).rejects.toMatchObject({
    hint: expect.stringMatching(/remove `witness`.* QUORATE_WITNESS/),
  });
});

test("a URL of S3 loads its package", async () => {
  const archive = await archiveAt("s3://shop/production?region=eu-west-1");
  expect(archive.name).toBe("s3://shop/production");
});

test("a bundle omits the package for S3, and says how to install it", async () => {
  const dir = temporaryDirectory();
  await build({
    input: join(import.meta.dirname, "../src/archive.ts"),
    platform: "node",
    resolve: { conditionNames: ["quorate-source"] },
    output: { dir },
  });
  const program = 'import("./archive.js").then(({ archiveAt }) => archiveAt("s3://shop"))';
  const { stderr } = spawnSync(process.execPath, ["-e", program], { cwd: dir, encoding: "utf8" });
  expect(stderr).toContain("npm install @quorate/archive-s3");
});
