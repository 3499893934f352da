// The routes of the sample service. Through them, tests reach the middleware and the helpers.

import { type Context, Hono } from "hono";
import * as v from "valibot";
import {
  callersOf,
  nameParam,
  operation,
  requestError,
  respond,
  respondEmpty,
  storableJson,
  streamWatch,
  validateJson,
} from "../../src/http/index.ts";
import { sampleState } from "./sample-state.ts";

const { call, read } = callersOf(sampleState);
const reads = operation({ summary: "Read", kind: "read", responses: {} });
const writes = operation({ summary: "Write", kind: "write", responses: {} });
const watches = operation({ summary: "Watch", kind: "watch", responses: {} });
const increment = validateJson({ by: v.optional(v.number(), 1) });
const newValue = validateJson({ value: storableJson, expected: v.optional(v.number()) });

export const sampleRoutes: Hono = new Hono();

sampleRoutes.get("/v1/counters", reads, async (c) => respond(c, await read.counters.list({}, c)));

sampleRoutes.get("/v1/counters/:name", reads, async (c) => {
  const name = nameParam(c, "name");
  return respondIfFound(c, name, await read.counters.get(name, c));
});

sampleRoutes.post("/v1/counters/:name/increments", writes, increment, async (c) => {
  const name = nameParam(c, "name");
  const value = await call.counters.add({ name, ...c.req.valid("json") }, c);
  return respond(c, { name, value });
});

sampleRoutes.delete("/v1/counters/:name", writes, async (c) => {
  await call.counters.delete(nameParam(c, "name"), c);
  return respondEmpty(c);
});

sampleRoutes.get("/v1/registers/:key", reads, async (c) => {
  const key = nameParam(c, "key");
  return respondIfFound(c, key, await read.registers.get(key, c));
});

sampleRoutes.put("/v1/registers/:key", writes, newValue, async (c) => {
  const input = { key: nameParam(c, "key"), ...c.req.valid("json") };
  const { created } = await call.registers.set(input, c);
  return respond(c, input, created ? 201 : 200);
});

sampleRoutes.post("/v1/registers/:key/compare-and-set", writes, newValue, async (c) => {
  const input = { key: nameParam(c, "key"), ...c.req.valid("json") };
  return respond(c, await call.registers.set(input, c));
});

sampleRoutes.delete("/v1/registers/:key", writes, async (c) => {
  await call.registers.delete(nameParam(c, "key"), c);
  return respondEmpty(c);
});

sampleRoutes.get("/v1/watch", watches, (c) => {
  const { counter, register } = c.req.query();
  const name = counter ?? register;
  const path = counter === undefined ? "registers.get" : "counters.get";
  return streamWatch(c, { path, input: name }, (value) => ({ name, value }));
});

function respondIfFound(c: Context, name: string, value: unknown): Response {
  if (value === undefined) throw requestError("QUORATE_NOT_FOUND", `There is no ${name}.`);
  return respond(c, { name, value });
}
