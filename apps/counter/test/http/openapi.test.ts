// The OpenAPI document is valid, describes every route, and agrees with the responses of a node.

import { Validator } from "@seriousme/openapi-schema-validator";
import { Ajv2020 } from "ajv/dist/2020.js";
import { afterAll, expect, test } from "vitest";
import { MemoryCluster } from "../support/memory-cluster.ts";

const cluster = await MemoryCluster.start(1, { diskStallMs: 600_000 });
afterAll(() => cluster[Symbol.asyncDispose]());
await cluster.leader();
const { text } = await cluster.request("n1", "GET", "/openapi.json");
// Closes the objects, so that a member which the document lacks is found.
const { paths, components } = JSON.parse(text, (_key, value) =>
  value?.type === "object" && value.properties?.code === undefined
    ? { additionalProperties: false, ...value }
    : value,
);
const ajv = new Ajv2020();

test("the document is valid OpenAPI", async () => {
  expect(await new Validator().validate(JSON.parse(text))).toEqual({ valid: true });
});

test("every route declares an operation", () => {
  const all = Object.values<Record<string, { summary?: string; operationId: string }>>(
    paths,
  ).flatMap((one) => Object.values(one));
  expect(
    all.filter(({ summary }) => summary === undefined).map(({ operationId }) => operationId),
  ).toEqual([]);
});

test("parameters have the bounds, and routes the roles, that the node enforces", () => {
  const limit = {
    name: "limit",
    required: false,
    schema: { type: "integer", minimum: 1, maximum: 1000 },
  };
  expect(paths["/v1/counters"].get.parameters).toContainEqual(expect.objectContaining(limit));
  expect(paths["/v1/cluster/snapshot"].get.security).toContainEqual({ token: ["admin"] });
});

test.each<[string, string, number, object?]>([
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
  ["get", "/v1/cluster/members", 200],
  ["post", "/v1/cluster/members", 400, { id: "not valid", http: "h:1" }],
  ["patch", "/v1/cluster/members/{id}", 400, { priority: 101 }],
  ["post", "/v1/cluster/snapshot", 200, {}],
  ["get", "/v1/status", 200],
  ["get", "/v1/status/usage", 200],
  ["get", "/v1/data", 200],
  ["get", "/v1/status/leader", 200],
  ["get", "/v1/status/minute", 200],
  ["get", "/livez", 200],
])(
  "%s %s responds with %i to %j, as the document describes",
  async (method, path, status, body?) => {
    const { requestBody, responses } = paths[path][method];
    const reply = await cluster.request(
      "n1",
      method.toUpperCase(),
      path.replace(/{\w+}/, "n1"),
      body && { body },
    );
    expect(reply.status).toBe(status);
    expect(ajv.validate(requestBody?.content["application/json"].schema ?? {}, body)).toBe(
      status !== 400,
    );
    const { content } = responses[status] ?? components.responses.Problem;
    ajv.validate(content[reply.headers.get("content-type") ?? ""].schema, reply.json);
    expect(ajv.errors).toBeNull();
  },
);
