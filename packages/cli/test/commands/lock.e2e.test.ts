// quorate lock and quorate locks, with a real node and real programs.

import { execFileSync } from "node:child_process";
import { existsSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { MemoryCluster } from "@quorate/server/fixtures";
import { eventually } from "@quorate/testkit/eventually";
import { afterAll, expect, test, vi } from "vitest";
import { run } from "../support/run.ts";

vi.setConfig({ testTimeout: 120_000 });
const cluster = await MemoryCluster.start(1);
const DIR = mkdtempSync(join(tmpdir(), "quorate-lock-"));
afterAll(() => cluster[Symbol.asyncDispose]().then(() => rmSync(DIR, { recursive: true })));

const { PATH, AWS_EC2_METADATA_DISABLED } = process.env;
const env = { QUORATE_ENDPOINTS: "http://n1.test", PATH, AWS_EC2_METADATA_DISABLED, DIR };
const quorate = (words: string, ...more: string[]) =>
  run([...words.split(" "), ...more], {}, { env, fetch: (url, init) => cluster.fetch(url, init) });
/** Waits until a program has written to this file, and returns the content. */
const written = (name: string) =>
  eventually(
    name,
    () =>
      (existsSync(join(DIR, name)) && readFileSync(join(DIR, name), "utf8").trim()) || undefined,
  );

test.each([
  [["true", "--help", "-o", "json"], 0],
  [["sh", "-c", "exit 42"], 42],
  [["sh", "-c", "kill -9 $$"], 137],
  [["/no/such/program"], 127],
  [[""], 127],
  [["/dev/null/program"], 126],
])(
  "the program %j gives the exit code %i, and the lock is free afterwards",
  async (argv, exitCode) => {
    expect(await quorate("lock codes --ttl-ms 60000 --", ...argv)).toMatchObject({
      exitCode,
      stdout: "",
    });
    expect((await quorate("locks show codes")).stdout).toBe("free\n");
  },
);

test.each([
  [["list"], "`quorate locks list`"],
  [["backup", "echo a | cat"], "-c 'COMMAND LINE'"],
  [["--", "echo", "no-such-program"], "lock NAME"],
])("the error for %j suggests a remedy", async (words, remedy) => {
  expect((await quorate("lock", ...words)).stderr).toContain(remedy);
});

test("a forced release stops the program and its children, and then the waiting program runs", async () => {
  const child =
    "trap 'echo yes > $DIR/stopped; exit' TERM; " +
    "echo $QUORATE_LOCK_TOKEN > $DIR/token; sleep 100 & wait";
  const holding = quorate(
    "lock x --ttl-ms 60000 --owner one -- sh -c",
    `trap wait TERM; (${child}) & wait`,
  );
  const token = await written("token");
  expect(await quorate("lock x --no-wait -- true")).toMatchObject({ exitCode: 5 });
  const waiting = quorate(
    "lock x --ttl-ms 60000 --owner two -- sh -c",
    `test -f $DIR/stopped -a $QUORATE_LOCK_TOKEN -gt ${token}`,
  );
  const shown = await eventually(
    "two waits",
    async () => /.*two\n$/s.exec((await quorate("locks show x")).stdout)?.[0],
  );
  expect(shown).toMatch(new RegExp(`^owner +one\ntoken +${token}\nremaining +\\d+ ms\n`));
  expect((await quorate("locks release x")).stdout).toBe("revoked\n");
  expect(await holding).toMatchObject({
    exitCode: 5,
    stderr: expect.stringContaining("QUORATE_LOCK_LOST"),
  });
  expect(await waiting).toMatchObject({ exitCode: 0 });
});

test("the options of flock limit the waiting, and choose the exit code", async () => {
  const holding = quorate("lock held --ttl-ms 60000 -c", "echo yes > $DIR/holds; sleep 200");
  await written("holds");
  expect(await quorate("lock -n held true")).toMatchObject({
    exitCode: 5,
    stderr: expect.stringContaining("`quorate locks show NAME`"),
  });
  expect(await quorate("lock -xnE 0 held false")).toMatchObject({ exitCode: 0, stderr: "" });
  expect(await quorate("lock --nonblock -E 9 held true")).toMatchObject({ exitCode: 9 });
  expect(await quorate("lock --timeout 0 --timeout-ms 60000 held true")).toMatchObject({
    exitCode: 5,
  });
  expect(await quorate("lock -w 0.3 --timeout-ms 60000 --ttl-ms 600000 held true")).toMatchObject({
    exitCode: 5,
    stderr: expect.stringContaining("still held after 300 ms"),
  });
  expect((await quorate("locks list he")).stdout).toMatch(/^LOCK .*\nheld +\S+ +\d+ .* 0\n$/);
  expect(JSON.parse((await quorate("locks list other -o json")).stdout).locks).toEqual([]);
  expect((await quorate("locks show held")).stdout).toMatch(/waiting +-\n$/);
  await quorate("locks release held");
  await holding;
  expect(await quorate("lock -w 0 --timeout-ms 60000 held true")).toMatchObject({ exitCode: 0 });
});

test("options end at the first word of the program", async () => {
  expect(await quorate("lock words sh -c", "exit $#", "-", "-n", "-o", "-V")).toMatchObject({
    exitCode: 3,
  });
});

test.each([
  ["lock -s x true", "--shared` option isn't supported"],
  ["lock -u x true", "--unlock` option isn't supported"],
  ["lock -F x true", "--no-fork` option isn't supported"],
  ["lock 9", "can't lock a file descriptor"],
  ["lock x -c echo word", "`-c` takes exactly one argument"],
  ["lock -w soon x true", "must be a number of seconds"],
  ["lock -E 256 x true", "an exit code from 0 to 255"],
])("quorate %s is rejected", async (line, message) => {
  const stderr = expect.stringContaining(message);
  expect(await quorate(line)).toMatchObject({ exitCode: 2, stderr });
});

test("the name of an owner cannot forge lines", async () => {
  const holding = quorate(
    "lock v --owner",
    "a\ntoken 1",
    "--",
    "sh",
    "-c",
    "echo yes > $DIR/held; sleep 200",
  );
  await written("held");
  const { stdout } = await quorate("locks show v");
  await quorate("locks release v");
  await holding;
  expect(stdout).toMatch(/^owner +"a\\ntoken 1"\n/);
});

test("a lost lock ends with 5, and does not report that the program had no effect", async () => {
  const holding = quorate("lock -o json lost -c", "echo yes > $DIR/started; sleep 200");
  await written("started");
  await quorate("locks release lost");
  const { exitCode, stdout } = await holding;
  expect(exitCode).toBe(5);
  expect(JSON.parse(stdout).error).toMatchObject({ outcome: "unknown", retryable: false });
});

test("a program that ignores SIGTERM is killed", async () => {
  const holding = quorate("lock y -- sh -c", "trap '' TERM; echo yes > $DIR/ignoring; sleep 200");
  await written("ignoring");
  await quorate("locks release y");
  expect(await holding).toMatchObject({ exitCode: 5 });
});

test("the children of a program that dies do not outlive its lock", async () => {
  // Reading the pipe finishes only when all processes that have it open have exited.
  execFileSync("mkfifo", [join(DIR, "pipe")]);
  const output = readFile(join(DIR, "pipe"), "utf8");
  const program = "exec > $DIR/pipe; (sleep 30; echo survived) & kill -9 $$";
  expect(await quorate("lock z -- sh -c", program)).toMatchObject({ exitCode: 137 });
  expect(await output).toBe("");
});

test("without a reachable node, the program does not run", async () => {
  expect(await quorate("lock x --endpoints n9.test --timeout-ms 1200 -- true")).toMatchObject({
    exitCode: 6,
  });
});

test("the command ends soon after its program, even if no node responds to the release", {
  timeout: 15_000,
}, async () => {
  const fetch = (url: string, init: RequestInit) =>
    existsSync(join(DIR, "dead"))
      ? Promise.reject(new TypeError("fetch failed"))
      : cluster.fetch(url, init);
  const argv = [..."lock w --timeout-ms 100000 -- sh -c".split(" "), "touch $DIR/dead; exit 42"];
  expect(await run(argv, {}, { env, fetch })).toMatchObject({ exitCode: 42 });
});
