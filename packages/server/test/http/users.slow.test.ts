// `authorize.identify` runs for every HTTP route that isn't public.

import { connect } from "@quorate/client";
import { cors } from "hono/cors";
import { mount } from "hono/mount";
import { expect, onTestFinished, test, vi } from "vitest";
import { Hono, publicRoute, requireRole } from "../../src/http/index.ts";
import {
  type CallerDetails,
  hashToken,
  serve,
  type ServeOptions,
  type User,
} from "../../src/index.ts";
import { singleMember } from "../support/single-member.ts";

const secret = () => new Response("private");
const staticFiles = publicRoute((_c, next) => next());
const publicCors = publicRoute(cors());
const page = publicRoute(() => new Response("public"));
const session = { cookie: "user=ann" };
const preflight = { origin: "https://shop.example", "access-control-request-method": "POST" };
const access = { tokens: [{ name: "prometheus", role: "monitor", hash: hashToken("t") }] } as const;

async function start(routes: Hono, options: ServeOptions = {}) {
  const identify = vi.fn<(caller: CallerDetails) => User | undefined>(({ headers }) =>
    headers.get("cookie") === session.cookie ? { id: "ann" } : undefined,
  );
  const authorize = { identify, allow: () => true };
  const service = await serve(await singleMember(), { client: 0, authorize, routes, ...options });
  onTestFinished(() => service.close());
  const send = async (line: string, headers: Record<string, string> = {}) => {
    const [method = "", path] = line.split(" ");
    return service.handle(new Request(`http://localhost${path}`, { method, headers }));
  };
  const ask = async (line: string, headers: Record<string, string> = {}) => {
    const response = await send(line, headers);
    return { status: response.status, body: await response.text(), headers: response.headers };
  };
  return { ask, send, identify, service };
}

const privateApps: Record<string, [Hono, string]> = {
  "a route": [new Hono().get("/a", secret), "GET /a"],
  "a route for all methods": [new Hono().all("/a", secret), "DELETE /a"],
  "a route with the lowest role": [new Hono().get("/a", requireRole("monitor"), secret), "GET /a"],
  "a home page": [new Hono().get("/", secret), "GET /"],
  "a replacement for the metrics": [new Hono().get("/metrics", secret), "GET /metrics"],
  "a POST to a health check's path": [new Hono().post("/readyz", secret), "POST /readyz"],
  "middleware that responds": [new Hono().use(async (_c, _next) => secret()), "GET /a"],
  "a mounted handler": [new Hono().all("/old/*", mount(secret)), "GET /old/a"],
  "a mounted handler before a public fallback": [
    new Hono().all("/api/*", mount(secret)).get("*", page),
    "GET /api/a",
  ],
  "a mounted handler after public files": [
    new Hono().use("*", staticFiles).all("/*", mount(secret)),
    "GET /a",
  ],
  "a route with the same pattern as public files": [
    new Hono().get("*", staticFiles).get("*", secret),
    "GET /a",
  ],
  "a route before a public pattern": [
    new Hono().get("/a", secret).get(
      "/:page",
      publicRoute((c) => c.text("public")),
    ),
    "GET /a",
  ],
  "a route that a public one falls through to": [
    new Hono().use("*", staticFiles).get("/a", secret),
    "GET /a",
  ],
  "another method of a public path": [
    new Hono()
      .get(
        "/a",
        publicRoute((c) => c.text("public")),
      )
      .post("/a", secret),
    "POST /a",
  ],
};

test.each(Object.entries(privateApps))("%s is only served to users", async (_name, [app, line]) => {
  const { ask, identify } = await start(app);
  const refusal = await ask(line);
  expect(JSON.parse(refusal.body)).toMatchObject({ status: 401, node: null, term: null });
  expect(await ask(line, session)).toMatchObject({ status: 200, body: "private" });
  expect(identify).toHaveBeenCalledTimes(2);
});

test("middleware for part of a public fallback doesn't run for a stranger", async () => {
  const handler = vi.fn<() => Response>(secret);
  const routes = new Hono().use(publicCors).use("/old/*", async (_c, _next) => handler());
  const { ask } = await start(routes.get("/*", page));
  expect(await ask("GET /old/a")).toMatchObject({ status: 401 });
  expect(handler).not.toHaveBeenCalled();
  expect(await ask("GET /new")).toMatchObject({ status: 200, body: "public" });
});

test.each([
  ["/old/*", "/*", "GET /old/a"],
  ["/old/*", "/login", "OPTIONS /old/a"],
])("an app at %s before a public %s doesn't get a stranger's %s", async (path, open, line) => {
  const handler = vi.fn<() => Response>(secret);
  const mounted = new Hono().all(path, mount(handler)).onError((error) => {
    throw error;
  });
  const { ask } = await start(new Hono().route("/", mounted).on(["GET", "POST"], open, page));
  const refusal = await ask(line, { "access-control-request-method": "POST" });
  expect(refusal).toMatchObject({ status: 401 });
  expect(handler).not.toHaveBeenCalled();
  expect(await ask(line, session)).toMatchObject({ status: 200, body: "private" });
});

test("public routes and CORS middleware work if they come before a mounted app", async () => {
  const routes = new Hono().use(publicCors).post("/login", page).all("/*", mount(secret));
  const { ask } = await start(routes);
  expect(await ask("POST /login")).toMatchObject({ status: 200, body: "public" });
  expect(await ask("OPTIONS /a", preflight)).toMatchObject({ status: 204 });
});

