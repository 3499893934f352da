// No route below /v1 ignores an input.

import { afterAll, expect, test } from "vitest";
import { FakeService } from "../support/fake-service.ts";
import { MemoryCluster } from "../support/memory-cluster.ts";

type Paths = Record<string, Record<string, { readonly requestBody?: object }>>;

// A real node has routes that the fake node lacks.
const cluster = await MemoryCluster.start(1, { diskStallMs: 600_000 });
afterAll(() => cluster[Symbol.asyncDispose]());
await cluster.leader();
const document = await cluster.request("n1", "GET", "/openapi.json");
const routes = Object.entries(document.json["paths"] as Paths)
  .filter(([path]) => path.startsWith("/v1/"))
  .flatMap(([path, methods]) =>
    Object.entries(methods).map(([method, { requestBody }]) => ({
      method: method.toUpperCase(),
      path: path.replaceAll(/[{}]/g, ""),
      takesBody: requestBody !== undefined,
    })),
  );
const rejection = { status: 400, code: "QUORATE_REQUEST_INVALID", outcome: "none" };

test.each(routes)("$method $path rejects an unknown parameter", async ({ method, path }) => {
  const { json } = await cluster.request("n1", method, `${path}?dryRun=true`);
  expect(json).toMatchObject({ ...rejection, field: "dryRun" });
});

test.each(routes.filter(({ takesBody }) => !takesBody))(
  "$method $path rejects a body",
  async ({ method, path }) => {
    const options = method === "GET" ? { headers: { "content-length": "2" } } : { body: {} };
    const { json } = await cluster.request("n1", method, path, options);
    expect(json).toMatchObject({ ...rejection, detail: expect.stringContaining("takes no body") });
  },
);

test.each(["/livez", "/readyz", "/metrics"])("%s accepts any parameter", async (path) => {
  const response = await cluster.fetch(`http://n1.test${path}?nocache=1`, {});
  expect(response.status).toBe(200);
});

test.each<[method: string, path: string, place: string, body?: object]>([
  ["PUT", "registers/k?ifAbsent=true", 'the header "If-None-Match: *"', { value: 1 }],
  ["PUT", "registers/k", 'the header "If-None-Match: *"', { value: 1, ifAbsent: true }],
  ["PUT", "registers/k?idempotency_key=a", "the header Idempotency-Key", { value: 1 }],
  ["POST", "counters/c/increments?ttlMs=200", 'the field "ttlMs" of the JSON body'],
  ["POST", "counters/c/increments?redirect=false", "must be never"],
  ["POST", "batch?atomic", 'the field "atomic" of the JSON body'],
  ["POST", "call/counters/add?input=1", "its input as a body"],
  ["DELETE", "registers/k?ifMatch=1", "the header If-Match"],
  ["DELETE", "registers/k", "If-Match", { ifMatch: 1 }],
  ["PATCH", "cluster/members/n2", 'the parameter "force"', { role: "learner", force: true }],
  ["GET", "counters/c?minIndex=1", "the header Raft-Min-Index"],
  ["GET", "counters/c?maxAgeMs=1", 'the parameter "max_age_ms"'],
  ["GET", "counters?constructor=1", "prefix, after, limit"],
  ["GET", "counters?__proto__=1", "prefix, after, limit"],
  ["GET", "watch?counter=c&limit=1", "only for counters=PREFIX"],
])("%s %s has no effect, and reports: %s", async (method, path, place, body) => {
  const service = new FakeService();
  const { json } = await service.request(method, `/v1/${path}`, body && { body });
  expect(json).toMatchObject({ ...rejection, detail: expect.stringContaining(place) });
  expect(service).toMatchObject({ proposals: 0, changes: [] });
});
