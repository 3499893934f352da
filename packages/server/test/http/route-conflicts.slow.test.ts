// `serve` refuses an app whose middleware would block a route's callers, and the fix that it shows
// works. No handler runs on behalf of a route that comes after it.

import type { MiddlewareHandler } from "hono";
import { except } from "hono/combine";
import { cors } from "hono/cors";
import { mount } from "hono/mount";
import { describe, expect, test, vi } from "vitest";
import { decimal, Hono, publicRoute, requireRole, validateQuery } from "../../src/http/index.ts";
import { hashToken, serve, type ServeOptions } from "../../src/index.ts";
import { accessFor, ann, as, authorize, serveRoutes } from "../support/own-routes.ts";
import { singleMember } from "../support/single-member.ts";

const pass: MiddlewareHandler = (_c, next) => next();
const ok = () => new Response("ok");
const page = publicRoute(ok);
const prefixed = {
  access: { tokens: [{ name: "team", role: "write", prefixes: ["a/"], hash: hashToken("team") }] },
  prefixRule: { routes: ["GET /carts"], namesOf: () => [] },
} as const;

type Case = {
  readonly add?: (routes: Hono) => unknown;
  readonly options: ServeOptions;
  readonly request: readonly [line: string, headers?: object];
};

describe.each<[string, Case]>([
  [
    "a public route",
    { add: (app) => app.post("/login", page), options: { authorize }, request: ["POST /login"] },
  ],
  [
    "a public route with parameters",
    { add: (app) => app.get("/:a/:b?", page), options: { authorize }, request: ["GET /shop"] },
  ],
  [
    "a public fallback",
    { add: (app) => app.get("*", page), options: { authorize }, request: ["GET /shop/tea"] },
  ],
  [
    "public files",
    {
      add: (app) => app.use("/assets/*", publicRoute(mount(ok))),
      options: { authorize },
      request: ["GET /assets/a.css"],
    },
  ],
  [
    "the application's health check",
    { add: (app) => app.get("/readyz", ok), options: { authorize }, request: ["GET /readyz"] },
  ],
  [
    "a lowered route",
    {
      add: (app) => app.get("/health", requireRole("monitor"), ok),
      options: { access: accessFor("monitor") },
      request: ["GET /health", as("monitor")],
    },
  ],
  [
    "the metrics, with a `monitor` token",
    { options: { access: accessFor("monitor") }, request: ["GET /metrics", as("monitor")] },
  ],
  [
    "the status, with a token but without a user",
    {
      options: { access: accessFor("admin"), authorize },
      request: ["GET /v1/status", as("admin")],
    },
  ],
  [
    "a query, with a `read` token",
    { options: { access: accessFor("read") }, request: ["POST /v1/read/counters/all", as("read")] },
  ],
  [
    "a route for a token with prefixes",
    { add: (app) => app.get("/carts", ok), options: prefixed, request: ["GET /carts", as("team")] },
  ],
])("middleware in front of %s", (_name, { add, options, request }) => {
  const appWith = (middleware: MiddlewareHandler) => {
    const routes = new Hono().use(middleware);
    add?.(routes);
    return routes;
  };

  test("is refused", async () => {
    await expect(serveRoutes({ ...options, routes: appWith(pass) })).rejects.toMatchObject({
      code: "QUORATE_OPTIONS_INVALID",
      message: expect.stringContaining('the middleware "pass" for "/*" isn\'t public'),
      hint: expect.stringContaining('`routes.use("/*", publicRoute(middleware))`'),
    });
  });

  test("works once it's public", async () => {
    const { send } = await serveRoutes({ ...options, routes: appWith(publicRoute(pass)) });
    expect(await send(...request)).toMatchObject({ status: 200 });
  });
});

test.each<[string, Hono, ServeOptions]>([
  ["there are no restrictions", new Hono().use(pass).post("/login", page), {}],
  ["every token has the default roles", new Hono().use(pass), { access: accessFor("write") }],
  ["every route needs a user", new Hono().use(pass).get("/a", ok), { authorize }],
  ["it comes after the public route", new Hono().post("/login", page).use(pass), { authorize }],
  ["it's for another path", new Hono().use("/a/:id/*", pass).get("/b/:id", page), { authorize }],
  ["it's for another method", new Hono().get("/a", pass).post("/a", page), { authorize }],
  ["it's part of the public route", new Hono().post("/login", pass, page), { authorize }],
  [
    "it's part of the lowered route",
    new Hono().post("/search", pass, requireRole("read"), ok),
    { access: accessFor("read") },
  ],
  [
    "it leaves the built-in routes alone",
    new Hono().use("/shop/*", pass),
    { access: accessFor("monitor", "read") },
  ],
  [
    "a role already keeps those clients out",
    new Hono().use(requireRole("write"), pass),
    { access: accessFor("monitor", "read") },
  ],
])("private middleware is accepted if %s", async (_name, routes, options) => {
  const { send } = await serveRoutes({ ...options, routes });
  expect(await send("GET /livez")).toMatchObject({ status: 200 });
});

