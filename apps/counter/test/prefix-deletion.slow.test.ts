// Deleting keys by prefix over HTTP, with the client, and on the command line.

import { connect } from "@quorate/client";
import { memoryLogStorage, memoryNetwork } from "@quorate/memory";
import { hashToken, serve } from "@quorate/server";
import { replyOf } from "@quorate/server/fixtures";
import { describe, expect, onTestFinished, test } from "vitest";
import { type ServiceOptions, type ServiceState, startService } from "../src/index.ts";
import { run } from "./support/run.ts";

type Fetch = (url: string, init: RequestInit) => Promise<Response>;
type Settings = Pick<ServiceOptions, "stateLimits" | "authorize" | "access" | "client">;

/** Starts a node that has a counter and a register for each of `keys`. */
async function start(keys: readonly string[], settings: Settings = {}) {
  const service = await startService({
    access: "open",
    cluster: "test",
    id: "n1",
    members: { n1: { http: "http://n1.test" } },
    storage: memoryLogStorage(),
    transport: memoryNetwork().transport("n1"),
    // Keep the only member from stepping down on a slow host.
    raft: { diskStallMs: 600_000 },
    onEvent: () => {},
    ...settings,
  });
  onTestFinished(() => service.close());
  const { node } = service;
  await node.ready();
  const create = async (names: readonly string[]) => {
    await node.batch((call) => names.map((name) => call.counters.add({ name })));
    await node.batch((call) => names.map((key) => call.registers.set({ key, value: 1 })));
  };
  await create(keys);
  const fetch: Fetch = async (url, init) => service.handle(new Request(url, init));
  const clientOf = (token?: string, endpoint = "http://n1.test") => {
    const client = connect<ServiceState>({ endpoints: [endpoint], fetch, token });
    onTestFinished(() => client.close());
    return client;
  };
  const remove = async (path: string, headers: Record<string, string> = {}) =>
    replyOf(await fetch(`http://n1.test/v1/${path}`, { method: "DELETE", headers }));
  /** Runs the CLI. `intercept` handles each page's request, and is told which page it's for. */
  const quorate = (
    line: string,
    intercept = (_page: number, send: () => Promise<Response>) => send(),
  ) => {
    let pages = 0;
    const intercepting: Fetch = async (url, init) => {
      const body = await new Request(url, init).text();
      if (!body.includes("deletePrefix")) return fetch(url, init);
      pages += 1;
      return intercept(pages, () => fetch(url, init));
    };
    const env = { QUORATE_ENDPOINTS: "http://n1.test" };
    return run(line.split(" "), {}, { fetch: intercepting, env });
  };
  const keysOf = async (table: "counters" | "registers") => {
    const page = await node.read[table].list({ limit: 1000 });
    return page.entries.map(([key]) => key);
  };
  return { service, node, create, clientOf, remove, quorate, keysOf };
}

const matching = ["a/1", "a/2", "a/3", "a/4", "a/5"];
const others = ["a", "a0", "b/1"];
const everything = [...matching, ...others].toSorted();

describe.each([
  { table: "counters", command: "counter", otherTable: "registers" },
  { table: "registers", command: "register", otherTable: "counters" },
] as const)("$table", ({ table, command, otherTable }) => {
  test("HTTP and the client delete one page at a time, and say whether more remain", async () => {
    const { remove, clientOf, keysOf } = await start(everything);
    const { deletePrefix } = clientOf().call[table];
    const first = await remove(`${table}?prefix=a/&limit=2`);
    expect(first.json).toMatchObject({ deleted: 2, next: "a/2" });
    expect(await deletePrefix({ prefix: "a/", limit: 1 })).toEqual({ deleted: 1, next: "a/3" });
    const last = await remove(`${table}?prefix=a/&after=a/3&limit=2`);
    expect(last.json).toMatchObject({ deleted: 2, next: null });
    expect(await deletePrefix({ prefix: "a/" })).toEqual({ deleted: 0 });
    expect(await keysOf(table)).toEqual(others);
    expect(await keysOf(otherTable)).toEqual(everything);
  });

  test("every interface deletes everything only when it's explicitly asked to", async () => {
    const { remove, clientOf, quorate, keysOf } = await start(everything);
    const { deletePrefix } = clientOf().call[table];
    const queries = ["", "?prefix", "?prefix=", "?after=a", "?all", "?all=false", "?all=0"];
    for (const query of [...queries, "?prefix=&all=true", "?prefix=a&all=true"]) {
      expect((await remove(table + query)).json).toMatchObject({ status: 400, outcome: "none" });
    }
    const inputs = [undefined, "", {}, { prefix: "" }, { prefix: null }, { all: "false" }];
    for (const input of [...inputs, { prefx: "a" }, { prefix: "a", limit: 1001 }]) {
      const deletion = deletePrefix(input as never);
      await expect(deletion).rejects.toMatchObject({ code: "QUORATE_INPUT_INVALID" });
    }
    // A trailing or doubled space passes an empty argument.
    for (const rest of ["", " ", "  --all", " a --all"]) {
      expect(await quorate(`${command} delete-prefix${rest}`)).toMatchObject({ exitCode: 2 });
    }
    expect(await keysOf(table)).toEqual(everything);

    expect((await remove(`${table}?all=true&limit=1`)).json).toMatchObject({ deleted: 1 });
    expect(await deletePrefix({ all: true, limit: 1 })).toMatchObject({ deleted: 1 });
    const ended = await quorate(`${command} delete-prefix --all --page-size 4`);
    expect(ended).toEqual({ exitCode: 0, stdout: "6\n", stderr: "" });
    expect(await keysOf(table)).toEqual([]);
    expect(await keysOf(otherTable)).toEqual(everything);
  });

  test("a watch sees the deletion, and the change feed has one item for each page", async () => {
    const { clientOf, quorate } = await start(everything);
    const client = clientOf();
    const watch = client.watch[table].list({ prefix: "a/5" });
    const { counters, registers } = client.changes;
    const feed = table === "counters" ? counters.counters() : registers.registers();
    await Promise.all([watch.next(), feed.next()]);
    await quorate(`${command} delete-prefix a/ --page-size 3`);
    const deletionsOf = (keys: string[]) => keys.map((key) => ({ key, value: undefined }));
    expect((await feed.next()).value?.writes).toEqual(deletionsOf(matching.slice(0, 3)));
    expect((await feed.next()).value?.writes).toEqual(deletionsOf(matching.slice(3)));
    expect((await watch.next()).value).toEqual({ entries: [] });
  });
});

