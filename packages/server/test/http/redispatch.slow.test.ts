// A request that middleware sends back to the application's app gets the same checks as a new one.

import type { MiddlewareHandler } from "hono";
import { except } from "hono/combine";
import { methodOverride } from "hono/method-override";
import { expect, onTestFinished, test, vi } from "vitest";
import {
  Hono,
  publicRoute,
  requireRole,
  type ServiceEnv,
  strictRoutes,
} from "../../src/http/index.ts";
import { type CallerDetails, hashToken, serve, type ServeOptions } from "../../src/index.ts";
import { singleMember } from "../support/single-member.ts";

const session = { cookie: "user=ann" };
const authorize = {
  identify: ({ headers }: CallerDetails) =>
    headers.get("cookie") === session.cookie ? { id: "ann" } : undefined,
  allow: () => true,
};
const overrideOf = (app: Hono) => methodOverride({ app });

async function start(options: ServeOptions) {
  const service = await serve(await singleMember(), { http: 0, ...options });
  onTestFinished(() => service.close());
  return async (form: Record<string, string>, headers: Record<string, string> = {}) => {
    const body = new URLSearchParams(form);
    const response = await fetch(`${service.url}/posts`, { method: "POST", body, headers });
    return { status: response.status, body: await response.text() };
  };
}

const use = (routes: Hono, middleware: MiddlewareHandler) => void routes.use(middleware);

test.each<[string, (routes: Hono) => ServeOptions | undefined]>([
  ["as it is", (routes) => use(routes, overrideOf(routes))],
  ["in other middleware", (routes) => use(routes, except("/api/*", overrideOf(routes)))],
  ["in `publicRoute`", (routes) => use(routes, publicRoute(overrideOf(routes)))],
  ["before authentication", (routes) => ({ beforeAuthentication: [overrideOf(routes)] })],
])("`methodOverride` %s only lets users reach a private route", async (_name, addOverride) => {
  const routes = new Hono();
  const options = addOverride(routes);
  const remove = vi.fn<() => Response>(() => new Response("private"));
  const page = publicRoute(() => new Response("public"));
  routes.post("/posts", page).delete("/posts", remove);
  const post = await start({ routes, authorize, ...options });

  expect(await post({})).toEqual({ status: 200, body: "public" });
  expect(await post({ _method: "DELETE" })).toMatchObject({ status: 401 });
  expect(remove).not.toHaveBeenCalled();
  expect(await post({ _method: "DELETE" }, session)).toEqual({ status: 200, body: "private" });
});

test("the checks also apply if the service was given a strict copy of the app", async () => {
  const routes = new Hono();
  const page = publicRoute(() => new Response("public"));
  routes.use(overrideOf(routes)).post("/posts", page);
  routes.delete("/posts", (c) => c.text("private"));
  const post = await start({ routes: strictRoutes(routes), authorize });

  expect(await post({ _method: "DELETE" })).toMatchObject({ status: 401 });
  expect(await post({ _method: "DELETE" }, session)).toEqual({ status: 200, body: "private" });
});

test("an overridden request needs the role for its new method, and keeps its caller", async () => {
  const routes = new Hono<ServiceEnv>();
  routes.use(methodOverride({ app: routes }));
  routes.post("/posts", requireRole("read"), (c) => c.text("found"));
  routes.delete("/posts", (c) => c.text(c.var.caller.name));
  const tokens = [
    { name: "reader", role: "read", hash: hashToken("r") },
    { name: "writer", role: "write", hash: hashToken("w") },
  ] as const;
  const post = await start({ routes, access: { tokens } });

  const remove = (token: string) =>
    post({ _method: "DELETE" }, { authorization: `Bearer ${token}` });
  expect(await remove("r")).toMatchObject({ status: 403 });
  expect(await remove("w")).toEqual({ status: 200, body: "writer" });
});

test("an app that two nodes serve uses each one's checks, and still works by itself", async () => {
  const routes = new Hono();
  const page = publicRoute(() => new Response("public"));
  routes.use(overrideOf(routes)).post("/posts", page);
  routes.delete("/posts", (c) => c.text("private"));
  const postToOpenNode = await start({ routes });
  const postToClosedNode = await start({ routes, authorize });

  expect(await postToOpenNode({ _method: "DELETE" })).toMatchObject({ status: 200 });
  expect(await postToClosedNode({ _method: "DELETE" })).toMatchObject({ status: 401 });
  expect(await routes.request("/posts", { method: "DELETE" })).toHaveProperty("status", 200);
});
