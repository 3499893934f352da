// The server can't see how apps were nested before it was imported. This tier gives each file its
// own modules, so the apps at the top of this one really do come first.

import { Hono } from "hono";
import { methodOverride } from "hono/method-override";
import { expect, onTestFinished, test } from "vitest";
import { singleMember } from "../support/single-member.ts";

const posts = () => new Hono().delete("/posts", (c) => c.text("deleted"));
const overriding = (app: Hono) => new Hono().use(methodOverride({ app })).route("/", app);

function withOverride() {
  const app = new Hono();
  return app.use(methodOverride({ app })).route("/", posts());
}

const early = {
  plain: new Hono().route("/", posts()),
  nested: new Hono().route("/", withOverride()),
  beside: overriding(posts()),
};

const { serve } = await import("../../src/index.ts");
const { strictRoutes } = await import("../../src/http/index.ts");

async function start(routes: Hono) {
  const node = await singleMember();
  onTestFinished(() => node.close());
  const service = await serve(node, { http: 0, routes });
  onTestFinished(() => service.close());
  return service.url;
}

test.each([
  ["as it is", early.nested],
  ["with its target beside it", early.beside],
  ["inside a later app", new Hono().route("/", early.nested)],
  ["as a strict copy", strictRoutes(early.nested)],
])("an override that was added before the import is rejected %s", async (_name, routes) => {
  await expect(start(routes)).rejects.toMatchObject({
    code: "QUORATE_OPTIONS_INVALID",
    message: expect.stringMatching(/^routes .*methodOverride.*@quorate\/server\/http/s),
  });
});

test.each([
  ["an early app without an override", early.plain, { method: "DELETE" }],
  [
    "a later app with one",
    strictRoutes(new Hono().route("/", withOverride())),
    { method: "POST", body: new URLSearchParams({ _method: "DELETE" }) },
  ],
])("%s is served", async (_name, routes, request) => {
  const response = await fetch(`${await start(routes)}/posts`, request);
  expect(await response.text()).toBe("deleted");
});
