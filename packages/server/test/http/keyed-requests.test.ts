// An idempotency key belongs to one HTTP request, and Quorate's own refusals don't use it up.

import { locks } from "@quorate/locks";
import { defineState, rejection, table } from "@quorate/state";
import { encodeCall } from "@quorate/state/protocol";
import type { Context } from "hono";
import { describe, expect, test } from "vitest";
import { callBatch, callersOf, Hono, readJson } from "../../src/http/index.ts";
import { callCommand } from "../../src/http/state.ts";
import { FakeService, replyOf } from "../support/fake-service.ts";

const shop = defineState({
  tables: { sold: table<number>("sold"), files: table<string>("files") },
  commands: {
    sell: ({ sold }, item: string) => sold.set(item, (sold.get(item) ?? 0) + 1),
    store: ({ files }, { id, size }: { id: string; size: number }) =>
      files.set(id, "x".repeat(size)),
    remove: ({ files }, id: string) => files.delete(id),
    rejectUntilSold: ({ sold }, code: string) => (sold.has("tea") ? "ok" : rejection(code)),
  },
  queries: { sold: ({ sold }) => Object.fromEntries(sold.entries()) },
});
const state = { shop, locks: locks.state };
const { call } = callersOf(state);
const stateLimits = { maxStateBytes: 500_000, maxEffectBytes: 400_000 };
const reused = { status: 422, json: { code: "QUORATE_KEY_REUSED", outcome: "none" } };

type Sent = RequestInit & { readonly path?: string };

/** `send` runs `handler` with the same key every time. */
function setUp(handler: (c: Context) => Promise<unknown>) {
  const routes = new Hono().on(["POST", "PUT"], "/orders/*", async (c) =>
    c.json({ result: await handler(c) }),
  );
  const service = new FakeService({ stateLimits }, { state, routes });
  const send = async ({ path = "/orders/1", ...init }: Sent = {}) => {
    const request = new Request(`http://node.test${path}`, { method: "POST", ...init });
    request.headers.set("idempotency-key", "k");
    return replyOf(await service.handle(request));
  };
  const run = (path: string, input: unknown) =>
    service.request("POST", `/v1/call/${path}`, { body: JSON.stringify(input) });
  return { service, send, run, sold: () => service.machine.query({ path: "shop.sold" }) };
}

function json(value: unknown): Sent {
  return { body: JSON.stringify(value), headers: { "content-type": "application/json" } };
}

function form(...fields: [string, string | File][]): Sent {
  const body = new FormData();
  for (const [name, value] of fields) body.append(name, value);
  return { body };
}

describe("a different request with the same key", () => {
  test.each([
    ["extend", ["tea", "cake", "milk"]],
    ["are a prefix of", ["tea"]],
  ])("is refused if its calls %s the first one's", async (_name, items) => {
    const { send, sold } = setUp(async (c) => {
      for (const item of await c.req.json<string[]>()) await call.shop.sell(item, c);
    });
    await send(json(["tea", "cake"]));

    expect(await send(json(items))).toMatchObject(reused);
    expect(sold()).toEqual({ tea: 1, cake: 1 });
  });

  test.each<[string, Sent]>([
    ["method", { method: "PUT" }],
    ["path", { path: "/orders/2" }],
    ["query", { path: "/orders/1?gift=true" }],
    ["body", { body: "gift" }],
  ])("is refused if only its %s differs", async (_name, other) => {
    const { send } = setUp((c) => call.shop.sell("tea", c));
    await send();

    expect(await send(other)).toMatchObject(reused);
  });

  test("changes nothing if its handler carries on", async () => {
    const { send, sold } = setUp((c) =>
      Promise.allSettled(c.req.queries("item")?.map((item) => call.shop.sell(item, c)) ?? []),
    );
    await send({ path: "/orders/1?item=tea" });
    await send({ path: "/orders/1?item=tea&item=tea&item=cake" });

    expect(sold()).toEqual({ tea: 1 });
  });
});

test.each<[string, (c: Context) => Promise<unknown>]>([
  ["with `c.req.json`", (c) => c.req.json()],
  ["with `c.req.arrayBuffer`", (c) => c.req.arrayBuffer()],
  ["with `readJson`", (c) => readJson(c)],
  ["not at all", async () => {}],
])("JSON is compared by value if the handler reads it %s", async (_name, read) => {
  const { send, sold } = setUp((c) => read(c).then(() => call.shop.sell("tea", c)));
  await send(json({ a: 1, b: [{ c: 2, d: 3 }] }));

  const retry = await send(json({ b: [{ d: 3, c: 2 }], a: 1 }));

  expect(retry.headers.get("idempotency-replayed")).toBe("true");
  expect(await send(json({ a: 2, b: [{ c: 2, d: 3 }] }))).toMatchObject(reused);
  expect(sold()).toEqual({ tea: 1 });
});

