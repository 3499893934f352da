// An application's Hono app and middleware inside the service: their order, roles and errors.

import { once } from "node:events";
import { contentType, encodeRequest, encodeStreamRequest } from "@quorate/client/protocol";
import { QuorateError } from "@quorate/contracts";
import { encodeCall } from "@quorate/state/protocol";
import { Hono, type MiddlewareHandler } from "hono";
import { setCookie } from "hono/cookie";
import { cors } from "hono/cors";
import { etag } from "hono/etag";
import { HonoBase } from "hono/hono-base";
import { HTTPException } from "hono/http-exception";
import { Hono as QuickHono } from "hono/quick";
import { requestId } from "hono/request-id";
import { basePath } from "hono/route";
import { TrieRouter } from "hono/router/trie-router";
import { secureHeaders } from "hono/secure-headers";
import { Hono as TinyHono } from "hono/tiny";
import type { BlankEnv } from "hono/types";
import * as v from "valibot";
import { describe, expect, onTestFinished, test, vi } from "vitest";
import {
  respond,
  decimal,
  nameParam,
  operation,
  publicRoute,
  requestError,
  requireRole,
  type ServiceEnv,
  validateJson,
  validateQuery,
} from "../../src/http/index.ts";
import { type AuditRecord, hashToken, serve, type ServeOptions } from "../../src/index.ts";
import { call } from "../support/callers.ts";
import { hit } from "../support/cluster.ts";
import { singleMember } from "../support/single-member.ts";

/** The query string makes Node.js load a second copy of the module. */
const { HonoBase: OtherHono } = await import(`${import.meta.resolve("hono/hono-base")}?copy`);

/** A subclass whose constructor does not take the options of Hono. */
class Shop extends HonoBase<BlankEnv> {
  constructor(product: string) {
    super({ router: new TrieRouter() });
    this.get(`/${product.toLowerCase()}`, (c) => c.text(product));
  }
}

/** Each role has a token of the same name. */
const tokens = (["read", "write", "admin"] as const).map((role) => ({
  name: role,
  role,
  hash: hashToken(role),
}));

type Init = Pick<RequestInit, "body" | "signal"> & { readonly headers?: object };

async function start(options: ServeOptions) {
  const service = await serve(await singleMember(), { http: 0, access: { tokens }, ...options });
  onTestFinished(() => service.close());
  return (token: string, line: string, init: Init = {}) => {
    const [method = "", path = ""] = line.split(" ");
    const headers = { authorization: `Bearer ${token}`, ...init.headers };
    return fetch(`${service.url}${path}`, { ...init, method, headers });
  };
}

function withHitRoute(app: Hono): Hono {
  return app.post("/hit", async (c) => respond(c, { hits: await call.counters.add(hit, c) }));
}

test.each([
  ["write", "POST /hit", ["before: nobody", "after: write", "after: 200", "before: 200"]],
  ["write", "GET /v1/status", ["before: nobody", "after: write", "after: 200", "before: 200"]],
  ["write", "GET /nothing", ["before: nobody", "after: write", "after: 404", "before: 404"]],
  ["read", "POST /hit", ["before: nobody", "before: 403"]],
  ["wrong", "POST /hit", ["before: nobody", "before: 401"]],
  ["wrong", "GET /livez", ["before: nobody", "before: 200"]],
])("with the token %s, %s passes the middleware as %j", async (token, line, expected) => {
  const seen: string[] = [];
  const recorder =
    (name: string): MiddlewareHandler =>
    async (c, next) => {
      seen.push(`${name}: ${c.get("caller")?.name ?? "nobody"}`);
      await next();
      seen.push(`${name}: ${c.res.status}`);
    };
  const routes = withHitRoute(new Hono().use(publicRoute(recorder("after"))));
  const ask = await start({ beforeAuthentication: [recorder("before")], routes });
  await ask(token, line);
  expect(seen).toEqual(expected);
});

test.each([
  ["write", "POST /hit", 200],
  ["write", "GET /v1/read/counters/unknown", 404],
  ["read", "GET /", 200],
  ["wrong", "POST /hit", 401],
])("with the token %s, %s has the headers of Hono's middleware", async (token, line, status) => {
  const ask = await start({
    beforeAuthentication: [requestId()],
    routes: withHitRoute(new Hono()),
  });
  const response = await ask(token, line, { headers: { "x-request-id": "r1" } });
  expect([response.status, response.headers.get("x-request-id")]).toEqual([status, "r1"]);
});

