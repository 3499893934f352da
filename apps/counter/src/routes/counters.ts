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
import { callCommand, scopeOf } from "@quorate/server/http/internal";
import type { Page } from "@quorate/state";
import * as v from "valibot";
import { counters, setCounterFields } from "../state/counters.ts";
import { addFields } from "../state/increments.ts";
import { describeIncrements, incrementCall } from "./increments.ts";
import { inputOf, readFields } from "./input.ts";
import { deletionBody, deletionQuery, deletionResponses } from "./prefix-deletion.ts";

const { call, read } = callersOf({ counters });

const counter = { name: v.string(), value: v.pipe(v.number(), v.integer()) };
const page = { counters: v.array(v.object(counter)), next: v.nullable(v.string()) };
const remainingMs = optional(v.number(), "Milliseconds until the counter expires.");
const added = v.pipe(v.number(), v.integer(), v.description("The amount that was added."));
const withTtl = responseSchema({ ...counter, remainingMs });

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
    responses: { 200: withTtl },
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
  operation({
    summary: "Add to a counter, or get a 412 with its `value` and `remainingMs` at a bound",
    kind: "write",
    body: addFields,
    responses: { 200: responseSchema({ ...counter, added, remainingMs }) },
  }),
  async (c) => {
    const name = nameParam(c, "name");
    scopeOf(c).isBodyInCall = true;
    const increment = incrementCall(await readFields(c), { name });
    const returned = await callCommand(c, increment);
    const describe = await describeIncrements(c, [increment]);
    return respond(c, { name, ...describe(increment, returned) });
  },
);

counterRoutes.put(
  "/:name",
  operation({
    summary: "Set a counter",
    kind: "write",
    body: setCounterFields,
    responses: { 200: withTtl, 201: withTtl },
  }),
  async (c) => {
    const input = inputOf(await readFields(c), { name: nameParam(c, "name") });
    const { created } = await call.counters.set(input, c);
    const { name, value, ttlMs } = input;
    return respond(c, { name, value, remainingMs: ttlMs }, created ? 201 : 200);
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