test.each<[string, Hono, ServeOptions]>([
  [
    "wrapped, before a public pattern",
    new Hono().all("/old/*", except("/old/assets/*", mount(ok))).post("/:shop/:form", page),
    { authorize },
  ],
  [
    "with the same wildcard as a public route",
    new Hono().get("/old/*", mount(ok)).get("/old/*", page),
    { authorize },
  ],
  ["at the root", new Hono().all("/*", mount(ok)), { access: accessFor("read") }],
])("a mounted app that's %s isn't let in for another route", async (_name, routes, options) => {
  await expect(serveRoutes({ ...options, routes })).rejects.toMatchObject({
    hint: expect.stringContaining("keep it private"),
  });
});

test("a client that would be blocked can't be added later, and the old rules stay", async () => {
  const routes = new Hono().use(pass);
  const { send, service } = await serveRoutes({ routes, access: accessFor("write") });

  expect(() => service.setAccess(accessFor("monitor"))).toThrow('stop client "monitor"');
  expect(await send("GET /metrics", as("write"))).toMatchObject({ status: 200 });
});

test("a monitor gets the dashboard and the health checks without running middleware", async () => {
  const handler = vi.fn<typeof ok>(ok);
  const routes = new Hono().use("/", mount(handler)).use("/readyz", mount(handler));
  const { send } = await serveRoutes({ routes, access: accessFor("monitor") });

  expect((await send("GET /", as("monitor"))).body).toContain("<html");
  expect(await send("GET /readyz", as("monitor"))).toMatchObject({ status: 200 });
  expect(handler).not.toHaveBeenCalled();
});

test.each([
  ["a public fallback", new Hono().get("*", page)],
  ["a private pattern", new Hono().get("/:slug", ok)],
  ["middleware for GET", new Hono().get("*", mount(ok))],
])("%s doesn't take over the health checks from visitors", async (_name, routes) => {
  const { send } = await serveRoutes({ routes, authorize });
  expect(await send("GET /readyz")).toEqual({ status: 200, body: "" });
});

test("the node can still be served after its routes were refused", async () => {
  await using node = await singleMember();
  const access = accessFor("read");
  await expect(serve(node, { access, routes: new Hono().use(pass) })).rejects.toThrow("public");

  await using service = await serve(node, { http: 0, access });
  const response = await fetch(`${service.url}/v1/status`, { headers: as("read") });
  expect(response.status).toBe(200);
});

test("a public validator still describes its route", async () => {
  const routes = new Hono().get("/find", publicRoute(validateQuery({ page: decimal(1) })), page);
  const { send } = await serveRoutes({ routes, authorize });
  const { paths } = JSON.parse((await send("GET /openapi.json", ann)).body);
  expect(paths["/find"].get.parameters).toContainEqual(expect.objectContaining({ name: "page" }));
});

