// The OpenAPI document describes every built-in route, and agrees with the responses of a node.

import { afterAll, expect, test } from "vitest";
import { MemoryCluster } from "../support/memory-cluster.ts";
import { documentOf, type Exchange } from "../support/openapi.ts";

const cluster = await MemoryCluster.start(1, { diskStallMs: 600_000 });
afterAll(() => cluster[Symbol.asyncDispose]());
const { paths, undeclared, expectAsDescribed } = await documentOf(cluster);

test("every route declares an operation", () => {
  expect(undeclared).toEqual([]);
});

test("routes have the roles that the node enforces", () => {
  expect(paths["/v1/cluster/snapshot"].get.security).toContainEqual({ token: ["admin"] });
});

test.each<Exchange>([
  ["get", "/v1/cluster/members", 200],
  ["post", "/v1/cluster/members", 400, { id: "not valid", http: "h:1" }],
  ["patch", "/v1/cluster/members/{id}", 400, { priority: 101 }],
  ["post", "/v1/cluster/snapshot", 200, {}],
  ["get", "/v1/status", 200],
  ["get", "/v1/status/usage", 200],
  ["get", "/v1/data", 200],
  ["get", "/v1/status/leader", 200],
  ["get", "/v1/status/minute", 200],
  ["get", "/v1/status/members/{id}", 200],
  ["get", "/v1/status/members/{id}/diagnostics", 200],
  ["get", "/livez", 200],
])("%s %s responds with %i, as the document describes", (...exchange) =>
  expectAsDescribed(...exchange),
);
