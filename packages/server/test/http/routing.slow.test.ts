// Routes of an application on real sockets: which one responds, HEAD, and the ways to read a body.

import { once } from "node:events";
import { type IncomingMessage, request as httpRequest } from "node:http";
import { text } from "node:stream/consumers";
import { type Context, type Handler, Hono } from "hono";
import { describe, expect, onTestFinished, test } from "vitest";
import { nameParam, readJson } from "../../src/http/index.ts";
import { type AccessLimits, hashToken, serve, type ServeOptions } from "../../src/index.ts";

import { singleMember } from "../support/single-member.ts";

const watchPath = '/v1/watch/counters/get?input="hits"';
const named = (name: string): Handler => {
  return () => new Response(name);
};

async function start(options: ServeOptions) {
  const defects: unknown[] = [];
  const service = await serve(await singleMember(), {
    access: "open",
    http: 0,
    onDefect: (error) => defects.push(error),
    ...options,
  });
  onTestFinished(() => service.close());
  const ask = (method: string, path: string) =>
    fetch(`${service.url}${path}`, { method, headers: { authorization: "Bearer secret" } });
  return { service, defects, ask };
}

function limitedTo(limits: AccessLimits): ServeOptions {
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
    routes: new Hono().get("/large", large),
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
  const routes = new Hono()
    .get("/files/special", named("special"))
    .get("/files/*", named("any file"))
    .get("/files/late", named("hidden by the wildcard"))
    .put("/files/:name", named("put"))
    .get("/größe", named("size"))
    .get("items/:id", (c) => c.text(nameParam(c, "id")))
    .get("/v1/status", named("own status"));

  test.each([
    ["/files/special?x=1", "special"],
    ["/files/a/b", "any file"],
    ["/files/late", "any file"],
    ["/files/%zz", "any file"],
    ["/gr%C3%B6%C3%9Fe", "size"],
    ["/items/a%2Fb", "a/b"],
    ["/v1/status", "own status"],
  ])("GET %s returns: %s", async (path, response) => {
    const { ask } = await start({ routes });
    expect(await (await ask("GET", path)).text()).toBe(response);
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
        routes: new Hono().get("/wrong", () => returned as never),
      });
      expect((await ask(method, "/wrong")).status).toBe(500);
      const message = expect.stringContaining("GET /wrong didn't return a Response");
      expect(defects).toMatchObject([{ message }]);
    },
  );
});

test("a node that drains passes on a response whose headers cannot be changed", async () => {
  const { service, ask } = await start({
    routes: new Hono().get("/passed", () => fetch("data:,passed")),
  });
  await service.drain();
  const response = await ask("GET", "/passed");
  expect([await response.text(), response.headers.get("connection")]).toEqual(["passed", "close"]);
});

describe.each(["with", "after", "in chunks after"])(
  "a body that arrives %s its headers",
  (when) => {
    async function send(method: "get" | "post", read: (c: Context) => Promise<unknown>) {
      const routed = Promise.withResolvers<void>();
      const routes = new Hono().on(method, "/body", async (c) => {
        routed.resolve();
        return Response.json({ read: await read(c) });
      });
      const { service, defects } = await start({ routes });
      const length =
        when === "in chunks after" ? { "transfer-encoding": "chunked" } : { "content-length": 7 };
      const headers = { "content-type": "application/json", ...length };
      const request = httpRequest(`${service.url}/body`, { method, headers, agent: false });
      const responding = once(request, "response");
      if (when !== "with") {
        request.flushHeaders();
        await routed.promise;
      }
      request.end('{"a":1}');
      const response: IncomingMessage = (await responding)[0];
      return { status: response.statusCode, json: JSON.parse(await text(response)), defects };
    }

    test.each<[string, (c: Context) => Promise<unknown>]>([
      ["readJson", readJson],
      ["Hono", (c) => c.req.json()],
      ["the raw request", (c) => c.req.raw.json()],
      ["the stream of the request", (c) => new Response(c.req.raw.body).json()],
      [
        "a clone, and then readJson",
        (c) =>
          c.req.raw
            .clone()
            .text()
            .then(() => readJson(c)),
      ],
      ["Hono, and then readJson", (c) => c.req.text().then(() => readJson(c))],
    ])("is read through %s", async (_way, read) => {
      expect(await send("post", read)).toMatchObject({ status: 200, json: { read: { a: 1 } } });
    });

    test.each<[string, (c: Context) => Promise<unknown>]>([
      ["readJson", readJson],
      ["the raw request", (c) => c.req.raw.text()],
    ])("cannot be read again after %s has read it, which is a defect", async (_way, first) => {
      const reply = await send("post", (c) => first(c).then(() => readJson(c)));
      expect(reply).toMatchObject({
        status: 500,
        defects: [{ message: expect.stringContaining("read the request body twice") }],
      });
    });

    test("is ignored for GET", async () => {
      expect((await send("get", readJson)).json).toEqual({});
    });
  },
);