describe("a role for a path", () => {
  const access = accessFor("read", "write", "admin");
  const admin = requireRole("admin");

  test("protects a mounted app that was registered before it", async () => {
    const routes = new Hono().all("/admin/*", mount(ok)).use("/admin/drafts", admin);
    const { send } = await serveRoutes({ routes, access });
    expect(await send("GET /admin/drafts", as("read"))).toMatchObject({ status: 403 });
    expect(await send("GET /admin/drafts", as("admin"))).toEqual({ status: 200, body: "ok" });
  });

  test.each<[string, Hono, ServeOptions]>([
    ["a route", new Hono().get("/admin/drafts", ok), { access }],
    ["a nested route", new Hono().route("/admin", new Hono().get("/:id", ok)), { access }],
    ["a public route", new Hono().post("/admin/login", page), { authorize }],
    ["a lowered route", new Hono().post("/admin/find", requireRole("read"), ok), { access }],
  ])("is refused if it comes after %s that it covers", async (_name, routes, options) => {
    routes.use("/admin/*", admin);
    await expect(serveRoutes({ ...options, routes })).rejects.toThrow("is registered after");
  });

  test("may come after other routes, or ones that have it themselves", async () => {
    const routes = new Hono().get("/shop", ok).get("/admin/a", admin, ok).use("/admin/*", admin);
    const { send } = await serveRoutes({ routes, access });
    expect(await send("GET /shop", as("read"))).toMatchObject({ status: 200 });
  });

  test("may be for one method if its route has the only handler that could respond", async () => {
    const routes = new Hono().get("/admin/*", admin, mount(ok)).post("/admin/feedback", ok);
    const { send } = await serveRoutes({ routes, access });
    expect(await send("GET /admin/a.txt", as("write"))).toMatchObject({ status: 403 });
    expect(await send("POST /admin/feedback", as("write"))).toMatchObject({ status: 200 });
  });

  test.each([
    ["a mounted app", new Hono().delete("/old/*", admin).all("/old/*", mount(ok))],
    ["more middleware", new Hono().delete("/old/*", admin, pass).all("/old/*", mount(ok))],
    ["an earlier route", new Hono().delete("/old/a", ok).delete("/old/*", requireRole("write"))],
  ])("is refused if it's for one method and relies on %s", async (_name, routes) => {
    await expect(serveRoutes({ routes, access })).rejects.toMatchObject({
      message: expect.stringContaining('"DELETE /old/*" requires'),
      hint: expect.stringContaining('`routes.use("/old/*", requireRole('),
    });
  });
});

describe("CORS preflights", () => {
  const http = { host: "127.0.0.1", port: 0, hosts: ["shop.example"] };
  const preflight = { origin: "https://shop.example", "access-control-request-method": "PUT" };
  const answer = publicRoute(() => new Response(null, { status: 204 }));

  test.each<[string, Hono, ServeOptions]>([
    ["middleware, if other sites may call", new Hono().use(cors()), { http }],
    ["a private route", new Hono().options("*", ok), {}],
  ])("can't be left to %s", async (_name, routes, options) => {
    await expect(serveRoutes({ ...options, authorize, routes })).rejects.toThrow("preflights");
  });

  test.each<[string, Hono, ServeOptions]>([
    ["public middleware", new Hono().use(publicRoute(cors())), {}],
    ["a public route", new Hono().options("*", answer).use(pass), {}],
    [
      "`beforeAuthentication`",
      new Hono().use(pass),
      { beforeAuthentication: [cors({ origin: [] })] },
    ],
  ])("can be answered by %s", async (_name, routes, options) => {
    const { send } = await serveRoutes({
      ...options,
      http,
      authorize,
      routes: routes.put("/a", ok),
    });
    expect(await send("OPTIONS /a", preflight)).toMatchObject({ status: 204 });
    expect(await send("PUT /a")).toMatchObject({ status: 401 });
    expect(await send("PUT /a", ann)).toMatchObject({ status: 200 });
  });
});

test("middleware runs for a path that follows a parameter with slashes", async () => {
  const routes = new Hono().use("/files/:path{.+}/secret", async (c, _next) => c.text("no", 403));
  routes.get("/files/:path{.+}", ok);
  const { send } = await serveRoutes({ routes });
  expect(await send("GET /files/a/b")).toMatchObject({ status: 200 });
  expect(await send("GET /files/a/b/secret")).toMatchObject({ status: 403 });
});

test("a role may follow a parameter with slashes if no other route shares it", async () => {
  const routes = new Hono().get("/files/:path{.+}/secret", requireRole("admin"), ok);
  routes.put("/files/:path{.+}", ok).get("/files/*", ok);
  const { send } = await serveRoutes({ routes, access: accessFor("read", "admin") });
  expect(await send("GET /files/a/b/secret", as("read"))).toMatchObject({ status: 403 });
  expect(await send("GET /files/a/b/secret", as("admin"))).toMatchObject({ status: 200 });
});

test("a denied admin request is audited even if a validator comes first", async () => {
  const routes = new Hono().post("/reset", validateQuery({}), requireRole("admin"), ok);
  const onAudit = vi.fn<(record: object) => void>();
  const { send } = await serveRoutes({ routes, access: accessFor("read", "write"), onAudit });
  for (const client of ["read", "write"]) {
    expect((await send("POST /reset", as(client))).body).toContain('the \\"admin\\" role');
    expect(onAudit).toHaveBeenLastCalledWith(
      expect.objectContaining({ client, action: "POST /reset", result: "QUORATE_FORBIDDEN" }),
    );
  }
});
