// `strictRoutes` with the routes of an application.

import { once } from "node:events";
import { request } from "node:http";
import { describe, expect, test } from "vitest";
import { Hono, operation, strictRoutes } from "../../src/http/index.ts";
import { listenHttp } from "../../src/index.ts";
import { FakeService } from "../support/fake-service.ts";
import { sampleService } from "../support/sample-service.ts";

function ownRoutes(): Hono {
  const described = operation({ summary: "Own", responses: {} });
  return new Hono().on(["GET", "DELETE"], "/v1/own", described, (c) => c.json({}));
}

const serving = (routes: Hono) => new FakeService({}, { ...sampleService, routes });

test.each([
  ["a plain app", 200, ownRoutes()],
  ["a strict app", 400, strictRoutes(ownRoutes())],
  ["a strict app with onError", 418, strictRoutes(ownRoutes().onError((_, c) => c.json({}, 418)))],
])("%s responds to an unknown parameter with %i", async (_name, status, routes) => {
  expect(await serving(routes).request("GET", "/v1/own?page=2")).toMatchObject({ status });
});

test.each([
  ["GET", { "content-length": "1" }, "x", 400],
  ["GET", { "transfer-encoding": "chunked" }, "x", 400],
  ["GET", { "content-length": "0" }, "", 200],
  ["DELETE", { "content-length": "1" }, "x", 400],
  ["DELETE", { "transfer-encoding": "chunked" }, "x", 400],
  ["DELETE", { "transfer-encoding": "chunked" }, "", 200],
  ["DELETE", { "content-type": "application/json" }, "", 200],
])("%s with %j and the body %j gets %i", async (method, headers, body, status) => {
  const service = serving(strictRoutes(ownRoutes()));
  const listener = await listenHttp({
    listen: { host: "127.0.0.1", port: 0 },
    handler: (received) => service.handle(received),
    onDefect: (error) => service.defects.push(error),
  });
  try {
    const url = `http://127.0.0.1:${listener.address.port}/v1/own`;
    const sent = request(url, { method, headers, agent: false }).end(body);
    const [response] = await once(sent, "response");
    response.resume();
    expect(response.statusCode).toBe(status);
  } finally {
    await listener.close(0);
  }
});

describe.each<[string, (routes: Hono) => Hono]>([
  ["a plain app", (routes) => routes],
  ["a strict app", strictRoutes],
  ["a strict app with onError", (routes) => strictRoutes(routes.onError(rethrow))],
])("a read in %s", (_name, prepare) => {
  const read = operation({ summary: "Own", kind: "read", responses: {} });
  const routes = () => new Hono().get("/v1/own", read, (c) => c.json({}, 200, { etag: '"7"' }));

  test.each([
    [{}, 200],
    [{ "if-none-match": '"7"' }, 304],
    [{ "if-none-match": '"6"' }, 200],
    [{ "if-match": '"6"' }, 412],
  ])("with %j gets %i", async (headers, status) => {
    const reply = await serving(prepare(routes())).request("GET", "/v1/own", { headers });
    expect([reply.status, reply.headers.get("etag")]).toEqual([status, '"7"']);
  });
});

test("a strict route runs its operation and its handler as one layer", () => {
  expect(strictRoutes(ownRoutes()).routes.map(({ method }) => method)).toEqual(["GET", "DELETE"]);
});

function rethrow(error: Error): never {
  throw error;
}
