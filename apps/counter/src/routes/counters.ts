// The routes below `/v1/counters`.

import { QuorateError } from "@quorate/contracts";
import {
  respond,
  responseSchema,
  callersOf,
  respondEmpty,
  nameParam,
  operation,
  pageQuery,
  requestError,
  validateJson,
  validateQuery,
} from "@quorate/server/http";
import type { Page } from "@quorate/state";
import { Hono } from "hono";
import * as v from "valibot";
import { counters } from "../state/counters.ts";

const { call, read } = callersOf({ counters });

const counter = { name: v.string(), value: v.pipe(v.number(), v.integer()) };
const page = { counters: v.array(v.object(counter)), next: v.nullable(v.string()) };
const responses = { 200: responseSchema(counter) };

/** The fields of a watch's events: for one counter, and for a page of counters. */
export const counterEvents = [{ ...counter, value: v.optional(counter.value) }, page];

/** JSON reads 1e999 as Infinity. Clamping lets the route reject it for its size, not its type. */
export const integer = v.pipe(
  v.number(notInteger),
  v.toMinValue(-1e308),
  v.toMaxValue(1e308),
  v.integer(notInteger),
);

export const counterRoutes: Hono = new Hono();

counterRoutes.get(
  "/",
  operation({ summary: "List counters", kind: "read", responses: { 200: responseSchema(page) } }),
  validateQuery(pageQuery),
  async (c) => respond(c, counterPage(await read.counters.list(c.req.valid("query"), c))),
);

counterRoutes.get(
  "/:name",
  operation({ summary: "Read a counter", kind: "read", responses }),
  async (c) => {
    const name = nameParam(c, "name");
    const value = await read.counters.get(name, c);
    if (value !== undefined) return respond(c, { name, value });
    throw new QuorateError<string>({
      code: "QUORATE_NOT_FOUND",
      message: "There is no such counter.",
      hint: "Check the name; a counter exists after its first increment.",
      outcome: "none",
    });
  },
);

counterRoutes.post(
  "/:name/increments",
  operation({ summary: "Add to a counter", kind: "write", responses }),
  validateJson({ by: v.optional(integer, 1) }),
  async (c) => {
    const name = nameParam(c, "name");
    const { by } = c.req.valid("json");
    if (!Number.isSafeInteger(by)) {
      const message = 'The field "by" is beyond ±(2^53−1).';
      throw requestError("QUORATE_COUNTER_RANGE", message, { field: "by" });
    }
    const value = await call.counters.add({ name, by }, c);
    return respond(c, { name, value });
  },
);

counterRoutes.delete(
  "/:name",
  operation({ summary: "Delete a counter", kind: "write", responses: { 204: null } }),
  async (c) => {
    await call.counters.delete({ name: nameParam(c, "name") }, c);
    return respondEmpty(c);
  },
);

export function counterPage({ entries, next }: Page<number>): object {
  return { counters: entries.map(([name, value]) => ({ name, value })), next: next ?? null };
}

function notInteger({ input }: { readonly input: unknown }): string {
  return `must be an integer, found ${describeValue(input)}`;
}

function describeValue(value: unknown): string {
  if (value === null || typeof value === "number") return String(value);
  if (Array.isArray(value)) return "an array";
  return typeof value === "object" ? "an object" : `a ${typeof value}`;
}
