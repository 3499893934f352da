// The server only uses Hono through its public interface. This tier gives each file its own modules,
// so Hono really is loaded before the server.

import { Context, Hono } from "hono";
import { HonoRequest } from "hono/request";
import { HonoBase } from "hono/hono-base";
import { methodOverride } from "hono/method-override";
import { RegExpRouter } from "hono/router/reg-exp-router";
import { SmartRouter } from "hono/router/smart-router";
import { TrieRouter } from "hono/router/trie-router";
import { expect, test } from "vitest";

const classes = [Hono, HonoBase, Context, HonoRequest, SmartRouter, RegExpRouter, TrieRouter];

test("importing and running the server changes neither Hono's classes nor the apps", async () => {
  const posts = new Hono().get("/posts", (c) => c.text("posts"));
  const routes = new Hono();
  routes.use(methodOverride({ app: routes })).route("/", posts);
  const apps = [routes, posts];
  const objects = () => [
    ...classes.flatMap((each) => [each, each.prototype]),
    ...apps.flatMap((app) => [app, app.router, app.routes, ...app.routes]),
    ...routes.routes.map(({ handler }) => handler),
  ];
  const properties = () =>
    objects().flatMap((object) =>
      Reflect.ownKeys(object).map((key) => {
        return { key, value: Object.getOwnPropertyDescriptor(object, key)?.value };
      }),
    );
  const before = properties();

  const { strictRoutes } = await import("../../src/http/index.ts");
  const { ann, authorize, serveRoutes } = await import("../support/own-routes.ts");
  for (const served of [routes, strictRoutes(routes)]) {
    const { send } = await serveRoutes({ routes: served, authorize });
    expect(await send("GET /posts", ann)).toEqual({ status: 200, body: "posts" });
  }

  const after = properties();
  expect(after.filter(({ value }, index) => value !== before[index]?.value)).toEqual([]);
  expect(after).toHaveLength(before.length);
});
