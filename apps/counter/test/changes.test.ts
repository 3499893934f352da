// The change feeds of counters and registers: over HTTP, and on the command line.

import { afterAll, expect, test } from "vitest";
import { MemoryCluster } from "./support/memory-cluster.ts";
import { run } from "./support/run.ts";

// The only member keeps its leadership on a slow machine.
const cluster = await MemoryCluster.start(1, { diskStallMs: 600_000 });
const fetch = (url: string, init: RequestInit) => cluster.fetch(url, init);
const io = { fetch, env: { QUORATE_ENDPOINTS: "http://n1.test" } };
const quorate = (line: string) => run(line.split(" "), {}, io);
afterAll(() => cluster[Symbol.asyncDispose]());

await quorate("register set http/1 1");
await quorate("register set cli/1 1");

test("HTTP sends the registers with a prefix, with their revisions", async () => {
  const { body } = await fetch("http://n1.test/v1/changes/registers?prefix=http/", {});
  let text = "";
  for await (const bytes of body ?? []) {
    text += new TextDecoder().decode(bytes);
    if (text.includes("data: ")) break;
  }
  expect(JSON.parse(text.split("data: ")[1] ?? "")).toEqual({
    beginsCopy: true,
    cursor: expect.any(String),
    writes: [{ key: "http/1", value: 1, revision: expect.any(Number) }],
  });
});

test("quorate-counter register changes prints a copy, and continues after its cursor", async () => {
  const copy = await quorate("register changes cli/ --limit 1");
  const [, cursor] = /^cli\/1\t1\ncursor (\S+)\n$/.exec(copy.stdout) ?? [];
  await quorate("register set cli/1 2");
  await quorate("register set other 2");
  await quorate("register delete cli/1");
  const { stdout } = await quorate(`register changes cli/ --limit 2 --after ${cursor}`);
  expect(stdout).toMatch(/^cli\/1\t2\ncursor \S+\ncli\/1\tdeleted\ncursor \S+\n$/);
});

test("quorate-counter counter changes prints increments and deletions", async () => {
  await quorate("counter add cli/1 5");
  const copy = JSON.parse((await quorate("counter changes cli/ --limit 1 -o json")).stdout);
  expect(copy).toEqual({ cursor: expect.any(String), writes: [{ key: "cli/1", value: 5 }] });
  await quorate("counter set cli/1 0");
  await quorate("counter add other");
  await quorate("counter delete cli/1");
  const { stdout } = await quorate(`counter changes cli/ --limit 2 --after ${copy.cursor}`);
  expect(stdout).toMatch(/^cli\/1\t0\ncursor \S+\ncli\/1\tdeleted\ncursor \S+\n$/);
});

test("a quiet prefix's newer cursors are printed, but don't count towards --limit", async () => {
  const { cursor } = JSON.parse((await quorate("counter changes quiet/ --limit 1 -o json")).stdout);
  await quorate(`register set large ${"x".repeat(600_000)}`);
  await quorate("counter add quiet/1");
  const { stdout } = await quorate(`counter changes quiet/ --limit 1 --after ${cursor}`);
  expect(stdout).toMatch(/^cursor \S+\nquiet\/1\t1\ncursor \S+\n$/);
});

test("quorate-counter register changes exits with 5 for a cursor of another cluster", async () => {
  expect(await quorate("register changes --after other.1")).toMatchObject({ exitCode: 5 });
});
