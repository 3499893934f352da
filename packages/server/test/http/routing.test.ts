// Routes of an application on real sockets: which one answers, HEAD, and the ways to read a body.

import { once } from "node:events";
import { type IncomingMessage, request as httpRequest } from "node:http";
import { text } from "node:stream/consumers";
import { describe, expect, onTestFinished, test } from "vitest";
import type { Answer, Exchange } from "../../src/http/index.ts";
import { type AccessLimits, hashToken, serve, type ServeOptions } from "../../src/index.ts";
import type { Shop } from "../support/cluster.ts";
import { singleMember } from "../support/single-member.ts";

const watchPath = '/v1/watch/counters/get?input="hits"';
const named = (name: string): Answer => {
  return () => new Response(name);
};

async function start(options: ServeOptions<Shop>) {
  const defects: unknown[] = [];
  const service = await serve(await singleMember(), {
    http: 0,
    onDefect: (error) => defects.push(error),
    ...options,
  });
  onTestFinished(() => service.close());
  const ask = (method: string, path: string) =>
    fetch(`${service.url}${path}`, { method, headers: { authorization: "Bearer secret" } });
  return { service, defects, ask };
}

function limitedTo(limits: AccessLimits): ServeOptions<Shop> {
  return {
    access: { tokens: [{ name: "app", role: "write", hash: hashToken("secret"), limits }] },
  };
}

test("HEAD of a watch neither keeps nor needs one of the client's watches", async () => {
  const { ask } = await start(limitedTo({ maxWatches: 1, bytesPerSecond: 1_000_000 }));
  expect((await ask("HEAD", watchPath)).status).toBe(200);
  const watching = await ask("GET", watchPath);
  expect(watching.status).toBe(200);
  expect((await ask("GET", watchPath)).status).toBe(429);
  expect((await ask("HEAD", watchPath)).status).toBe(200);
  await watching.body?.cancel();
});

test("HEAD does not count the bytes that it does not send", async () => {
  const large = named("x".repeat(1_000_000));
  const { ask } = await start({
    ...limitedTo({ bytesPerSecond: 1000 }),
    routes: (http) => http.get("/large", large),
  });
  await ask("HEAD", "/large");
  expect(await (await ask("GET", "/large")).text()).toHaveLength(1_000_000);
  expect((await ask("HEAD", "/large")).status).toBe(429);
});

test.each([
  { path: "/nothing", status: 404, allow: null },
  { path: "/v1/client", status: 405, allow: "POST" },
])("HEAD of $path is $status without a body", async ({ path, status, allow }) => {
  const { service } = await start({});
  const response = await service.handle(new Request(`http://localhost${path}`, { method: "HEAD" }));
  expect([response.status, response.headers.get("allow"), response.body]).toEqual([
    status,
    allow,
    null,
  ]);
});

describe("paths of an application", () => {
  const routes: ServeOptions<Shop>["routes"] = (http) => {
    http.get("/files/special", named("special"));
    http.get("/files/*", named("any file"));
    http.get("/files/late", named("hidden by the wildcard"));
    http.put("/files/:name", named("put"));
    http.get("/größe", named("size"));
    http.get("items/:id", (exchange) => new Response(exchange.parameter("id")));
    http.get("/v1/status", named("own status"));
  };

  test.each([
    ["/files/special?x=1", "special"],
    ["/files/a/b", "any file"],
    ["/files/late", "any file"],
    ["/files/%zz", "any file"],
    ["/gr%C3%B6%C3%9Fe", "size"],
    ["/items/a%2Fb", "a/b"],
    ["/v1/status", "own status"],
  ])("GET %s is answered with: %s", async (path, answer) => {
    const { ask } = await start({ routes });
    expect(await (await ask("GET", path)).text()).toBe(answer);
  });

  test.each([
    ["/files/special", 405, "GET, HEAD, PUT"],
    ["/files/a/b", 405, "GET, HEAD"],
    ["/items/a/", 404, null],
  ])(
    "DELETE %s is %i, and allows the methods of all matching routes: %s",
    async (path, status, allow) => {
      const { ask } = await start({ routes });
      const response = await ask("DELETE", path);
      expect([response.status, response.headers.get("allow")]).toEqual([status, allow]);
    },
  );
});

describe.each(["GET", "HEAD"])("%s", (method) => {
  test.each([undefined, "text", { status: "ok" }, { status: 200 }])(
    "of a route that returns %j is a defect that names the route",
    async (returned) => {
      const { ask, defects } = await start({
        routes: (http) => http.get("/wrong", () => returned as never),
      });
      expect((await ask(method, "/wrong")).status).toBe(500);
      expect(defects).toEqual([new Error("the route GET /wrong has returned no Response")]);
    },
  );
});

test("a node that drains passes on a response whose headers cannot be changed", async () => {
  const { service, ask } = await start({
    routes: (http) => http.get("/passed", () => fetch("data:,passed")),
  });
  await service.drain();
  const response = await ask("GET", "/passed");
  expect([await response.text(), response.headers.get("connection")]).toEqual(["passed", "close"]);
});

describe.each(["with", "after"])("a body that arrives %s its headers", (when) => {
  async function send(method: "get" | "post", read: (exchange: Exchange) => Promise<unknown>) {
    const routed = Promise.withResolvers<void>();
    const answer: Answer = async (exchange) => {
      routed.resolve();
      return Response.json({ read: await read(exchange) });
    };
    const { service, defects } = await start({ routes: (http) => http[method]("/body", answer) });
    const headers = { "content-type": "application/json", "content-length": 7 };
    const request = httpRequest(`${service.url}/body`, { method, headers, agent: false });
    const responding = once(request, "response");
    if (when === "after") {
      request.flushHeaders();
      await routed.promise;
    }
    request.end('{"a":1}');
    const response: IncomingMessage = (await responding)[0];
    return { status: response.statusCode, json: JSON.parse(await text(response)), defects };
  }

  test.each<[string, (exchange: Exchange) => Promise<unknown>]>([
    ["the exchange", (exchange) => exchange.value()],
    ["the request", ({ request }) => request.json()],
    ["the stream of the request", ({ request }) => new Response(request.body).json()],
    [
      "a clone first",
      (exchange) =>
        exchange.request
          .clone()
          .text()
          .then(() => exchange.value()),
    ],
  ])("is read through %s", async (_way, read) => {
    expect(await send("post", read)).toMatchObject({ status: 200, json: { read: { a: 1 } } });
  });

  test.each<[string, (exchange: Exchange) => Promise<unknown>]>([
    ["the exchange", (exchange) => exchange.body(["a"])],
    ["the request", ({ request }) => request.text()],
  ])(
    "cannot be read again after %s has read it: that is a defect of the route",
    async (_way, first) => {
      const reply = await send("post", (exchange) => first(exchange).then(() => exchange.value()));
      expect(reply).toMatchObject({
        status: 500,
        defects: [new Error("the route /body reads the body twice")],
      });
    },
  );

  test("is ignored for GET", async () => {
    expect((await send("get", (exchange) => exchange.value())).json).toEqual({});
  });
});
