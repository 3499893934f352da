// `archive list`, `archive verify` and `restore`, on the archive of a real node.

import { mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { defineState, locks, start, table } from "quorate";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { progressPrinter } from "../../src/program/progress.ts";
import { parseTime } from "../../src/program/time.ts";
import { run } from "../support/run.ts";

const notes = defineState({
  tables: { texts: table<number>("texts") },
  commands: {
    add({ texts }, text: string, { revision }) {
      texts.set(text, revision);
      return revision;
    },
  },
  queries: { all: ({ texts }) => Array.from(texts.entries(), ([text]) => text) },
});
const state = { notes, locks: locks.state };

let root = "";
const at = (...names: string[]) => join(root, ...names);
const quorate = (...argv: string[]) => run(argv, {});
const restore = (name: string, ...flags: string[]) =>
  quorate("restore", at("archive"), "--data", at(name), ...flags);

beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), "quorate-archive-"));
  mkdirSync(at("archive"));
});
afterEach(() => {
  vi.restoreAllMocks();
  rmSync(root, { recursive: true });
});

/** Runs the node in the directory `name` for one note and one lock. */
async function write(name: string, text: string) {
  await using node = await start({
    state,
    data: at(name),
    archive: at("archive"),
    archiveKey: "none",
  });
  const revision = await node.call.notes.add(text);
  await node.call.locks.endRestoreWait();
  const { token, release } = await locks(node).acquire(text);
  await release();
  const { clusterId = "", commitIndex: index } = node.raft.currentStatus();
  const point = ["--cluster-id", clusterId, "--index", `${index}`];
  return { revision, token, clusterId, index, point, texts: await node.read.notes.all() };
}

async function listed() {
  const { stdout } = await quorate("archive", "list", at("archive"), "-o", "json");
  return JSON.parse(stdout).clusters;
}

test("a restore to a time names its point, and omits the later writes", async () => {
  await write("old", "a");
  const [{ periods }] = await listed();
  const { index, timeMs } = periods[0].to;
  const time = new Date(timeMs).toISOString();
  await write("old", "b");
  const restored = await restore("new", "--at", time);
  expect(restored.stdout).toContain(`up to index ${index} (${time})`);
  expect(await write("new", "c")).toMatchObject({ texts: ["a", "c"] });
});

test("the same command restores the latest state after each loss", async () => {
  const { clusterId } = await write("old", "a");
  await restore("new");
  await write("new", "b");
  await restore("third");
  expect(await write("third", "c")).toMatchObject({ texts: ["a", "b", "c"] });
  const { exitCode, stdout } = await quorate("archive", "verify", at("archive"));
  expect(stdout).toMatch(new RegExp(`Restored from index \\d+ of cluster ${clusterId}`));
  expect(exitCode).toBe(0);
});

test("after a parent has continued, verify fails, and a restore must choose", async () => {
  const old = await write("old", "a");
  await restore("new");
  await write("old", "x");
  const { clusterId } = await write("new", "b");
  const verified = await quorate("archive", "verify", at("archive"));
  expect(verified).toMatchObject({ exitCode: 1, stdout: expect.stringContaining("Fork: ") });
  const rejected = await restore("third");
  expect(await listed()).toMatchObject([{ clusterId: old.clusterId }, { clusterId }]);
  expect(rejected.exitCode).toBe(2);
  expect(rejected.stderr).toMatch(new RegExp(`${old.clusterId}.*${clusterId}.*--cluster-id`, "s"));
});

test("no revision and no token repeats, even if a restored cluster is restored twice", async () => {
  const first = await write("first", "a");
  const lost = await write("first", "b");
  await restore("second", ...first.point);
  await restore("twin", ...first.point);
  const second = await write("second", "b");
  const twin = await write("twin", "b");
  await restore("third", ...second.point);
  await restore("triplet", ...second.point);
  const all = [first, lost, second, twin, await write("third", "c"), await write("triplet", "c")];
  const tokens = all.map(({ token }) => token);
  expect(new Set(all.map(({ revision }) => revision)).size).toBe(all.length);
  expect([...new Set(tokens)].toSorted((one, other) => one - other)).toEqual(tokens);
});

