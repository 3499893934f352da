// A request that middleware sends back to the application's app gets the same checks as a new one.

import { Hono as PlainHono, type MiddlewareHandler } from "hono";
import { every, except } from "hono/combine";
import { methodOverride } from "hono/method-override";
import { mount } from "hono/mount";
import { expect, onTestFinished, test, vi } from "vitest";
import {
  Hono,
  operation,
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
const removal = operation({ summary: "Remove the posts", kind: "write", responses: { 200: null } });

const addId: MiddlewareHandler = (c, next) => {
  c.req.raw = new Request(`${c.req.url}/1`, c.req.raw.clone());
  return next();
};

class Settings {
  get region() {
    return "eu";
  }
}

const replaceEnv: MiddlewareHandler = (c, next) => {
  c.env = Object.freeze(new Settings());
  return next();
};

function rethrow(error: Error): never {
  throw error;
}

async function start(options: ServeOptions) {
  const service = await serve(await singleMember(), { http: 0, ...options });
  onTestFinished(() => service.close());
  return async (form: Record<string, string>, headers: Record<string, string> = {}) => {
    const body = new URLSearchParams(form);
    const response = await fetch(`${service.url}/posts`, { method: "POST", body, headers });
    return { status: response.status, body: await response.text() };
  };
}

const use = (routes: Hono, ...middleware: MiddlewareHandler[]) => void routes.use(...middleware);

test.each<[string, (routes: Hono) => ServeOptions | undefined]>([
  ["as it is", (routes) => use(routes, overrideOf(routes))],
  ["in other middleware", (routes) => use(routes, except("/api/*", overrideOf(routes)))],
  ["in `publicRoute`", (routes) => use(routes, publicRoute(overrideOf(routes)))],
  ["before authentication", (routes) => ({ beforeAuthentication: [overrideOf(routes)] })],
  ["after `c.env` is replaced", (routes) => use(routes, replaceEnv, overrideOf(routes))],
  [
    "after `c.env` is replaced before authentication",
    (routes) => ({ beforeAuthentication: [replaceEnv], routes: routes.use(overrideOf(routes)) }),
  ],
  [
    "combined with a replacement of `c.env`",
    (routes) => use(routes, every(replaceEnv, overrideOf(routes))),
  ],
  [
    "before authentication, after `c.env` is replaced",
    (routes) => ({ beforeAuthentication: [replaceEnv, overrideOf(routes)] }),
  ],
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

/** Each layout passes `fill` the app that has the routes, and returns the app to serve. */
const layouts: Record<string, (fill: (app: Hono, path?: string) => Hono) => Hono> = {
  "a strict copy": (fill) => strictRoutes(fill(new Hono())),
  "a nested app": (fill) => new Hono().route("/", fill(new Hono())),
  "a nested app with `onError`": (fill) => new Hono().route("/", fill(new Hono()).onError(rethrow)),
  "a nested app with a base path": (fill) =>
    new Hono().route("/", fill(new Hono().basePath("/posts"), "/")),
  "a strict app that's nested twice": (fill) =>
    new Hono().route("/", new Hono().route("/", strictRoutes(fill(new Hono())))),
  "a base path of the served app": (fill) => {
    const routes = new Hono();
    fill(routes.basePath("/posts"), "/");
    return routes;
  },
  "an app that's imported from Hono": (fill) => fill(new PlainHono()),
  "a strict copy of Hono's app": (fill) => strictRoutes(fill(new PlainHono())),
  "our app inside Hono's": (fill) => new PlainHono().route("/", fill(new Hono())),
  "an app that's nested at a prefix": (fill) => new Hono().route("/posts", fill(new Hono(), "/")),
  "Hono's app inside another": (fill) =>
    new PlainHono().route("/posts", fill(new PlainHono(), "/")),
  "Hono's app inside ours": (fill) => new Hono().route("/", fill(new PlainHono())),
};

test.each(Object.entries(layouts))("the checks also apply to %s", async (_name, layout) => {
  const remove = vi.fn<() => Response>(() => new Response("private"));
  const page = publicRoute(() => new Response("public"));
  const routes = layout((app, path = "/posts") =>
    app.use(overrideOf(app)).post(path, page).delete(path, removal, remove),
  );
  const post = await start({ routes, authorize });

  expect(await post({ _method: "DELETE" })).toMatchObject({ status: 401 });
  expect(remove).not.toHaveBeenCalled();
  expect(await post({ _method: "DELETE" }, session)).toEqual({ status: 200, body: "private" });
});

test("a mounted app handles its own requests, even if it's also nested elsewhere", async () => {
  const shared: MiddlewareHandler = (_c, next) => next();
  const old = new Hono().use(shared).post("/posts", (c) => c.text("old"));
  const routes = new Hono().use(shared).route("/v2", old).all("/*", mount(old.fetch));
  const post = await start({ routes });

  expect(await post({})).toEqual({ status: 200, body: "old" });
});

test("an override to the same method can't reach another route of a nested app", async () => {
  const posts = new Hono();
  const page = publicRoute(() => new Response("public"));
  posts.use(overrideOf(posts)).post("/", page);
  posts.post("/:id", (c) => c.text("private"));
  const post = await start({ routes: new Hono().route("/posts", posts), authorize });

  expect(await post({ _method: "POST" })).toEqual({ status: 200, body: "public" });
});

test("a handler can make requests to an unrelated app, or pass its own to a nested one", async () => {
  const other = new Hono().all("/posts", (c) => c.text(c.req.method));
  const nested = new Hono().post("/posts", (c) => c.text("nested"));
  const routes = new Hono().route("/v2", nested).all("/posts", async (c) => {
    const responses = [
      await other.request("/posts", { method: "GET" }, c.env),
      await other.request("/posts", { method: "PUT" }, c.env),
      await nested.fetch(c.req.raw, c.env),
    ];
    return c.json(await Promise.all(responses.map((response) => response.text())));
  });
  const post = await start({ routes });

  expect(await post({})).toEqual({ status: 200, body: '["GET","PUT","nested"]' });
});

test("a handler runs once if it repeats its request on a nested app", async () => {
  const nested = new Hono().post("/posts", (c) => c.text("nested"));
  const write = vi.fn<() => void>();
  const routes = new Hono().route("/v2", nested).post("/posts", (c) => {
    write();
    return nested.request("/posts", { method: "POST" }, c.env);
  });
  const post = await start({ routes });

  expect(await post({})).toEqual({ status: 200, body: "nested" });
  expect(write).toHaveBeenCalledOnce();
});

test("an app isn't treated as nested just because it shares middleware", async () => {
  const shared: MiddlewareHandler = (_c, next) => next();
  const other = new Hono().use(shared).post("/posts", (c) => c.text("other"));
  const routes = new Hono().use(shared);
  routes.use(async (c, _next) => other.request("/posts", { method: "POST" }, c.env));
  const post = await start({ routes });

  expect(await post({})).toEqual({ status: 200, body: "other" });
});

test.each<[string, (app: Hono) => MiddlewareHandler[]]>([
  ["is wrapped in other middleware", (app) => [except("/api/*", overrideOf(app))]],
  ["follows a rewrite of the path", (app) => [addId, overrideOf(app)]],
])("a nested `methodOverride` that %s gets the checks", async (_name, middlewareOf) => {
  const posts = new Hono();
  const remove = vi.fn<() => Response>(() => new Response("private"));
  const page = publicRoute(() => new Response("public"));
  posts.use(...middlewareOf(posts)).post("/posts", page);
  posts.delete("/posts/:id?", remove);
  const post = await start({ routes: new Hono().route("/", posts), authorize });

  expect(await post({ _method: "DELETE" })).toMatchObject({ status: 401 });
  expect(remove).not.toHaveBeenCalled();
  expect(await post({ _method: "DELETE" }, session)).toEqual({ status: 200, body: "private" });
});

test("a request that keeps coming back fails, instead of blocking the node", async () => {
  const nested = new Hono().post("/posts", (c) => c.text("nested"));
  const routes = new Hono().route("/v2", nested);
  routes.use(async (c, _next) => nested.request("/posts", { method: "POST" }, c.env));
  const onDefect = vi.fn<(error: unknown) => void>();
  const post = await start({ routes, onDefect });

  expect(await post({})).toMatchObject({ status: 500 });
  expect(onDefect.mock.calls.join()).toContain("without `c.env`");
});

test("a strict route rejects the other fields of an overridden form", async () => {
  const routes = new Hono();
  routes.use(overrideOf(routes)).delete("/posts", removal, (c) => c.text("removed"));
  const post = await start({ routes: strictRoutes(routes) });

  expect(await post({ _method: "DELETE", ifUnread: "true" })).toMatchObject({ status: 400 });
  expect(await post({ _method: "DELETE" })).toEqual({ status: 200, body: "removed" });
});

test.each([
  ["and keeps its caller", []],
  ["even if `c.env` is replaced", [replaceEnv]],
])("an overridden request needs the role for its new method, %s", async (_name, first) => {
  const routes = new Hono<ServiceEnv>();
  routes.use(...first, methodOverride({ app: routes }));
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

test("replacing `c.env` hides neither the client's address nor the new values", async () => {
  const routes = new Hono<{ Bindings: { region: string } }>();
  routes.post("/posts", (c) => c.text(c.env.region));
  const identify = vi.fn<(caller: CallerDetails) => { id: string }>(() => ({ id: "ann" }));
  const beforeAuthentication = [replaceEnv];
  const post = await start({ routes, beforeAuthentication, authorize: { ...authorize, identify } });

  expect(await post({})).toEqual({ status: 200, body: "eu" });
  expect(identify.mock.calls[0]?.[0].address).toContain("127.0.0.1");
});

test("built-in responses don't depend on `c.env`", async () => {
  const post = await start({ beforeAuthentication: [replaceEnv] });

  expect(await post({})).toMatchObject({ status: 404 });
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

test.each([
  ["the served app", (routes: Hono) => routes],
  ["the original of a strict copy", strictRoutes],
])("a request for another path of %s gets the checks too", async (_name, served) => {
  const routes = new Hono().get("/drafts", (c) => c.text("private"));
  routes.post(
    "/posts",
    publicRoute((c) => routes.request("/drafts", {}, c.env as object)),
  );
  const post = await start({ routes: served(routes), authorize });

  expect(await post({})).toMatchObject({ status: 401 });
});
