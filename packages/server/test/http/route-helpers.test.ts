// The helpers for the routes of an application: their forms, and the errors for typical mistakes.

import { defineState, table } from "@quorate/state";
import { type Context, type Handler, Hono } from "hono";
import * as v from "valibot";
import { expect, expectTypeOf, onTestFinished, test } from "vitest";
import {
  respond,
  responseSchema,
  callersOf,
  isRequestError,
  nameParam,
  readJson,
  validateJson,
} from "../../src/http/index.ts";
import { serve } from "../../src/index.ts";
import { call, read } from "../support/callers.ts";
import { hit, shop } from "../support/cluster.ts";
import { singleMember } from "../support/single-member.ts";

/** Serves the routes, and sends them one `POST /try` with a JSON body. */
async function post(routes: Hono) {
  const defects: unknown[] = [];
  const onDefect = (error: unknown) => defects.push(error);
  const service = await serve(await singleMember(), { http: 0, routes, onDefect });
  onTestFinished(() => service.close());
  const headers = { "content-type": "application/json" };
  const response = await fetch(`${service.url}/try`, { method: "POST", headers, body: '{"a":1}' });
  return { status: response.status, json: await response.json(), defects };
}

const route = (handler: Handler): Hono => new Hono().post("/try", handler);

test.each<[string, (c: Context) => Promise<object>]>([
  ["only the context", (c) => read.counters.all(c)],
  ["undefined and the context", (c) => read.counters.all(undefined, c)],
])("a query without input takes %s", async (_form, readAll) => {
  const reply = await post(route(async (c) => respond(c, { all: await readAll(c) })));
  expect(reply).toMatchObject({ status: 200, json: { all: {} } });
});

test("a command without input takes only the context", async () => {
  // The node's command `fail` throws for any input, so its error proves that the call has run.
  const tables = { counters: table<number>("counters") };
  const counters = defineState({ tables, commands: { fail: () => {} } });
  const callers = callersOf({ counters });
  const reply = await post(route((c) => callers.call.counters.fail(c).then(() => c.json({}))));
  expect(reply.json).toMatchObject({ code: "QUORATE_COMMAND_FAILED" });
});

test("a call without the context does not compile, and rejects with the remedy", async () => {
  const error = { code: "QUORATE_ARGUMENT_INVALID", hint: expect.stringContaining("last") };
  // @ts-expect-error: the context is missing
  await expect(call.counters.add(hit)).rejects.toMatchObject(error);
  // @ts-expect-error: the context is missing
  await expect(read.counters.get({ get: "hits" })).rejects.toMatchObject(error);
  // @ts-expect-error: the context is missing
  await expect(read.counters.all()).rejects.toMatchObject(error);
  expectTypeOf(call.counters.add).toEqualTypeOf<
    (input: typeof hit, c: Context) => Promise<number>
  >();
});

test("callersOf rejects one definition in place of a state", () => {
  // @ts-expect-error: a state names its definitions
  expect(() => callersOf(shop.counters)).toThrow(/`state` .*a single definition/);
});

test.each([validateJson, responseSchema])("%o rejects one schema in place of fields", (helper) => {
  expect(() => helper(v.object({}) as never)).toThrow(/`fields` .*a single schema/);
});

test.each<[string, Handler, string]>([
  ["respond without a call", (c) => respond(c, {}), "use `c.json`"],
  ["a misspelled parameter", (c) => c.text(nameParam(c, "typo")), "add `:typo`"],
  ["a second readJson", (c) => readJson(c).then(() => readJson(c)) as never, "c.req.json()"],
  ["an exception", () => Promise.reject(new Error("own")), "own"],
])("%s is reported with its remedy, and Quorate is not blamed", async (_kind, handler, logged) => {
  const { status, json, defects } = await post(route(handler));
  expect(status).toBe(500);
  expect(JSON.stringify(json)).not.toContain("bug");
  expect(defects).toMatchObject([{ message: expect.stringContaining(logged) }]);
});

test("respond rejects an array, to which it cannot add the index", async () => {
  const { json } = await post(route(async (c) => respond(c, [await read.counters.get("hits", c)])));
  expect(json).toMatchObject({ detail: "body must be an object, not an array of length 1." });
});

test("Hono can read the body after validateJson", async () => {
  const routes = new Hono().post("/try", validateJson({ a: v.number() }), async (c) => {
    const { byteLength } = await c.req.arrayBuffer();
    return c.json([await c.req.json(), await c.req.text(), byteLength]);
  });
  expect((await post(routes)).json).toEqual([{ a: 1 }, '{"a":1}', 7]);
});

test("isRequestError gives onError the code and the details of a rejection", async () => {
  const routes = route(async (c) => c.json(await call.counters.add({ ...hit, by: -1 }, c)));
  routes.onError((error, c) => c.json(isRequestError(error) && [error.code, error.details]));
  expect((await post(routes)).json).toEqual(["NEGATIVE", { name: "hits" }]);
  expect(isRequestError(Object.assign(new Error("full"), { code: "ENOSPC" }))).toBe(false);
});

test.each<[string, unknown[]]>([
  ["status", [204]],
  ["status", [1000]],
  ["headers.x-shop", [200, { "x-shop": undefined }]],
])("respond reports a wrong `%s` with problem details (%j)", async (name, rest) => {
  const reply = await post(
    route(async (c) => Reflect.apply(respond, undefined, [c, await read.counters.all(c), ...rest])),
  );
  expect(reply.json).toMatchObject({ code: "QUORATE_ARGUMENT_INVALID" });
  expect(reply.json).toHaveProperty("detail", expect.stringContaining(name));
});

test("a length that was meant for another body doesn't cut a response short", async () => {
  const reply = await post(
    route(async (c) => {
      c.header("content-length", "3");
      return respond(c, { all: await read.counters.all(c) });
    }),
  );
  expect(reply).toMatchObject({ status: 200, json: { all: {} } });
});