test("a handler that consumes `c.req.raw` is still replayed, and its path is compared", async () => {
  const { send, sold } = setUp((c) => c.req.raw.json().then(() => call.shop.sell("tea", c)));
  await send(json({}));

  expect(await send(json({}))).toMatchObject({ status: 200 });
  expect(await send({ ...json({}), path: "/orders/2" })).toMatchObject(reused);
  expect(sold()).toEqual({ tea: 1 });
});

test("a form is compared by its fields, whatever its boundary is", async () => {
  const { send } = setUp((c) => c.req.parseBody().then(() => call.shop.sell("tea", c)));
  const file = (text: string) => new File([text], "note.txt");
  await send(form(["a", "1"], ["b", file("hello")]));

  expect(await send(form(["b", file("hello")], ["a", "1"]))).toMatchObject({ status: 200 });
  expect(await send(form(["a", "1"], ["b", file("bye")]))).toMatchObject(reused);
});

test("a retry may reorder its query and change its read options", async () => {
  const { send } = setUp((c) => call.shop.sell("tea", c));
  await send({ path: "/orders/1?a=1&b=2" });

  const retry = await send({ path: "/orders/1?b=2&a=1&max_wait_ms=100" });

  expect(retry.headers.get("idempotency-replayed")).toBe("true");
});

test.each([10, 3_000_000])("a handler can read a body of %i bytes after a call", async (size) => {
  const { send } = setUp(async (c) => {
    await call.shop.sell("tea", c);
    return (await c.req.raw.text()).length;
  });

  expect(await send({ body: "x".repeat(size) })).toMatchObject({ json: { result: size } });
});

describe("a refusal", () => {
  const file = { id: "new", size: 200_000 };
  const storing = { path: "shop.store", input: file };
  const filler = { id: "old", size: 350_000 };

  test.each<[string, (c: Context) => Promise<unknown>]>([
    ["a command", (c) => call.shop.store(file, c)],
    ["an atomic batch", (c) => callBatch(c, [storing], { atomic: true })],
    ["a batch", (c) => callBatch(c, [storing])],
  ])("of %s holds up the later calls until a retry succeeds", async (_name, store) => {
    const { send, run, sold } = setUp((c) =>
      Promise.all([call.shop.sell("tea", c), store(c), call.shop.sell("cake", c)]),
    );
    await run("shop/store", filler);
    expect(await send()).toMatchObject({ json: { code: "QUORATE_STATE_FULL" } });
    await run("shop/remove", filler.id);
    expect(sold()).toEqual({ tea: 1 });

    const retry = await send();

    expect(retry.status).toBe(200);
    expect(retry.text).not.toContain("rejected");
    expect(sold()).toEqual({ tea: 1, cake: 1 });
  });

  test("of part of a batch is replayed, so that the rest doesn't run twice", async () => {
    const selling = { path: "shop.sell", input: "tea" };
    const { send, run, sold } = setUp((c) => callBatch(c, [storing, selling]));
    await run("shop/store", filler);
    const first = await send();
    await run("shop/remove", filler.id);

    expect((await send()).text).toBe(first.text);
    expect(sold()).toEqual({ tea: 1 });
  });

  test("of a write that's too large lets the handler make a smaller one", async () => {
    const { send, sold } = setUp((c) =>
      call.shop
        .store({ id: "a", size: 450_000 }, c)
        .catch((error) =>
          error.code === "QUORATE_TOO_LARGE" ? call.shop.sell("tea", c) : Promise.reject(error),
        ),
    );

    expect([(await send()).status, (await send()).status]).toEqual([200, 200]);
    expect(sold()).toEqual({ tea: 1 });
  });

  test("by a lock's full queue doesn't stick", async () => {
    const claim = (id: string) => ({
      path: "locks.acquire",
      input: { name: "l", id, owner: id, ttlMs: 60_000, waits: true },
    });
    const { service, send, run } = setUp((c) => callCommand(c, claim("mine")));
    const calls = Array.from({ length: 256 }, (_, n) => claim(`c${n}`));
    await service.state.runRequest(encodeCall({ calls, isAtomic: false }));
    expect(await send()).toMatchObject({ json: { code: "QUORATE_BUSY" } });
    await run("locks/release", { name: "l", id: "c0" });

    expect(await send()).toMatchObject({ status: 200 });
  });

  test.each(["SOLD_OUT", "QUORATE_BUSY"])("by the application is replayed: %s", async (code) => {
    const { send, run } = setUp((c) => call.shop.rejectUntilSold(code, c));
    await send();
    await run("shop/sell", "tea");

    expect(await send()).toMatchObject({ json: { code } });
  });
});