test("middleware can read and change a response", async () => {
  const cookies: MiddlewareHandler = async (c, next) => {
    setCookie(c, "a", "1");
    setCookie(c, "b", "2");
    await next();
  };
  const routes = new Hono().use(...[secureHeaders(), etag(), cookies].map(publicRoute));
  const ask = await start({ routes: withHitRoute(routes) });
  const response = await ask("read", "GET /v1/read/counters/all");
  expect(response.headers.get("x-frame-options")).toBe("SAMEORIGIN");
  expect(response.headers.get("etag")).toMatch(/^"\w+"$/);
  expect(response.headers.getSetCookie()).toEqual(["a=1; Path=/", "b=2; Path=/"]);
  expect(await response.json()).toMatchObject({ result: {} });
});

test("cors before authentication responds to a preflight without a token", async () => {
  const origin = "https://shop.example";
  const ask = await start({ beforeAuthentication: [cors({ origin })] });
  const { status, headers } = await ask("", "OPTIONS /v1/status", { headers: { origin } });
  expect([status, headers.get("access-control-allow-origin")]).toEqual([204, origin]);
});

test.each([
  ["read", "POST /search", 200],
  ["read", "POST /any", 403],
  ["read", "POST /mounted/x", 403],
  ["write", "POST /mounted/x", 200],
  ["write", "GET /admin/users", 403],
  ["admin", "GET /admin/users", 200],
  // These routes hide built-in routes that need only the role read.
  ["read", "POST /v1/client", 403],
  ["read", "POST /v1/read/own/route", 403],
])("with the role %s, %s is %i", async (role, line, status) => {
  const routes = new Hono()
    .use("/admin/*", requireRole("admin"))
    .get("/admin/users", (c) => c.text("users"))
    .post("/search", requireRole("read"), (c) => c.text("found"))
    .all("/any", (c) => c.text("any"))
    .use("/mounted/*", async (c, _next) => c.text("mounted"))
    .post("/v1/client", (c) => c.text("own"))
    .all("/v1/read/own/route", (c) => c.text("own"));
  const ask = await start({ routes });
  expect((await ask(role, line)).status).toBe(status);
});

test("a route that requires the role admin twice has one audit record", async () => {
  const records: AuditRecord[] = [];
  const routes = new Hono<ServiceEnv>()
    .use(requireRole("admin"))
    .post("/reset", requireRole("admin"), async (c) => c.text(await c.req.text()));
  const ask = await start({ routes, onAudit: (record) => records.push(record) });
  await ask("admin", "POST /reset", { body: "all" });
  expect(records).toMatchObject([{ action: "POST /reset", input: "", result: "ok" }]);
});

test("the audit omits the query and body of an application's route", async () => {
  const records: AuditRecord[] = [];
  const routes = new Hono<ServiceEnv>().post("/password", requireRole("admin"), async (c) =>
    c.text(await c.req.text()),
  );
  const ask = await start({ routes, onAudit: (record) => records.push(record) });
  await ask("admin", "POST /password?old=hunter2", { body: "hunter3" });
  await ask("read", "POST /password?old=hunter2", { body: "hunter3" });
  expect(records).toMatchObject([
    { action: "POST /password", input: "", result: "ok" },
    { action: "POST /password", input: "", result: "QUORATE_FORBIDDEN" },
  ]);
});

const padding = " ".repeat(5000);

test.each([
  ["spaces in a string", `{"to":"${padding}a"}`, `{"to":"${padding}a"}`],
  ["spaces in JSON", `${padding}{"to":"a"}`, '{"to":"a"}'],
  ["a repeated member", `{"to":"${padding}","to":"a"}`, '{"to":"a"}'],
  ["spaces in text", `${padding}all`, `${padding}all`],
])("the audit shows what a built-in request with %s asks for", async (_kind, body, input) => {
  const records: AuditRecord[] = [];
  // The application's middleware starts the record before the built-in route is reached.
  const routes = new Hono<ServiceEnv>().use(requireRole("admin"));
  const ask = await start({ routes, onAudit: (record) => records.push(record) });
  const action = "POST /v1/cluster/leader-transfer";
  await ask("admin", action, { body, headers: { "content-type": "application/json" } });
  expect(records).toMatchObject([{ action, input }]);
});

