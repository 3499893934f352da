// The OpenAPI document is valid, describes every route, and agrees with the responses of a node.

import { documentOf, type Exchange } from "@quorate/server/fixtures";
import { Validator } from "@seriousme/openapi-schema-validator";
import { afterAll, expect, test } from "vitest";
import { MemoryCluster } from "../support/memory-cluster.ts";

const cluster = await MemoryCluster.start(1, { diskStallMs: 600_000 });
afterAll(() => cluster[Symbol.asyncDispose]());
const { text, paths, undeclared, expectAsDescribed } = await documentOf(cluster);

test("the document is valid OpenAPI", async () => {
  expect(await new Validator().validate(JSON.parse(text))).toEqual({ valid: true });
});

test("every route declares an operation", () => {
  expect(undeclared).toEqual([]);
});

test("an error's Retry-After header is described", () => {
  expect(JSON.parse(text).components.responses.Problem.headers).toHaveProperty("Retry-After");
});

test("every number is 64 bits wide, and revisions are integers", () => {
  const formats = new Set<string>();
  const revisions = new Set<string>();
  JSON.parse(text, (key, part) => {
    if (["integer", "number"].includes(part?.type)) formats.add(`${part.type} ${part.format}`);
    if (key === "revision" || key === "ifMatch") revisions.add((part.anyOf?.[0] ?? part).type);
    return part;
  });
  expect(formats).toEqual(new Set(["integer int64", "number double"]));
  expect(revisions).toEqual(new Set(["integer"]));
});

test("parameters have the bounds that the node enforces", () => {
  const limit = {
    name: "limit",
    required: false,
    schema: { type: "integer", format: "int64", minimum: 1, maximum: 1000 },
  };
  expect(paths["/v1/counters"].get.parameters).toContainEqual(expect.objectContaining(limit));
});

test.each<Exchange>([
  ["post", "/v1/batch", 200, { writes: [{ type: "put", key: "k", value: 1, ttlMs: 5000 }] }],
  ["post", "/v1/batch", 200, { writes: [{ type: "delete", key: "absent" }] }],
  [
    "post",
    "/v1/batch",
    200,
    { atomic: true, writes: [{ type: "check", key: "x", ifAbsent: true }] },
  ],
  ["post", "/v1/batch", 412, { atomic: true, writes: [{ type: "check", key: "x", value: 1 }] }],
  ["post", "/v1/batch", 400, { writes: [{ type: "delete", name: "k" }] }],
  ["post", "/v1/counters/{name}/increments", 200, { by: -2, ttlMs: 600_000 }],
  ["post", "/v1/counters/{name}/increments", 400, { ttlMs: 0 }],
  ["post", "/v1/counters/{name}/increments", 400, { by: 1.5 }],
  ["post", "/v1/counters/{name}/increments", 400, { other: 1 }],
  ["get", "/v1/counters/{name}", 200],
  ["get", "/v1/counters", 200],
  ["put", "/v1/registers/{key}", 201, { value: null }],
  ["put", "/v1/registers/{key}", 400, {}],
  ["post", "/v1/registers/{key}/compare-and-set", 200, { expected: null, value: [1] }],
  ["post", "/v1/registers/{key}/compare-and-set", 412, { value: 1 }],
  ["get", "/v1/registers/{key}", 200],
  ["get", "/v1/registers", 200],
])("%s %s responds with %i, as the document describes", (...exchange) =>
  expectAsDescribed(...exchange),
);

test.each(["/v1/counters", "/v1/registers"])("delete %s is described", async (path) => {
  const { parameters, responses } = paths[path].delete;
  const all = { name: "all", schema: expect.objectContaining({ type: "boolean" }) };
  expect(parameters).toContainEqual(expect.objectContaining(all));
  const { json } = await cluster.request("n1", "DELETE", `${path}?prefix=absent`);
  const { required } = responses[200].content["application/json"].schema;
  expect(Object.keys(json).toSorted()).toEqual(required.toSorted());
});