test("a full page of the longest keys fits into 300 kB of effects", async () => {
  const stateLimits = { maxEffectBytes: 300_000 };
  const keys = Array.from({ length: 1001 }, (_, i) => `${i}`.padStart(256, "k"));
  const { create, remove } = await start(keys.slice(0, 500), { stateLimits });
  await create(keys.slice(500));
  const { json } = await remove("registers?prefix=k&limit=1000");
  expect(json).toMatchObject({ deleted: 1000, next: keys.toSorted()[999] });
});

test("large registers are deleted in smaller pages, even when the state is full", async () => {
  const stateLimits = { maxStateBytes: 9_300_000 };
  const { node, remove, quorate, keysOf } = await start(others, { stateLimits });
  const set = (key: string) => node.call.registers.set({ key, value: "x".repeat(600_000) });
  for (let number = 10; number < 25; number += 1) await set(`a/${number}`);
  await expect(set("a/3")).rejects.toMatchObject({ code: "QUORATE_STATE_FULL" });
  expect((await remove("registers?prefix=a/")).json).toMatchObject({ deleted: 13, next: "a/22" });
  await set("a/3");
  expect(await quorate("register delete-prefix a/")).toMatchObject({ stdout: "3\n" });
  expect(await keysOf("registers")).toEqual(others);
});

test("a recreated register gets a new revision and doesn't inherit the old TTL", async () => {
  const { call, read } = (await start(others)).node;
  const old = await call.registers.set({ key: "r", value: 1, ttlMs: 600_000 });
  await call.registers.deletePrefix({ all: true });
  const { revision } = await call.registers.set({ key: "r", value: 1, expected: "none" });
  expect(revision).toBeGreaterThan(old.revision);
  expect(await read.registers.inspect("r")).toEqual({ value: 1, revision });
});

test("a retried request doesn't delete another page, even through the CLI", async () => {
  const { remove, quorate, keysOf } = await start(everything);
  const send = () => remove("counters?prefix=a/&limit=2", { "idempotency-key": "k" });
  const first = await send();
  expect((await send()).json).toEqual(first.json);
  expect(await keysOf("counters")).toContain("a/3");
  const ended = await quorate("counter delete-prefix a/ --page-size 2 --idempotency-key k");
  expect(ended).toMatchObject({ exitCode: 0, stdout: "5\n" });
});

test("the CLI reports its progress when it fails, and resumes with the same key", async () => {
  const { create, quorate, keysOf } = await start(everything);
  const line = "counter delete-prefix a/ --page-size 2 -o json";
  const failed = await quorate(line, async (page, send) => {
    const response = await send();
    return page === 2 ? new Response("<html>") : response;
  });
  const { error } = JSON.parse(failed.stdout);
  expect(failed.exitCode).toBe(4);
  expect(error).toMatchObject({ outcome: "unknown", details: { deleted: 2 } });

  await create(["a/1", "a/3"]);
  const retry = async () => {
    const { stdout } = await quorate(`${line} --idempotency-key ${error.details.idempotencyKey}`);
    return JSON.parse(stdout);
  };
  expect(await retry()).toMatchObject({ prefix: "a/", deleted: 5, replayed: false });
  expect(await retry()).toMatchObject({ deleted: 5, replayed: true });
  expect(await keysOf("counters")).toEqual([...others, "a/1", "a/3"].toSorted());
});

