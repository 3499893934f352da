// Listing and watching by prefix, and deleting counters: over HTTP, with the client, and on the
// command line.

import { connect } from "@quorate/client";
import { afterAll, expect, test } from "vitest";
import type { ServiceState } from "../src/index.ts";
import { MemoryCluster } from "./support/memory-cluster.ts";
import { run } from "./support/run.ts";

// The only member keeps its leadership on a slow machine.
const cluster = await MemoryCluster.start(1, { diskStallMs: 600_000 });
const fetch = (url: string, init: RequestInit) => cluster.fetch(url, init);
const client = connect<ServiceState>({ endpoints: ["http://n1.test"], fetch, timeoutMs: 60_000 });
const io = { fetch, env: { QUORATE_ENDPOINTS: "http://n1.test" } };
const quorate = (line: string) => run(line.split(" "), {}, io);
const add = (...names: string[]) =>
  Promise.all(names.map((name) => client.call.counters.add({ name, by: 1 })));
const get = async (path: string) => (await cluster.request("n1", "GET", path)).json;
afterAll(async () => {
  await client.close();
  await cluster[Symbol.asyncDispose]();
});

const many = Array.from({ length: 1001 }, (_, i) => `many/${i}`);
await add("a&ü/2", "a&ü/1", "a", "line\nbreak", ...many);
const { revision } = await client.call.registers.set({ key: "a", value: [1] });

test("HTTP lists the keys with a prefix page by page", async () => {
  const path = "/v1/counters?prefix=a%26%C3%BC&limit=1";
  expect(await get(path)).toMatchObject({ counters: [{ name: "a&ü/1", value: 1 }], next: "a&ü/1" });
  expect(await get(`${path}&after=a%26%C3%BC/1`)).toMatchObject({
    counters: [{ name: "a&ü/2" }],
    next: null,
  });
  expect(await get("/v1/registers?prefix=a")).toMatchObject({
    registers: [{ key: "a", value: [1], revision }],
  });
  expect((await get("/v1/counters?prefix=&after=&limit="))["counters"]).toHaveLength(100);
});

test.each(["0", "1001", "1.5", "1&limit=2"])("limit=%s is rejected", async (limit) => {
  expect(await get(`/v1/counters?limit=${limit}`)).toMatchObject({ status: 400, field: "limit" });
});

test("the client lists pages, and gets an error for a wrong limit", async () => {
  expect(await client.read.counters.list({ prefix: "a", limit: 1 })).toEqual({
    entries: [["a", 1]],
    next: "a",
  });
  await expect(client.read.counters.list({ limit: 0 })).rejects.toMatchObject({
    code: "QUORATE_INPUT_INVALID",
  });
});

test.each([
  ["counter list many/", `${many.toSorted().join("\t1\n")}\t1\n`],
  ["counter list a&ü --after a&ü/1", "a&ü/2\t1\n"],
  ["counter list --limit 1", "a\t1\n"],
  ["counter list line", '"line\\nbreak"\t1\n'],
  ["counter list none", ""],
  ["register list a -o json", `{"key":"a","value":[1],"revision":${revision}}\n`],
  ["register watch a --limit 1", "a\t[1]\n"],
])("quorate %s prints one line for each key", async (line, stdout) => {
  expect(await quorate(line)).toEqual({ exitCode: 0, stdout, stderr: "" });
});

test("a deleted counter is gone and starts again at 0; a retried deletion takes effect once", async () => {
  await add("d", "d");
  expect(await quorate("counter delete d --idempotency-key k")).toEqual({
    exitCode: 0,
    stdout: "",
    stderr: "",
  });
  expect(await cluster.request("n1", "DELETE", "/v1/counters/d")).toMatchObject({ status: 404 });
  await add("d");
  expect(await quorate("counter delete d --idempotency-key k")).toMatchObject({ exitCode: 0 });
  expect(await client.call.counters.delete({ name: "d" })).toBe(1);
});

test("a watch over HTTP sends the page of its prefix after a change", async () => {
  const { body } = await fetch("http://n1.test/v1/watch?registers=w/", {});
  const reader = body?.pipeThrough(new TextDecoderStream()).getReader();
  const next = async (): Promise<unknown> =>
    JSON.parse((await reader?.read())?.value?.split("data: ")[1] ?? "null") ?? next();
  expect(await next()).toMatchObject({ registers: [], next: null });
  await client.call.registers.set({ key: "w/1", value: 5 });
  expect(await next()).toMatchObject({ registers: [{ key: "w/1", value: 5 }] });
  await reader?.cancel();
});

test("quorate-counter counter watch prints the keys, then additions and deletions", async () => {
  await add("w/1");
  const steps: (() => Promise<unknown>)[] = [
    () => add("x", "w/2"),
    () => client.call.counters.delete({ name: "w/1" }),
  ];
  const printed: Promise<string>[] = [];
  const stdout = (line: string) =>
    void printed.push(Promise.resolve(steps.shift()?.()).then(() => line));
  await run(["counter", "watch", "w/", "--limit", "3"], {}, { ...io, stdout });
  expect(await Promise.all(printed)).toEqual(["w/1\t1\n", "w/2\t1\n", "w/1\tdeleted\n"]);
});

test("quorate-counter counter watch rejects a prefix whose changes it would miss", async () => {
  expect(await quorate("counter watch many/")).toMatchObject({
    stdout: "",
    stderr: expect.stringContaining("longer"),
  });
});
