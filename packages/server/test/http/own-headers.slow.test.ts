// The headers that a route passes to `respond` can't spoil the response to a write.

import { expect, test, vi } from "vitest";
import { Hono, respond } from "../../src/http/index.ts";
import { call } from "../support/callers.ts";
import { hit } from "../support/cluster.ts";
import { serveRoutes } from "../support/own-routes.ts";

async function respondWith(headers: Record<string, string>) {
  const routes = new Hono().post("/hits", async (c) =>
    respond(c, { hits: await call.counters.add(hit, c) }, 200, headers),
  );
  const onDefect = vi.fn<(error: unknown) => void>();
  const { send } = await serveRoutes({ routes, onDefect });
  const { status, body } = await send("POST /hits");
  return { status, json: JSON.parse(body), defects: onDefect.mock.calls.length };
}

test.each(["content-length", "Content-Length"])("a wrong %s is corrected", async (name) => {
  expect(await respondWith({ [name]: "5" })).toMatchObject({ status: 200, json: { hits: 1 } });
});

test.each(["a\u0001b", "a\u007fb", "a\nb"])("the value %j gives problem details", async (value) => {
  expect(await respondWith({ "x-name": value })).toMatchObject({
    status: 500,
    json: { code: "QUORATE_INTERNAL", outcome: "unknown" },
    defects: 1,
  });
});