const longAction = `POST /reset/${"x".repeat(2000)}`;

test.each(["QUORATE_FORBIDDEN", "QUORATE_REQUEST_INVALID", "QUORATE_NO_LEADER"] as const)(
  "a route that writes and then throws %s has a whole audit record",
  async (code) => {
    const records: AuditRecord[] = [];
    const routes = new Hono<ServiceEnv>().post("/reset/:id", requireRole("admin"), async (c) => {
      await call.counters.add(hit, c);
      throw requestError(code, "Too late.");
    });
    const ask = await start({ routes, onAudit: (record) => records.push(record) });
    await ask("admin", longAction);
    expect(records).toMatchObject([{ action: longAction, result: code }]);
  },
);

test.each([
  ["its route forbids is audited whole", true, longAction],
  ["authorize forbids is cut in the audit", false, `${longAction.slice(0, 1024)}…`],
])("a request that %s", async (_title, isAllowed, action) => {
  const records: AuditRecord[] = [];
  const routes = new Hono().post("/reset/:id", requireRole("admin"), () => {
    throw requestError("QUORATE_FORBIDDEN", "Not your cart.");
  });
  const authorize = { identify: () => ({ id: "ann" }), allow: () => isAllowed };
  const ask = await start({ routes, authorize, onAudit: (record) => records.push(record) });
  await ask("admin", longAction);
  expect(records).toMatchObject([{ action, result: "QUORATE_FORBIDDEN" }]);
});

test.each([
  ["a coded error", requestError("QUORATE_NOT_FOUND", "No such cart."), 404, 0],
  ["an HTTPException", new HTTPException(418), 418, 0],
  ["another error", new Error("broken"), 500, 1],
  ["a string", "broken", 500, 1],
])("a route that throws %s has the right status", async (_kind, thrown, status, defectCount) => {
  const defects: unknown[] = [];
  const routes = new Hono().get("/fail", () => Promise.reject(thrown));
  const ask = await start({ routes, onDefect: (error) => defects.push(error) });
  expect((await ask("read", "GET /fail")).status).toBe(status);
  expect(defects).toHaveLength(defectCount);
});

describe.each<[string, () => Hono]>([
  ["hono", () => new Hono()],
  ["hono/quick", () => new QuickHono()],
  ["hono/tiny", () => new TinyHono()],
  ["basePath", () => new Hono().basePath("/")],
  ["a subclass of HonoBase", () => new Shop("tea")],
])("an app from %s", (_origin, createApp) => {
  const failingApp = () =>
    createApp()
      .get("/own", () => Promise.reject(new RangeError("own")))
      .get("/cart", () => Promise.reject(requestError("QUORATE_NOT_FOUND", "No such cart.")));

  test("leaves its errors to the service if it has no onError", async () => {
    const ask = await start({ routes: failingApp() });
    expect(await (await ask("read", "GET /cart")).json()).toMatchObject({ status: 404 });
  });

  test("handles its own errors in onError, and rethrows the others as problems", async () => {
    const routes = failingApp().onError((error, c) => {
      if (error instanceof RangeError) return c.text("too far", 400);
      throw error;
    });
    const ask = await start({ routes });
    expect(await (await ask("read", "GET /own")).text()).toBe("too far");
    expect(await (await ask("read", "GET /cart")).json()).toMatchObject({ status: 404 });
  });
});

test("an app keeps its base path, and serving it adds no routes to it", async () => {
  const routes = new Hono().basePath("/shop").get("/base", (c) => c.text(basePath(c)));
  const ask = await start({ routes });
  expect(await (await ask("read", "GET /shop/base")).text()).toBe("/shop");
  expect(routes.routes).toHaveLength(1);
});

test.each([
  [{}, { title: "Quorate", version: "unknown" }],
  [
    { name: "shop", version: "1.2.3" },
    { title: "shop", version: "1.2.3" },
  ],
])("with the options %j, the OpenAPI document has the info %j", async (options, info) => {
  const ask = await start(options);
  expect(await (await ask("read", "GET /openapi.json")).json()).toMatchObject({ info });
});

