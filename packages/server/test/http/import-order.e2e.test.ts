// Overridden requests are checked even if the apps were nested before the server was imported. This
// tier gives each file its own modules, so the apps at the top of this one really do come first.

import { Hono, type MiddlewareHandler } from "hono";
import { bodyLimit } from "hono/body-limit";
import { every, except } from "hono/combine";
import { methodOverride } from "hono/method-override";
import { SmartRouter } from "hono/router/smart-router";
import { TrieRouter } from "hono/router/trie-router";
import { expect, onTestFinished, test } from "vitest";
import { singleMember } from "../support/single-member.ts";

const wrappers: Record<string, (override: MiddlewareHandler) => MiddlewareHandler> = {
  "as it is": (override) => override,
  "in `every`": (override) => every(bodyLimit({ maxSize: 100 }), override),
  "in `except`": (override) => except("/api/*", override),
  "in a function": (override) => (c, next) => override(c, next),
};

function nested(wrap: (override: MiddlewareHandler) => MiddlewareHandler) {
  const posts = new Hono();
  posts.use(wrap(methodOverride({ app: posts }))).delete("/posts", (c) => c.text("deleted"));
  return { posts, site: new Hono().route("/", posts) };
}

const layouts = Object.entries(wrappers).map(([name, wrap]) => ({ name, ...nested(wrap) }));
const target = new Hono().delete("/posts", (c) => c.text("deleted"));
const withoutOverride = new Hono().route("/", target);

const { hashToken, serve } = await import("../../src/index.ts");
const { requireRole } = await import("../../src/http/index.ts");

const removal = { method: "POST", body: new URLSearchParams({ _method: "DELETE" }) };

async function start(site: Hono) {
  const routes = new Hono().delete("/posts", requireRole("admin")).route("/", site);
  const roles = ["write", "admin"] as const;
  const tokens = roles.map((role) => ({ name: role, role, hash: hashToken(role) }));
  const service = await serve(await singleMember(), { http: 0, routes, access: { tokens } });
  onTestFinished(() => service.close());
  return async (token: string) => {
    const headers = { authorization: `Bearer ${token}` };
    const response = await fetch(`${service.url}/posts`, { ...removal, headers });
    return { status: response.status, body: await response.text() };
  };
}

test.each(layouts)("an early override needs the route's role $name", async ({ posts, site }) => {
  const remove = await start(site);

  expect(await remove("write")).toMatchObject({ status: 403 });
  expect(await remove("write")).toMatchObject({ status: 403 });
  expect(await remove("admin")).toEqual({ status: 200, body: "deleted" });
  expect(await (await posts.request("/posts", removal)).text()).toBe("deleted");
});

test("so does a later override for an app that was nested early", async () => {
  const site = new Hono().use(methodOverride({ app: target })).route("/", withoutOverride);
  const remove = await start(site);

  expect(await remove("write")).toMatchObject({ status: 403 });
  expect(await remove("admin")).toEqual({ status: 200, body: "deleted" });
});

test("Hono's router still works without an app", () => {
  const router = new SmartRouter<number>({ routers: [new TrieRouter()] });
  router.add("GET", "/", 7);

  expect(router.match("GET", "/")[0]).toEqual([[7, {}]]);
});
