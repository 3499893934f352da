// The routes of counters.

import { QuorateError } from "@quorate/contracts";
import { answerSchema, type DeclareRoutes, pageQuery, requestError } from "@quorate/server/http";
import type { Page } from "@quorate/state";
import * as v from "valibot";
import type { counters } from "../state/counters.ts";

const counter = { name: v.string(), value: v.pipe(v.number(), v.integer()) };
const page = { counters: v.array(v.object(counter)), next: v.nullable(v.string()) };
/** The members of the events of one counter, and of a page. */
export const counterEvents = [{ ...counter, value: v.optional(counter.value) }, page];

// 1e999 is an integer too: it is refused because of its size.
export const integer = v.pipe(
  v.number(notInteger),
  v.toMinValue(-1e308),
  v.toMaxValue(1e308),
  v.integer(notInteger),
);
const responses = { 200: answerSchema(counter) };
const operations = {
  list: {
    summary: "List counters",
    kind: "read",
    query: pageQuery,
    responses: { 200: answerSchema(page) },
  },
  get: { summary: "Read a counter", kind: "read", responses },
  add: {
    summary: "Add to a counter",
    kind: "write",
    body: { by: v.optional(integer, 1) },
    responses,
  },
  delete: { summary: "Delete a counter", kind: "write", responses: { 204: null } },
} as const;

export const counterRoutes: DeclareRoutes<{ counters: typeof counters }> = (http, call, read) => {
  http.get("/v1/counters", operations.list, async (exchange, request) =>
    exchange.answer(counterPage(await read.counters.list(request, exchange))),
  );
  http.get("/v1/counters/:name", operations.get, async (exchange) => {
    const name = exchange.parameter("name");
    const value = await read.counters.get(name, exchange);
    if (value !== undefined) return exchange.answer({ name, value });
    const hint = "Check the name; a counter exists after its first increment.";
    throw new QuorateError<string>({
      code: "QUORATE_NOT_FOUND",
      message: "There is no such counter.",
      hint,
    });
  });
  http.post("/v1/counters/:name/increments", operations.add, async (exchange, { by }) => {
    const name = exchange.parameter("name");
    if (!Number.isSafeInteger(by)) {
      throw requestError("QUORATE_COUNTER_RANGE", 'The member "by" is beyond ±(2^53−1).', {
        field: "by",
      });
    }
    return exchange.answer({ name, value: await call.counters.add({ name, by }, exchange) });
  });
  http.delete("/v1/counters/:name", operations.delete, async (exchange) => {
    await call.counters.delete({ name: exchange.parameter("name") }, exchange);
    return exchange.emptyAnswer();
  });
};

export function counterPage({ entries, next }: Page<number>): object {
  return { counters: entries.map(([name, value]) => ({ name, value })), next: next ?? null };
}

function notInteger({ input }: { readonly input: unknown }): string {
  const type = Array.isArray(input)
    ? "an array"
    : `${typeof input === "object" ? "an" : "a"} ${typeof input}`;
  return `must be an integer, found ${input === null || typeof input === "number" ? String(input) : type}`;
}