test("every built-in route needs a user, except the health checks and the dashboard", async () => {
  const { send, service } = await start(new Hono().use("*", staticFiles));
  const lines = service.routes.map(({ method, path }) => `${method} ${path}`);
  const responses = await Promise.all(lines.map((line) => send(line)));
  expect(lines.filter((_line, position) => responses[position]?.status !== 401).toSorted()).toEqual(
    ["GET /", "GET /livez", "GET /readyz"],
  );
});

test("a public route and the middleware before it run without a user", async () => {
  const routes = new Hono().use(publicCors).post(
    "/login",
    publicRoute((c) => c.text("welcome")),
  );
  const { ask, identify } = await start(routes);
  const { body, headers } = await ask("POST /login");
  expect([body, headers.get("access-control-allow-origin")]).toEqual(["welcome", "*"]);
  expect(identify).not.toHaveBeenCalled();
});

test("a public route still needs a token if `access` requires one", async () => {
  const { ask } = await start(new Hono().get("/a", publicRoute(secret)), { access });
  expect(await ask("GET /a")).toMatchObject({ status: 401 });
});

test.each(["GET /livez", "GET /readyz", "GET /"])("%s doesn't run `identify`", async (line) => {
  const { ask, identify } = await start(new Hono());
  expect(await ask(line)).toMatchObject({ status: 200 });
  expect(identify).not.toHaveBeenCalled();
});

test.each(["GET /readyz", "GET /"])(
  "%s doesn't give a stranger the response of a handler that's mounted at the root",
  async (line) => {
    const { ask } = await start(new Hono().all("/*", mount(secret)));
    const { status, body } = await ask(line, preflight);
    expect([status, body === "private"]).toEqual([200, false]);
  },
);

test("a preflight doesn't run private middleware", async () => {
  const handler = vi.fn<typeof secret>(secret);
  const { ask } = await start(new Hono().use(async (_c, _next) => handler()));
  expect(await ask("OPTIONS /a", preflight)).toMatchObject({ status: 401 });
  expect(handler).not.toHaveBeenCalled();
});

test("a mounted app can be given its own preflights", async () => {
  const old = mount(() => new Response(null, { status: 204 }));
  const { ask } = await start(new Hono().options("/old/*", publicRoute(old)).all("/old/*", old));
  expect(await ask("OPTIONS /old/a", preflight)).toMatchObject({ status: 204 });
  expect(await ask("GET /old/a")).toMatchObject({ status: 401 });
});

test("the application's own health check doesn't need a user", async () => {
  const { ask } = await start(new Hono().get("/readyz", (c) => c.text("warming up", 503)));
  expect(await ask("GET /readyz")).toMatchObject({ status: 503, body: "warming up" });
});

test("a preflight reaches CORS middleware, but not a route for all methods", async () => {
  const handler = vi.fn<typeof secret>(secret);
  const routes = new Hono().use("/a", publicCors).all("/a", handler).all("/b", handler);
  const { ask } = await start(routes);
  expect(await ask("OPTIONS /a", preflight)).toMatchObject({ status: 204 });
  expect(await ask("OPTIONS /b", preflight)).toMatchObject({ status: 401 });
  expect(handler).not.toHaveBeenCalled();
});

test("an `access` token is enough for the status and metrics, but not for events", async () => {
  const { ask, send, identify, service } = await start(new Hono().use(publicCors), { access });
  const token = { authorization: "Bearer t" };
  await using client = connect({ endpoints: [service.clientUrl ?? ""], token: "t" });
  expect(await ask("GET /v1/status", token)).toMatchObject({ status: 200 });
  expect(await ask("GET /metrics", token)).toMatchObject({ status: 200 });
  expect(await client.status(service.clientUrl ?? "")).toMatchObject({ role: "leader" });
  expect(identify).not.toHaveBeenCalled();
  expect(await send("GET /v1/events", token)).toMatchObject({ status: 401 });
});

test("with open access, a client's status request needs a user", async () => {
  const { service } = await start(new Hono(), { http: 0 });
  await using client = connect({ endpoints: [service.url ?? ""], token: "made-up" });
  await expect(client.status(service.url ?? "")).rejects.toMatchObject({
    code: "QUORATE_UNAUTHENTICATED",
  });
});

test("a stranger's write doesn't reach a handler that's mounted before a public fallback", async () => {
  const handler = vi.fn<typeof secret>(secret);
  const { ask } = await start(new Hono().all("/api/*", mount(handler)).all("*", page));
  expect(await ask("POST /api/a")).toMatchObject({ status: 401 });
  expect(handler).not.toHaveBeenCalled();
});

test("a public fallback is served through the middleware before it", async () => {
  const { ask } = await start(new Hono().use(publicCors).get("*", page));
  expect(await ask("GET /shop/tea")).toMatchObject({ status: 200, body: "public" });
});

test("the application's error handler can send a stranger to its login page", async () => {
  const routes = new Hono().get("/a", secret).onError((_error, c) => c.redirect("/login"));
  const { ask } = await start(routes);
  expect(await ask("GET /a")).toMatchObject({ status: 302, body: "" });
});
