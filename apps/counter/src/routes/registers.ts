// Routes under `/v1/registers`. A register's revision is used as its ETag.

import { QuorateError } from "@quorate/contracts";
import {
  callersOf,
  conditionsOf,
  Hono,
  nameParam,
  operation,
  optional,
  pageQuery,
  requestError,
  respond,
  respondEmpty,
  responseSchema,
  storableJson,
  type Tags,
  validateQuery,
} from "@quorate/server/http";
import type { Page } from "@quorate/state";
import type { Context } from "hono";
import * as v from "valibot";
import type { ExpectedRevision, Revisions } from "../state/conditions.ts";
import {
  compareFields,
  type InspectedRegister,
  registers,
  setFields,
  type Write,
  type Written,
} from "../state/registers.ts";
import { inputOf, readFields } from "./input.ts";
import { deletionBody, deletionQuery, deletionResponses } from "./prefix-deletion.ts";

const { call, read } = callersOf({ registers });

const stored = v.object({
  key: v.string(),
  value: storableJson,
  revision: v.pipe(v.number(), v.integer()),
  ttlMs: optional(v.number(), "The TTL set by the most recent write, in milliseconds."),
});
const inspected = v.object({
  ...stored.entries,
  remainingMs: optional(v.number(), "Milliseconds until the register expires."),
});
const next = v.nullable(v.string());
const page = { registers: v.array(inspected), next };
/** A register's state after a write. If the register was deleted, only `key` is present. */
export const registerWrite = v.partial(stored, ["value", "revision"]);
/** The fields in watch events, for a single register and for a page of registers. */
export const registerEvents = [registerWrite.entries, { registers: v.array(stored), next }];

const found = responseSchema(inspected.entries);
const writeResponses = { 200: found, 201: found };

export const registerRoutes: Hono = new Hono();

registerRoutes.get(
  "/",
  operation({ summary: "List registers", kind: "read", responses: { 200: responseSchema(page) } }),
  validateQuery(pageQuery),
  async (c) => respond(c, registerPage(await read.registers.inspectPage(c.req.valid("query"), c))),
);

registerRoutes.delete(
  "/",
  operation({
    summary: "Atomically delete a page of registers that match a prefix",
    kind: "write",
    responses: deletionResponses,
  }),
  validateQuery(deletionQuery),
  async (c) => respond(c, deletionBody(await call.registers.deletePrefix(c.req.valid("query"), c))),
);

registerRoutes.get(
  "/:key",
  operation({ summary: "Read a register", kind: "read", responses: { 200: found } }),
  async (c) => {
    const key = nameParam(c, "key");
    const register = await read.registers.inspect(key, c);
    if (register === undefined) {
      throw requestError("QUORATE_NOT_FOUND", "The register doesn't exist.");
    }
    return respond(c, { key, ...register }, 200, { etag: etagOf(register.revision) });
  },
);

registerRoutes.put(
  "/:key",
  operation({
    summary: "Set a register",
    kind: "write",
    evaluatesConditions: true,
    body: setFields,
    responses: writeResponses,
  }),
  async (c) => {
    const body = await readFields(c);
    const input = inputOf(body, { key: nameParam(c, "key"), expected: conditionOf(c) });
    const written = await withEtagOnRejection(c, call.registers.set(input, c));
    return respondToWrite(c, input, written);
  },
);

registerRoutes.post(
  "/:key/compare-and-set",
  operation({
    summary: "Set a register if it has the expected value",
    kind: "write",
    body: compareFields,
    responses: writeResponses,
  }),
  async (c) => {
    const input = inputOf(await readFields(c), { key: nameParam(c, "key") });
    const written = await withEtagOnRejection(c, call.registers.compareAndSet(input, c));
    return respondToWrite(c, input, written);
  },
);

registerRoutes.delete(
  "/:key",
  operation({
    summary: "Delete a register",
    kind: "write",
    evaluatesConditions: true,
    responses: { 204: null },
  }),
  async (c) => {
    const input = { key: nameParam(c, "key"), expected: conditionOf(c) };
    await withEtagOnRejection(c, call.registers.delete(input, c));
    return respondEmpty(c);
  },
);

export function registerPage(listed: Page<InspectedRegister>): object {
  const all = listed.entries.map(([key, register]) => ({ key, ...register }));
  return { registers: all, next: listed.next ?? null };
}

/** Converts the `If-Match` and `If-None-Match` headers to a command's `expected` field. */
function conditionOf(c: Context): ExpectedRevision | undefined {
  const { match, noneMatch } = conditionsOf(c);
  if (match === undefined && noneMatch === undefined) return undefined;
  const expected: { oneOf?: Revisions; noneOf?: Revisions } = {};
  if (match !== undefined) expected.oneOf = revisionsOf(match);
  if (noneMatch !== undefined) expected.noneOf = revisionsOf(noneMatch);
  return expected;
}

/**
 * Converts ETags to revisions. ETags are compared as strings, so `"02"` must not match revision 2.
 */
function revisionsOf(tags: Tags): Revisions {
  if (tags === "any") return tags;
  const ofNumbers = tags.filter((tag) => /^"(0|[1-9]\d*)"$/.test(tag));
  return ofNumbers.map((tag) => Number(tag.slice(1, -1))).filter(Number.isSafeInteger);
}

function respondToWrite(
  c: Context,
  { key, value, ttlMs }: Write,
  { revision, created }: Written,
): Response {
  const status = created ? 201 : 200;
  return respond(c, { key, value, revision, ttlMs }, status, { etag: etagOf(revision) });
}

/** If the write fails its precondition, adds the register's current ETag to the error response. */
async function withEtagOnRejection<T>(c: Context, writing: Promise<T>): Promise<T> {
  try {
    return await writing;
  } catch (error) {
    const revision = error instanceof QuorateError ? error.details["revision"] : undefined;
    if (typeof revision === "number") c.header("etag", etagOf(revision));
    throw error;
  }
}

function etagOf(revision: number): string {
  return `"${revision}"`;
}