test("verify passes an intact archive, and a corrupted object fails it and the restore", async () => {
  const { clusterId } = await write("old", "a");
  await write("old", "b");
  const intact = await quorate("archive", "verify", at("archive"));
  const [name = ""] = readdirSync(at("archive", clusterId, "log"));
  writeFileSync(at("archive", clusterId, "log", name), "rot", { flag: "r+" });
  const corrupted = await quorate("archive", "verify", at("archive"), "-o", "json");
  expect(intact).toMatchObject({
    exitCode: 0,
    stdout: expect.stringContaining("can restore up to"),
  });
  expect(corrupted).toMatchObject({ exitCode: 1, stdout: expect.stringContaining(name) });
  expect(await restore("new")).toMatchObject({
    exitCode: 1,
    stderr: expect.stringContaining(name),
  });
  expect(readdirSync(root)).toEqual(["archive", "old"]);
});

test("a restore without --id names that flag before it writes the data", async () => {
  await write("old", "a");
  expect((await restore("new")).stderr).toMatch(/--id.*Verifying the new data directory/s);
  expect((await restore("named", "--id", "n1")).stderr).not.toContain("--id");
});

test("an empty archive has an empty list, and fails the verification", async () => {
  expect(await listed()).toEqual([]);
  expect(await quorate("archive", "verify", at("archive"))).toMatchObject({ exitCode: 1 });
});

test.each([
  ["/archive --data /old", "never overwritten"],
  ["/archive --to /a.snapshot", "never overwritten"],
  ["/archive --to /new.db", "doesn't have a SQLite database"],
  ["/archive --to /new.db --data /new", "cannot be used with"],
  ["/archive --to /new.db --id n1", "cannot be used with"],
  ["/archive --data /new --index 1 --at 2027-01-15T09:41Z", "cannot be used with"],
  ["/archive --data /new --index 999", "You can restore to:.*`--at` or `--index`"],
  ["/archive --data /new --at 2001-01-15T09:41Z", "You can restore to:.*`--at` or `--index`"],
  ["/a.snapshot --data /new --index 1", "single point in time"],
  ["/old --data /new", "quorate recover --data"],
  ["/ --data /new", "directory of backup files.*a.snapshot"],
  ["gs://shop --data /new", "s3://BUCKET/PREFIX"],
])("restore %s is a mistake, and creates nothing", async (line, message) => {
  await write("old", "a");
  writeFileSync(at("a.snapshot"), "");
  const words = line.split(" ").map((word) => (word.startsWith("/") ? at(word) : word));
  const { exitCode, stderr } = await quorate("restore", ...words);
  expect(stderr).toMatch(new RegExp(message, "s"));
  expect(exitCode).toBe(2);
  expect(readdirSync(root)).toEqual(["a.snapshot", "archive", "old"]);
});

test.each(["--data", "--to"])("an interrupted restore with %s leaves no file", async (flag) => {
  await write("old", "a");
  const interrupt = new AbortController();
  const io = { catchInterrupt: () => interrupt.signal, stderr: () => interrupt.abort() };
  const { stdout } = await run(["restore", at("archive"), flag, at("new"), "-o", "json"], {}, io);
  expect(JSON.parse(stdout)).toMatchObject({ error: { code: "QUORATE_ABORTED" } });
  expect(readdirSync(root)).toEqual(["archive", "old"]);
});

test.each(["2027-01-15", "2027-01-15T09:41", "2027-02-30T09:41Z", "2027-01-15T25:00Z", "1800000"])(
  "%s is not a time",
  (text) => expect(() => parseTime(text)).toThrow("a valid date and time with a time zone"),
);

test("a time may have an offset", () => {
  expect(parseTime("2028-03-01 00:41:30+01:00").toISOString()).toBe("2028-02-29T23:41:30.000Z");
});

test("progress is a line every two seconds, and a line at the end", () => {
  const now = vi.spyOn(performance, "now").mockReturnValue(0);
  const lines: string[] = [];
  const onProgress = progressPrinter({ io: { stderr: (line) => void lines.push(line) } });
  for (let doneBytes = 0; doneBytes <= 500; doneBytes += 1) {
    now.mockReturnValue(10 * doneBytes);
    onProgress({ doneBytes, totalBytes: 500 });
  }
  expect(lines.join("").match(/\d+%/g)).toEqual(["40%", "80%", "100%"]);
});
