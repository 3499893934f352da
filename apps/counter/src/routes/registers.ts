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
import { maxTtlMs, ttlRule } from "../state/inputs.ts";
import type {
  ExpectedRevision,
  InspectedRegister,
  Register,
  registers,
  Revisions,
  Written,
} from "../state/registers.ts";

const notTtl = `must be ${ttlRule}`;
/** The member `ttlMs` of a write. */
export const timeToLive = optional(
  v.pipe(v.number(notTtl), v.integer(notTtl), v.minValue(1, notTtl), v.maxValue(maxTtlMs, notTtl)),
  "The register is deleted after this time, in ms. Without it, the register does not expire.",
);
const stored = v.object({
  key: v.string(),
  value: storableJson,
  revision: v.pipe(v.number(), v.integer()),
  ttlMs: optional(v.number(), "The time to live that the last write has given, in ms."),
});
const inspected = v.object({
  ...stored.entries,
  remainingMs: optional(v.number(), "The time until the register is deleted, in ms."),
});
const next = v.nullable(v.string());
const page = { registers: v.array(inspected), next };
/** A register after a write. Only `key` is present after its deletion. */
export const registerWrite = v.partial(stored, ["value", "revision"]);
/** The members of the events of one register, and of a page. */
export const registerEvents = [registerWrite.entries, { registers: v.array(stored), next }];

const found = answerSchema(inspected.entries);
const write = { kind: "write", responses: { 200: found, 201: found } } as const;
const comparison = {
  expected: optional(storableJson, "If absent, the register must not exist."),
  value: storableJson,
  ttlMs: timeToLive,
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
    body: { value: storableJson, ttlMs: timeToLive },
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
    exchange.answer(registerPage(await read.registers.inspectPage(request, exchange))),
  );
  http.get("/v1/registers/:key", operations.get, async (exchange) => {
    const key = exchange.parameter("key");
    const register = await read.registers.inspect(key, exchange);
    if (register === undefined)
      throw requestError("QUORATE_NOT_FOUND", "There is no such register.");
    return answer(exchange, key, register);
  });
  http.put("/v1/registers/:key", operations.set, (exchange, { value, ttlMs, ...headers }) => {
    const input = { key: exchange.parameter("key"), value, ttlMs, ...conditionOf(headers) };
    return written(exchange, input, call.registers.set(input, exchange));
  });
  http.post("/v1/registers/:key/compare-and-set", operations.compare, (exchange, body) => {
    const { expected, value, ttlMs } = body;
    const input = { key: exchange.parameter("key"), value, ttlMs, expected };
    return written(exchange, input, call.registers.compareAndSet(input, exchange));
  });
  http.delete("/v1/registers/:key", operations.delete, async (exchange, headers) => {
    const input = { key: exchange.parameter("key"), ...conditionOf(headers) };
    await withRevision(exchange, call.registers.delete(input, exchange));
    return exchange.emptyAnswer();
  });
};

export function registerPage(listed: Page<InspectedRegister>): object {
  const all = listed.entries.map(([key, register]) => ({ key, ...register }));
  return { registers: all, next: listed.next ?? null };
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
  const ofNumbers = tags.filter((tag) => /^"(0|[1-9]\d*)"$/.test(tag));
  return ofNumbers.map((tag) => Number(tag.slice(1, -1))).filter(Number.isSafeInteger);
}

async function written(
  exchange: Exchange,
  { key, value, ttlMs }: { key: string; value: Register["value"]; ttlMs: number | undefined },
  writing: Promise<Written>,
): Promise<Response> {
  const { revision, created } = await withRevision(exchange, writing);
  const expiry = ttlMs !== undefined && { ttlMs };
  return answer(exchange, key, { value, revision, ...expiry }, created ? 201 : 200);
}

function answer(
  exchange: Exchange,
  key: string,
  register: InspectedRegister,
  status?: number,
): Response {
  exchange.headers["etag"] = `"${register.revision}"`;
  return exchange.answer({ key, ...register }, status);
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