test("the CLI rejects a key that was used for another prefix", async () => {
  const { quorate, keysOf } = await start(everything);
  const flags = `--page-size 2 --idempotency-key ${"k".repeat(128)} -o json`;
  expect(await quorate(`counter delete-prefix a/ ${flags}`)).toMatchObject({ exitCode: 0 });
  const { error } = JSON.parse((await quorate(`counter delete-prefix b/ ${flags}`)).stdout);
  expect(error).toMatchObject({ code: "QUORATE_KEY_REUSED", outcome: "none" });
  expect(await keysOf("counters")).toEqual(others);
});

test("the CLI finishes even if the keys are recreated before every page", async () => {
  const { create, quorate } = await start(everything);
  const ended = await quorate("counter delete-prefix a/ --page-size 2", async (_page, send) => {
    await create(matching);
    return send();
  });
  expect(ended).toMatchObject({ exitCode: 0, stdout: "5\n" });
});

test("a read-only token can't delete keys", async () => {
  const access = { tokens: [{ name: "r", role: "read", hash: hashToken("r") }] } as const;
  const { remove } = await start(everything, { access });
  const { status } = await remove("counters?prefix=a/", { authorization: "Bearer r" });
  expect(status).toBe(403);
});

test("a user who is limited to a prefix can't delete or discover other keys", async () => {
  const authorize: Settings["authorize"] = {
    allow: ({ input }) => String(Object(input).key ?? Object(input).prefix).startsWith("a/"),
    checksPrefixes: true,
  };
  const { service, remove, clientOf, keysOf } = await start(everything, { authorize, client: 0 });
  for (const query of ["prefix=a", "prefix=b/", "prefix=absent", "all=true"]) {
    expect(await remove(`registers?${query}`)).toMatchObject({ status: 403 });
  }
  for (const client of [clientOf(), clientOf(undefined, service.clientUrl)]) {
    const attempts = await Promise.allSettled([
      client.call.registers.deletePrefix({ prefix: "b/" }),
      client.batch((call) => ["a/", "b/"].map((prefix) => call.registers.deletePrefix({ prefix }))),
      client.call.registers.deletePrefix({ prefix: "a/", all: true }),
      client.call.registers.deletePrefix({ key: "a/1", prefix: "b/" } as never),
    ]);
    const codes = ["FORBIDDEN", "FORBIDDEN", "INPUT_INVALID", "INPUT_INVALID"];
    expect(attempts).toMatchObject(codes.map((code) => ({ reason: { code: `QUORATE_${code}` } })));
  }
  expect((await remove("registers?prefix=a/&after=a0")).json).toMatchObject({ deleted: 0 });
  const { json } = await remove("registers?prefix=a/&after=0&limit=5");
  expect(json).toMatchObject({ deleted: 5, next: null });
  expect(await keysOf("registers")).toEqual(others);
});

test("a prefix deletion can't bypass a callback that only checks individual keys", async () => {
  const authorize: Settings["authorize"] = {
    allow: ({ input }) => (Object(input).key ?? Object(input).name) !== "a/1",
  };
  const { service, remove, clientOf, keysOf } = await start(everything, { authorize, client: 0 });
  for (const kind of ["counters", "registers"] as const) {
    expect(await remove(`${kind}?prefix=a/`)).toMatchObject({ status: 403 });
    for (const client of [clientOf(), clientOf(undefined, service.clientUrl)]) {
      const attempts = await Promise.allSettled([
        client.call[kind].deletePrefix({ all: true }),
        client.batch((call) => [call[kind].deletePrefix({ prefix: "a/" })]),
      ]);
      const forbidden = { reason: { code: "QUORATE_FORBIDDEN" } };
      expect(attempts).toMatchObject([forbidden, forbidden]);
    }
    expect(await keysOf(kind)).toContain("a/1");
  }
});

test("a prefix deletion can't bypass a callback that's passed directly to `serve`", async () => {
  const { node, keysOf } = await start(everything);
  const served = await serve(node, { authorize: { allow: () => true } });
  onTestFinished(() => served.stopServing());
  for (const table of ["counters", "registers"] as const) {
    const url = `http://n1.test/v1/call/${table}/deletePrefix`;
    const headers = { "content-type": "application/json" };
    const request = new Request(url, { method: "POST", headers, body: '{"all":true}' });
    expect((await served.handle(request)).status).toBe(403);
    expect(await keysOf(table)).toEqual(everything);
  }
});

test.each(["counter", "register"] as const)("a dry run prints each matching %s", async (noun) => {
  const { quorate, keysOf } = await start(everything);
  const printed = async (selection: string) =>
    (await quorate(`${noun} delete-prefix ${selection} --dry-run --page-size 2`)).stdout;
  expect(await printed("a/")).toBe(`${matching.join("\n")}\n`);
  expect(await printed("--all")).toBe(`${everything.join("\n")}\n`);
  expect(await keysOf(`${noun}s`)).toEqual(everything);
});
