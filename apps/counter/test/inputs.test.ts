// The commands and queries check their inputs, so every entrance gives the same verdict.

import { connect } from "@quorate/client";
import { afterAll, expect, test } from "vitest";
import type { ServiceState } from "../src/index.ts";
import { MemoryCluster } from "./support/memory-cluster.ts";

// The only member keeps its leadership on a slow machine.
const cluster = await MemoryCluster.start(1, { diskStallMs: 600_000 });
await cluster.leader();
const fetch = (url: string, init: RequestInit) => cluster.fetch(url, init);
const client = connect<ServiceState>({ endpoints: ["http://n1.test"], fetch, timeoutMs: 60_000 });
const { call, read } = client;
afterAll(async () => {
  await client.close();
  await cluster[Symbol.asyncDispose]();
});

const code = "QUORATE_INPUT_INVALID";
const send = async (method: string, path: string, body: object) =>
  (await cluster.request("n1", method, path, { body })).json;
const register = { key: "k", value: 1 };

test.each([
  ...[0, -1, 1.5, "1000", null, 1e15].map((value) => ({ path: "ttlMs", value })),
  { path: "by", value: 0.5 },
  { path: "ttl", value: 1000 },
])("every entrance rejects $path = $value", async ({ path, value }) => {
  const wrong = { [path]: value };
  const issues = expect.arrayContaining([expect.objectContaining({ path })]);
  const problems = [
    await send("POST", "/v1/counters/c/increments", wrong),
    await send("PUT", "/v1/registers/k", { value: 1, ...wrong }),
    await send("POST", "/v1/registers/k/compare-and-set", { value: 1, ...wrong }),
    await send("POST", "/v1/call/registers/set", { ...register, ...wrong }),
    await send("POST", "/v1/batch", { writes: [{ type: "increment", name: "c", ...wrong }] }),
  ];
  expect(problems).toMatchObject(problems.map(() => ({ status: 400, code, issues })));
  const added = call.counters.add({ name: "c", ...wrong });
  await expect(added).rejects.toMatchObject({ code, details: { issues } });
});

const tooDeep: unknown = JSON.parse("[".repeat(101) + "]".repeat(101));
const watchPage = (input: never) => client.watch.counters.list(input).next();

test.each<[mistake: string, (input: never) => Promise<unknown>, input: unknown]>([
  ["no input", call.counters.add, undefined],
  ["an empty name", call.counters.add, { name: "" }],
  ["a name of 258 bytes", call.counters.add, { name: "ü".repeat(129) }],
  ["a name that no URL carries", call.counters.add, { name: ".." }],
  ["a condition on a counter", call.counters.delete, { name: "c", expected: 1 }],
  ["bytes as a value", call.registers.set, { key: "k", value: [new Uint8Array(1)] }],
  ["101 levels", call.registers.set, { key: "k", value: tooDeep }],
  ["an empty condition", call.registers.set, { ...register, expected: {} }],
  ["a misspelled list", call.registers.set, { ...register, expected: { noneOf: [], oneof: [1] } }],
  ["a revision as a string", call.registers.check, { key: "k", expected: { noneOf: ["1"] } }],
  ["a bigint to compare", call.registers.compareAndSet, { ...register, expected: 1n }],
  ["a field of HTTP", call.registers.delete, { key: "k", ifMatch: 1 }],
  ["a misspelled option of a lock", call.locks.revoke, { name: "l", immediate: true }],
  ["an object as a name", read.counters.get, { name: "c" }],
  ["a number as a key", read.registers.inspect, 1],
  ["a misspelled prefix", read.registers.list, { prefx: "a" }],
  ["a misspelled prefix of locks", read.locks.list, { prefx: "a" }],
  ["a misspelled prefix in a watch", watchPage, { prefx: "a" }],
])("the client gets an error for %s", async (_mistake, run, input) => {
  await expect(run(input as never)).rejects.toMatchObject({ code });
});

test("a name may have 256 bytes", async () => {
  expect(await call.counters.add({ name: "ü".repeat(128) })).toBe(1);
});

test("a body cannot replace the name in the path", async () => {
  const problem = await send("POST", "/v1/counters/c/increments", { name: "other" });
  expect(problem).toMatchObject({ status: 400, field: "name" });
});

test("a retry may have its fields in another order", async () => {
  const headers = { "idempotency-key": "order" };
  const put = (body: object) => cluster.request("n1", "PUT", "/v1/registers/r", { body, headers });
  const first = await put({ value: 1, ttlMs: 60_000 });
  expect((await put({ ttlMs: 60_000, value: 1 })).json).toEqual(first.json);
});
