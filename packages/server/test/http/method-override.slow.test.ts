// `methodOverride` runs the application's app directly. Only callers who could use any ordinary
// route get that far, and the overridden request keeps its caller.

import type { Context, MiddlewareHandler } from "hono";
import { every, except } from "hono/combine";
import { HTTPException } from "hono/http-exception";
import { methodOverride } from "hono/method-override";
import { Hono as TinyHono } from "hono/tiny";
import { expect, test, vi } from "vitest";
import {
  Hono,
  publicRoute,
  requestError,
  requireRole,
  respond,
  type ServiceEnv,
} from "../../src/http/index.ts";
import { call } from "../support/callers.ts";
import { hit } from "../support/cluster.ts";
import { accessFor, ann, as, authorize, serveRoutes } from "../support/own-routes.ts";

const removal = { _method: "DELETE" };
const overrideOf = (app: Hono) => methodOverride({ app });

const replaceEnv: MiddlewareHandler = (c, next) => {
  c.env = Object.freeze({ region: "eu" });
  return next();
};

const overrides: [string, (routes: Hono) => MiddlewareHandler][] = [
  ["as it is", overrideOf],
  ["in other middleware", (routes) => except("/api/*", overrideOf(routes))],
  ["after `c.env` is replaced", (routes) => every(replaceEnv, overrideOf(routes))],
];

test.each(overrides)("an override %s only runs for users", async (_name, override) => {
  const routes = new Hono();
  const remove = vi.fn<() => Response>(() => new Response("private"));
  routes.post("/posts/*", override(routes)).delete("/posts", remove);
  routes.get(
    "/posts/:id",
    publicRoute((c) => c.text("public")),
  );
  routes.post(
    "/login",
    publicRoute((c) => c.text("welcome")),
  );
  const { send } = await serveRoutes({ routes, authorize });

  expect(await send("POST /posts", {}, removal)).toMatchObject({ status: 401 });
  expect(await send("POST /login", {}, removal)).toEqual({ status: 200, body: "welcome" });
  expect(remove).not.toHaveBeenCalled();
  expect(await send("POST /posts", ann, removal)).toEqual({ status: 200, body: "private" });
});

test.each(overrides)("an override %s needs the route's role", async (_name, override) => {
  const routes = new Hono();
  routes.use("/posts/*", override(routes));
  routes.delete("/posts", requireRole("admin"), (c: Context) => c.text(c.var["caller"].name));
  const onAudit = vi.fn<(record: object) => void>();
  const access = accessFor("read", "write", "admin");
  const { send } = await serveRoutes({ routes, access, onAudit });

  expect(await send("POST /posts", as("read"), removal)).toMatchObject({ status: 403 });
  expect(await send("POST /posts", as("write"), removal)).toMatchObject({ status: 403 });
  expect(await send("POST /posts", as("admin"), removal)).toEqual({ status: 200, body: "admin" });
  expect(onAudit.mock.calls.flat()).toMatchObject([
    { client: "write", action: "DELETE /posts", result: "QUORATE_FORBIDDEN" },
    { client: "admin", action: "DELETE /posts", result: "ok" },
  ]);
});

test("an overridden request can call commands, and its errors are problems", async () => {
  const routes = new Hono<ServiceEnv>();
  routes.use(methodOverride({ app: routes }));
  routes.use(
    publicRoute(async (c, next) => (c.var.caller.name === "write" ? next() : c.notFound())),
  );
  routes.delete("/posts", async (c) => respond(c, { hits: await call.counters.add(hit, c) }));
  routes.delete("/drafts", () => {
    throw requestError("QUORATE_NOT_FOUND", "There are no drafts.");
  });
  const { send } = await serveRoutes({ routes, access: accessFor("write") });

  const removed = await send("POST /posts", as("write"), removal);
  const missing = await send("POST /drafts", as("write"), removal);

  expect(JSON.parse(removed.body)).toMatchObject({ hits: 1 });
  expect(JSON.parse(missing.body)).toMatchObject({ status: 404, code: "QUORATE_NOT_FOUND" });
});

