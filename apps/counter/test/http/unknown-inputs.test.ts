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
  ["PUT", "registers/k?ifAbsent=true", 'the "If-None-Match: *" header', { value: 1 }],
  ["PUT", "registers/k", 'the "If-None-Match: *" header', { value: 1, ifAbsent: true }],
  ["PUT", "registers/k?idempotency_key=a", "the Idempotency-Key header", { value: 1 }],
  ["POST", "counters/c/increments?ttlMs=200", 'the "ttlMs" field of the JSON body'],
  ["POST", "counters/c/increments?prefer=redirect", "the Prefer header"],
  ["POST", "batch?atomic", 'the "atomic" field of the JSON body'],
  ["POST", "call/counters/add?input=1", "its input as a body"],
  ["DELETE", "registers/k?ifMatch=1", "the If-Match header"],
  ["DELETE", "registers/k", "If-Match", { ifMatch: 1 }],
  ["PATCH", "cluster/members/n2", 'the "force" query parameter', { role: "learner", force: true }],
  ["GET", "counters/c?minIndex=1", "the Raft-Min-Index header"],
  ["GET", "counters/c?maxAgeMs=1", 'the "max_age_ms" query parameter'],
  ["GET", "counters?constructor=1", "prefix, after, limit"],
  ["GET", "counters?__proto__=1", "prefix, after, limit"],
  ["GET", "watch?counter=c&limit=1", "only be used with `counters=PREFIX`"],
])("%s %s has no effect, and reports: %s", async (method, path, place, body) => {
  const service = new FakeService();
  const { json } = await service.request(method, `/v1/${path}`, body && { body });
  expect(json).toMatchObject({ ...rejection, detail: expect.stringContaining(place) });
  expect(service).toMatchObject({ proposals: 0, changes: [] });
});
