// Parses JSON requests in Hrana, the libsql protocol (see HRANA_3_SPEC.md in the libsql
// repository). Clients send null for missing fields, and the protocol requires unknown fields to be
// ignored.

import { messageOf, type QuorateError } from "@quorate/contracts";
import { requestError } from "@quorate/server/http";
import { findInexactNumber, isDeeperThan } from "@quorate/server/http/internal";
import * as v from "valibot";
import type { Value } from "../sql/statement.ts";

/** Determines whether a batch step runs. `step` is the index of an earlier step. */
export type Condition =
  | { readonly type: "ok" | "error"; readonly step: number }
  | { readonly type: "not"; readonly cond: Condition }
  | { readonly type: "and" | "or"; readonly conds: readonly Condition[] }
  | { readonly type: "is_autocommit" };

/** Either SQL text or the ID of some SQL that was previously stored on the stream. */
export type SqlSource = {
  readonly sql?: string | null | undefined;
  readonly sql_id?: number | null | undefined;
};

export type HranaStatement = SqlSource & {
  readonly args: readonly Value[];
  readonly named_args: readonly { readonly name: string; readonly value: Value }[];
  readonly want_rows: boolean;
};

export type HranaStep = {
  readonly condition?: Condition | null | undefined;
  readonly stmt: HranaStatement;
};

export type StreamRequest =
  | { readonly type: "execute"; readonly stmt: HranaStatement }
  | { readonly type: "batch"; readonly batch: { readonly steps: readonly HranaStep[] } }
  | ({ readonly type: "sequence" | "describe" } & SqlSource)
  | { readonly type: "store_sql"; readonly sql_id: number; readonly sql: string }
  | { readonly type: "close_sql"; readonly sql_id: number }
  | { readonly type: "close" | "get_autocommit" };

export type Cursor = {
  readonly baton?: string | null | undefined;
  readonly batch: { readonly steps: readonly HranaStep[] };
};

export type Pipeline = {
  readonly baton?: string | null | undefined;
  readonly requests: readonly StreamRequest[];
};

/** Limits JSON nesting, because deeply nested conditions could overflow the stack. */
const MAX_NESTING = 64;

const wholeNumber = v.pipe(v.number(), v.safeInteger());
const text = v.pipe(
  v.string(),
  v.transform((string) => string.toWellFormed()),
);
const integer = v.pipe(
  v.string(),
  v.regex(/^-?\d{1,19}$/, "expected a string containing a decimal integer"),
  v.transform((digits) => BigInt(digits)),
  v.check((number) => BigInt.asIntN(64, number) === number, "the integer doesn't fit in 64 bits"),
);
const bytes = v.pipe(
  v.string(),
  v.regex(/^[A-Za-z0-9+/]*={0,2}$/, "expected Base64"),
  v.transform((base64) => new Uint8Array(Buffer.from(base64, "base64"))),
);
const value = v.pipe(
  v.variant("type", [
    v.object({ type: v.literal("null") }),
    v.object({ type: v.literal("integer"), value: integer }),
    v.object({ type: v.literal("float"), value: v.number() }),
    v.object({ type: v.literal("text"), value: text }),
    v.object({ type: v.literal("blob"), base64: bytes }),
  ]),
  v.transform((typed): Value => {
    if (typed.type === "null") return null;
    return typed.type === "blob" ? typed.base64 : typed.value;
  }),
);

const source = { sql: v.nullish(text), sql_id: v.nullish(wholeNumber) };
const stmt = v.object({
  ...source,
  args: v.nullish(v.array(value), []),
  named_args: v.nullish(v.array(v.object({ name: text, value })), []),
  want_rows: v.nullish(v.boolean(), true),
});
const innerCondition = v.lazy(() => condition);
const condition: v.GenericSchema<Condition> = v.variant("type", [
  v.object({ type: v.picklist(["ok", "error"]), step: wholeNumber }),
  v.object({ type: v.literal("not"), cond: innerCondition }),
  v.object({ type: v.picklist(["and", "or"]), conds: v.array(innerCondition) }),
  v.object({ type: v.literal("is_autocommit") }),
]);
const steps = v.array(v.object({ condition: v.nullish(condition), stmt }));
const request = v.variant("type", [
  v.object({ type: v.literal("execute"), stmt }),
  v.object({ type: v.literal("batch"), batch: v.object({ steps }) }),
  v.object({ type: v.picklist(["sequence", "describe"]), ...source }),
  v.object({ type: v.literal("store_sql"), sql_id: wholeNumber, sql: text }),
  v.object({ type: v.literal("close_sql"), sql_id: wholeNumber }),
  v.object({ type: v.picklist(["close", "get_autocommit"]) }),
]);
const pipeline = v.object({ baton: v.nullish(v.string()), requests: v.array(request) });
const cursor = v.object({ baton: v.nullish(v.string()), batch: v.object({ steps }) });

const decoder = new TextDecoder("utf-8", { fatal: true });

/**
 * Parses a pipeline request. Throws `QUORATE_REQUEST_INVALID/json` for malformed JSON, or
 * `QUORATE_REQUEST_INVALID` for any other problem.
 */
export function parsePipeline(body: Uint8Array): Pipeline {
  return parse(pipeline, body);
}

/** Parses a cursor request. Throws the same errors as `parsePipeline`. */
export function parseCursor(body: Uint8Array): Cursor {
  return parse(cursor, body);
}

export function invalidRequest(message: string): QuorateError {
  return requestError("QUORATE_REQUEST_INVALID", message);
}

function parse<Body>(schema: v.GenericSchema<unknown, Body>, body: Uint8Array): Body {
  const parsed = v.safeParse(schema, parseJson(body), { abortEarly: true });
  if (parsed.success) return parsed.output;
  const [issue] = parsed.issues;
  throw invalidRequest(`${v.getDotPath(issue) ?? "request body"}: ${issue.message.slice(0, 256)}`);
}

function parseJson(body: Uint8Array): unknown {
  const json = orMalformed(() => decoder.decode(body));
  if (isDeeperThan(MAX_NESTING, json)) {
    throw invalidRequest(`the request body is nested more than ${MAX_NESTING} levels deep`);
  }
  const parsed: unknown = orMalformed(() => JSON.parse(json));
  // SQLite can store infinity, which JSON can only express as a number such as 1e999.
  const inexact = findInexactNumber(json, { allowsInfinity: true });
  if (inexact !== undefined) throw invalidRequest(inexact.message);
  return parsed;
}

function orMalformed<Result>(read: () => Result): Result {
  try {
    return read();
  } catch (error) {
    const message = `the request body isn't valid JSON: ${messageOf(error)}`;
    throw requestError("QUORATE_REQUEST_INVALID", message, { reason: "json" });
  }
}