test("the validators of a route check its requests and describe it in the OpenAPI document", async () => {
  const routes = new Hono().post(
    "/carts/:id{[0-9]+}",
    operation({ summary: "Fill a cart", responses: { 200: "application/json" } }),
    validateQuery({ version: decimal(1) }),
    validateJson({ item: v.string() }),
    (c) => c.json({ ...c.req.valid("query"), ...c.req.valid("json") }),
  );
  const ask = await start({ routes });
  const send = async (version: string) => {
    const headers = { "content-type": "application/json" };
    return (
      await ask("write", `POST /carts/7?version=${version}`, { headers, body: '{"item":"tea"}' })
    ).json();
  };
  expect(await send("2")).toEqual({ version: 2, item: "tea" });
  expect(await send("0")).toMatchObject({ status: 400, field: "version" });
  const described = {
    summary: "Fill a cart",
    parameters: [{ name: "id" }, { name: "version" }, { name: "Raft-Cluster-Id" }],
    requestBody: { required: true },
  };
  expect(await (await ask("read", "GET /openapi.json")).json()).toMatchObject({
    paths: { "/carts/{id}": { post: described } },
  });
});

test.each([
  ["one schema for the whole object", v.object({ item: v.string() }), "a single schema"],
  ["a field that is not a schema", { item: v.string }, "a Standard Schema"],
])("a validator rejects %s, and shows the right form", (_mistake, fields, expected) => {
  const error = {
    code: "QUORATE_ARGUMENT_INVALID",
    message: expect.stringContaining(expected),
    hint: expect.stringContaining("instead of `v.object"),
  };
  expect(() => validateJson(fields as never)).toThrow(expect.objectContaining(error));
  expect(() => validateQuery(fields as never)).toThrow(expect.objectContaining(error));
});

test("an onError changes no role", async () => {
  const nested = new Hono()
    .post("/search", requireRole("read"), (c) => c.text("found"))
    .all("/v1/read/*", (c) => c.text("own"))
    .onError((error) => {
      throw error;
    });
  const ask = await start({ routes: new Hono().route("/", nested) });
  expect((await ask("read", "POST /v1/read/own/route")).status).toBe(403);
  expect((await ask("read", "POST /search")).status).toBe(200);
});

test("an app from another copy of Hono is rejected, and the error names the import", async () => {
  await using node = await singleMember();
  await expect(
    serve(node, { routes: new OtherHono({ router: new TrieRouter() }) }),
  ).rejects.toMatchObject({
    code: "QUORATE_OPTIONS_INVALID",
    message: expect.stringContaining('import { Hono } from "@quorate/server/http"'),
  });
});

test.each([":name", "*", "a\nb", "%3Aname"])("%j is an ordinary name", async (name) => {
  let passCount = 0;
  const count: MiddlewareHandler = (_c, next) => {
    passCount += 1;
    return next();
  };
  // The overlapping routes make Hono choose its TrieRouter.
  const routes = new Hono()
    .use("/carts/*", count)
    .get("/carts/all", (c) => c.text("all"))
    .get("/carts/:name", count, (c) => c.text(nameParam(c, "name")));
  const ask = await start({ routes });
  const response = await ask("read", `GET /carts/${encodeURI(name)}`);
  expect([await response.text(), passCount]).toEqual([name, 2]);
});

test.each([
  ["a coded error", requestError("QUORATE_RATE_LIMITED", "Too many."), 429],
  ["another error", new Error("broken"), 500],
])("%s before authentication reveals nothing about the cluster", async (_kind, error, status) => {
  const beforeAuthentication = [() => Promise.reject(error)];
  const ask = await start({ beforeAuthentication, onDefect: () => {} });
  const response = await ask("wrong", "GET /v1/status");
  expect(await response.json()).toMatchObject({ status, leader: null, term: null, node: null });
  expect(response.headers.get("raft-cluster-id")).toBeNull();
});

