// The routes of registers.

import { QuorateError } from "@quorate/contracts";
import {
  answerSchema,
  conditionHeaders,
  conditionsOf,
  type DeclareRoutes,
  type Exchange,
  optional,
  pageQuery,
  requestError,
  storableJson,
  type Tags,
} from "@quorate/server/http";
import type { Page } from "@quorate/state";
import * as v from "valibot";
import type {
  ExpectedRevision,
  Register,
  registers,
  Revisions,
  Written,
} from "../state/registers.ts";

const stored = v.object({
  key: v.string(),
  value: storableJson,
  revision: v.pipe(v.number(), v.integer()),
});
const page = { registers: v.array(stored), next: v.nullable(v.string()) };
/** The members of the events of one register, and of a page. */
export const registerEvents = [v.partial(stored, ["value", "revision"]).entries, page];

const found = answerSchema(stored.entries);
const write = { kind: "write", responses: { 200: found, 201: found } } as const;
const comparison = {
  expected: optional(storableJson, "If absent, the register must not exist."),
  value: storableJson,
};
const operations = {
  list: {
    summary: "List registers",
    kind: "read",
    query: pageQuery,
    responses: { 200: answerSchema(page) },
  },
  get: { summary: "Read a register", kind: "read", responses: { 200: found } },
  set: {
    ...write,
    summary: "Set a register",
    headers: conditionHeaders,
    body: { value: storableJson },
  },
  compare: { ...write, summary: "Set a register if it has the expected value", body: comparison },
  delete: {
    summary: "Delete a register",
    kind: "write",
    headers: conditionHeaders,
    responses: { 204: null },
  },
} as const;

export const registerRoutes: DeclareRoutes<{ registers: typeof registers }> = (
  http,
  call,
  read,
) => {
  http.get("/v1/registers", operations.list, async (exchange, request) =>
    exchange.answer(registerPage(await read.registers.list(request, exchange))),
  );
  http.get("/v1/registers/:key", operations.get, async (exchange) => {
    const key = exchange.parameter("key");
    const register = await read.registers.get(key, exchange);
    if (register === undefined)
      throw requestError("QUORATE_NOT_FOUND", "There is no such register.");
    return answer(exchange, key, register);
  });
  http.put("/v1/registers/:key", operations.set, (exchange, { value, ...headers }) => {
    const input = { key: exchange.parameter("key"), value, ...conditionOf(headers) };
    return written(exchange, input, call.registers.set(input, exchange));
  });
  http.post(
    "/v1/registers/:key/compare-and-set",
    operations.compare,
    (exchange, { expected, value }) => {
      const input = {
        key: exchange.parameter("key"),
        value,
        ...(expected !== undefined && { expected }),
      };
      return written(exchange, input, call.registers.compareAndSet(input, exchange));
    },
  );
  http.delete("/v1/registers/:key", operations.delete, async (exchange, headers) => {
    const input = { key: exchange.parameter("key"), ...conditionOf(headers) };
    await withRevision(exchange, call.registers.delete(input, exchange));
    return exchange.emptyAnswer();
  });
};

export function registerPage({ entries, next }: Page<Register>): object {
  return {
    registers: entries.map(([key, { value, revision }]) => ({ key, value, revision })),
    next: next ?? null,
  };
}

function conditionOf(headers: Parameters<typeof conditionsOf>[0]): { expected?: ExpectedRevision } {
  const { match, noneMatch } = conditionsOf(headers);
  if (match === undefined && noneMatch === undefined) return {};
  const expected = {
    ...(match !== undefined && { oneOf: revisionsOf(match) }),
    ...(noneMatch !== undefined && { noneOf: revisionsOf(noneMatch) }),
  };
  return { expected };
}

/** Tags are compared as strings: `"02"` is not the tag of any revision. */
function revisionsOf(tags: Tags): Revisions {
  if (tags === "any") return tags;
  const ofRevisions = tags.filter((tag) => /^"(0|[1-9]\d{0,14})"$/.test(tag));
  return ofRevisions.map((tag) => Number(tag.slice(1, -1)));
}

async function written(
  exchange: Exchange,
  { key, value }: { readonly key: string; readonly value: Register["value"] },
  writing: Promise<Written>,
): Promise<Response> {
  const { revision, created } = await withRevision(exchange, writing);
  return answer(exchange, key, { value, revision }, created ? 201 : 200);
}

function answer(
  exchange: Exchange,
  key: string,
  { value, revision }: Register,
  status?: number,
): Response {
  exchange.headers["etag"] = `"${revision}"`;
  return exchange.answer({ key, value, revision }, status);
}

/** The refusal of a write has the present revision in a header, too. */
async function withRevision<T>(exchange: Exchange, writing: Promise<T>): Promise<T> {
  try {
    return await writing;
  } catch (error) {
    const revision = error instanceof QuorateError ? error.details["revision"] : undefined;
    if (typeof revision === "number") exchange.headers["etag"] = `"${revision}"`;
    throw error;
  }
}