test("an overridden request that fails after a write doesn't invite a retry", async () => {
  const routes = new Hono();
  routes.use(overrideOf(routes)).delete("/posts", async (c) => {
    await call.counters.add(hit, c);
    throw new HTTPException(503);
  });
  const { send } = await serveRoutes({ routes });

  expect(await send("POST /posts", {}, removal)).toMatchObject({ status: 504 });
});

test.each([
  ["hono", Hono],
  ["hono/tiny", TinyHono],
])("an override in a nested app from %s can't stand before a public route", async (_name, App) => {
  const posts: Hono = new App();
  posts.use(overrideOf(posts)).delete("/posts", (c) => c.text("removed"));
  const routes = new App().route("/", posts).post(
    "/posts",
    publicRoute((c) => c.text("thanks")),
  );

  await expect(serveRoutes({ routes, authorize })).rejects.toThrow('reaching "POST /posts"');
});

test("replacing `c.env` hides neither the client's address nor the new values", async () => {
  const routes = new Hono<{ Bindings: { region: string } }>();
  routes.post("/posts", (c) => c.text(c.env.region));
  const identify = vi.fn<typeof authorize.identify>(() => ({ id: "ann" }));
  const beforeAuthentication = [replaceEnv];
  const options = { routes, beforeAuthentication, authorize: { ...authorize, identify } };
  const { send } = await serveRoutes(options);

  expect(await send("POST /posts")).toEqual({ status: 200, body: "eu" });
  expect(await send("POST /nothing")).toMatchObject({ status: 404 });
  expect(identify.mock.calls[0]?.[0].address).toContain("127.0.0.1");
});

test("an app that two nodes serve uses each one's checks, and still works by itself", async () => {
  const routes = new Hono();
  routes.use(overrideOf(routes)).delete("/posts", (c) => c.text("private"));
  const open = await serveRoutes({ routes });
  const closed = await serveRoutes({ routes, authorize });

  expect(await open.send("POST /posts", {}, removal)).toMatchObject({ status: 200 });
  expect(await closed.send("POST /posts", {}, removal)).toMatchObject({ status: 401 });
  expect(await routes.request("/posts", { method: "DELETE" })).toHaveProperty("status", 200);
});

test.each(["DELETE", "ALL"])("a role for %s on part of a parameter is refused", async (method) => {
  const routes = new Hono().on(method, "/files/:path{.+}/secret", requireRole("admin"));
  routes.delete("/files/:path{.+}/secret", (c) => c.text("secret"));
  routes.delete("/files/:name{.+}", (c) => c.text("other"));
  await expect(serveRoutes({ routes, access: accessFor("write") })).rejects.toMatchObject({
    message: expect.stringContaining('by using "/files/:name{.+}"'),
    hint: expect.stringContaining('requireRole("admin")(c, next)'),
  });
});

test("a role that depends on a parameter holds for overrides and encoded slashes", async () => {
  const routes = new Hono();
  routes.post("/files/*", overrideOf(routes)).delete(
    "/files/:path{.+}",
    (c, next) => (c.req.param("path").endsWith("/secret") ? requireRole("admin")(c, next) : next()),
    (c) => c.text("deleted"),
  );
  const { send } = await serveRoutes({ routes, access: accessFor("write", "admin") });

  for (const path of ["/files/a/b/secret", "/files/a%2Fsecret"]) {
    expect(await send(`DELETE ${path}`, as("write"))).toMatchObject({ status: 403 });
    expect(await send(`POST ${path}`, as("write"), removal)).toMatchObject({ status: 403 });
    expect(await send(`POST ${path}`, as("admin"), removal)).toMatchObject({ body: "deleted" });
  }
  expect(await send("POST /files/a/b", as("write"), removal)).toMatchObject({ body: "deleted" });
});