test.each([
  ["QUORATE_NOT_FOUND", 404],
  ["QUORATE_NO_LEADER", 504],
  ["QUORATE_NOT_LEADER", 504],
])("%s after a write does not invite a retry", async (code, status) => {
  const routes = new Hono().use("/hit", async (_c, next) => {
    await next();
    throw new QuorateError<string>({ code, message: "Too late.", hint: "", retryable: true });
  });
  const ask = await start({ routes: withHitRoute(routes) });
  const problem = await (await ask("write", "POST /hit")).json();
  expect(problem).toMatchObject({ status, outcome: "unknown", retryable: false });
});

test("the problem of a client beyond its rate limit has the details of the cluster", async () => {
  const ask = await start({ access: { tokens, limits: { bytesPerSecond: 1 } } });
  await (await ask("read", "GET /v1/status")).text();
  const problem = await (await ask("read", "GET /v1/status")).json();
  expect(problem).toMatchObject({ status: 429, node: "a" });
});

describe("a stream that a middleware discards frees its place", () => {
  const watchPath = "/v1/watch/counters/all";
  const oneOfEach: ServeOptions = {
    http: { host: "127.0.0.1", port: 0, limits: { maxWatches: 1, maxSnapshots: 1 } },
    access: { tokens, limits: { maxWatches: 1 } },
  };
  const headers = { discard: "true" };
  const discard: MiddlewareHandler = publicRoute(async (c, next) => {
    await next();
    if (c.req.header("discard") !== undefined && c.res.ok) throw new HTTPException(418);
  });
  const expectPlace = (ask: Awaited<ReturnType<typeof start>>, path: string) =>
    vi.waitFor(async () => {
      const response = await ask("admin", `GET ${path}`);
      await response.body?.cancel();
      expect(response.status).toBe(200);
    });

  test.each([watchPath, "/v1/changes/counters/counters", "/v1/cluster/snapshot"])(
    "at %s",
    async (path) => {
      const ask = await start({ ...oneOfEach, routes: new Hono().use(discard) });
      expect((await ask("admin", `GET ${path}`, { headers })).status).toBe(418);
      await expectPlace(ask, path);
    },
  );

  test("if the middleware runs before authentication", async () => {
    const ask = await start({ ...oneOfEach, beforeAuthentication: [discard] });
    expect((await ask("admin", `GET ${watchPath}`, { headers })).status).toBe(418);
    await expectPlace(ask, watchPath);
  });

  test("among the 64 readers of /v1/events", async () => {
    const ask = await start({ routes: new Hono().use(discard) });
    for (let count = 0; count < 64; count += 1) await ask("admin", "GET /v1/events", { headers });
    await expectPlace(ask, "/v1/events");
  });

  test("in the protocol of @quorate/client", async () => {
    const ask = await start({ ...oneOfEach, routes: new Hono().use(discard) });
    const query = encodeCall({ path: "counters.all", input: undefined });
    const watch = encodeRequest({ type: "watch", call: query, minIndex: 0 });
    const started = [{ id: 1, digest: undefined, content: watch.content }];
    const { kind, content } = encodeStreamRequest({
      type: "open",
      streamId: "s",
      replacedId: undefined,
      ended: [],
      started,
    });
    const init = {
      headers: { ...headers, "content-type": contentType },
      body: Uint8Array.of(kind, ...content),
    };
    expect((await ask("admin", "POST /v1/client", init)).status).toBe(418);
    await expectPlace(ask, watchPath);
  });

  test("if the client has left before the stream was opened", async () => {
    const leaving = new AbortController();
    const opened = Promise.withResolvers<void>();
    const routes = new Hono<ServiceEnv>().use(discard).use(watchPath, async (c, next) => {
      if (leaving.signal.aborted || c.env.outgoing === undefined) return next();
      leaving.abort();
      await once(c.env.outgoing, "close");
      await next();
      opened.resolve();
    });
    const ask = await start({ ...oneOfEach, routes });
    await ask("admin", `GET ${watchPath}`, { headers, signal: leaving.signal }).catch(() => {});
    await opened.promise;
    await expectPlace(ask, watchPath);
  });
});

test("a failed condition keeps the headers of a middleware", async () => {
  const ask = await start({ beforeAuthentication: [cors()] });
  const init = { headers: { "if-match": '"1"' } };
  const { status, headers } = await ask("read", "GET /v1/read/counters/all", init);
  expect([status, headers.get("access-control-allow-origin")]).toEqual([412, "*"]);
  expect(headers.get("raft-index")).toBeNull();
});
