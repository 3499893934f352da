// Routes under `/v1/counters`.

import { QuorateError } from "@quorate/contracts";
import {
  callersOf,
  Hono,
  nameParam,
  operation,
  optional,
  pageQuery,
  respond,
  respondEmpty,
  responseSchema,
  validateQuery,
} from "@quorate/server/http";
// oxlint-disable-next-line no-restricted-imports -- only needed so that `{}` can retry `{"by": 1}`
import { scopeOf } from "@quorate/server/http/internal";
import type { Page } from "@quorate/state";
import * as v from "valibot";
import { addFields, counters } from "../state/counters.ts";
import { inputOf, readFields } from "./input.ts";
import { deletionBody, deletionQuery, deletionResponses } from "./prefix-deletion.ts";

const { call, read } = callersOf({ counters });

const counter = { name: v.string(), value: v.pipe(v.number(), v.integer()) };
const page = { counters: v.array(v.object(counter)), next: v.nullable(v.string()) };
const remainingMs = optional(v.number(), "Milliseconds until the counter expires.");
const responses = { 200: responseSchema(counter) };

/** The fields in watch events, for a single counter and for a page of counters. */
export const counterEvents = [{ ...counter, value: v.optional(counter.value) }, page];

export const counterRoutes: Hono = new Hono();

counterRoutes.get(
  "/",
  operation({ summary: "List counters", kind: "read", responses: { 200: responseSchema(page) } }),
  validateQuery(pageQuery),
  async (c) => respond(c, counterPage(await read.counters.list(c.req.valid("query"), c))),
);

counterRoutes.delete(
  "/",
  operation({
    summary: "Atomically delete a page of counters that match a prefix",
    kind: "write",
    responses: deletionResponses,
  }),
  validateQuery(deletionQuery),
  async (c) => respond(c, deletionBody(await call.counters.deletePrefix(c.req.valid("query"), c))),
);

counterRoutes.get(
  "/:name",
  operation({
    summary: "Read a counter",
    kind: "read",
    responses: { 200: responseSchema({ ...counter, remainingMs }) },
  }),
  async (c) => {
    const name = nameParam(c, "name");
    const found = await read.counters.inspect(name, c);
    if (found !== undefined) return respond(c, { name, ...found });
    throw new QuorateError<string>({
      code: "QUORATE_NOT_FOUND",
      message: "The counter doesn't exist.",
      hint: "Check the name. A counter is created the first time it's incremented.",
      outcome: "none",
    });
  },
);

counterRoutes.post(
  "/:name/increments",
  operation({ summary: "Add to a counter", kind: "write", body: addFields, responses }),
  async (c) => {
    const name = nameParam(c, "name");
    // Fill in the default here so that `{}` and `{"by": 1}` count as the same request when an
    // idempotency key is reused.
    scopeOf(c).isBodyInCall = true;
    const body = { by: 1, ...(await readFields(c)) };
    const value = await call.counters.add(inputOf(body, { name }), c);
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
