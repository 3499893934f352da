// `POST /v1/batch`: many writes in one request. They run in order, and each has its own result.

import {
  respond,
  responseSchema,
  type Call,
  callBatch,
  operation,
  optional,
  rejectionFields,
  storableJson,
  validateJson,
} from "@quorate/server/http";

import { Hono } from "hono";
import * as v from "valibot";
import { isName, nameRule } from "../state/inputs.ts";
import type { Written } from "../state/registers.ts";
import { integer } from "./counters.ts";
import { timeToLive } from "./registers.ts";

const maxWrites = 1000;

const name = v.pipe(
  v.string("must be a string"),
  // URLs cannot carry "." and "..", so no other route could read them.
  v.check(
    (text) => isName(text) && text.isWellFormed() && text !== "." && text !== "..",
    `must have ${nameRule.minBytes} to ${nameRule.maxBytes} bytes of UTF-8, and not be . or ..`,
  ),
);
const ifMatch = optional(
  v.pipe(v.number("must be a revision, as a number"), v.safeInteger("must be a revision")),
  "Only if the register has this revision.",
);
const ifAbsent = optional(v.boolean("must be true or false"), "Only if it does not exist.");
const put = { key: name, value: storableJson, ttlMs: timeToLive };
const expected = optional(storableJson, "If absent, the register must not exist.");
const kinds = v.variant(
  "type",
  [
    writeOf("increment", { name, by: v.optional(integer, 1) }),
    writeOf("put", { ...put, ifMatch, ifAbsent }),
    writeOf("compare-and-set", { ...put, expected }),
    writeOf("delete", { key: name, ifMatch }),
    writeOf("delete-counter", { name }),
  ],
  "must be an object with the type increment, put, compare-and-set, delete or delete-counter",
);
type Write = v.InferOutput<typeof kinds>;

const write = v.pipe(
  kinds,
  v.check(
    (each) => each.type !== "put" || each.ifMatch === undefined || each.ifAbsent !== true,
    "has both ifMatch and ifAbsent",
  ),
);
const countRule = `must be an array of 1 to ${maxWrites} writes`;
const writes = v.pipe(
  v.array(write, countRule),
  v.minLength(1, countRule),
  v.maxLength(maxWrites, countRule),
);
const result = v.looseObject({
  status: v.pipe(v.number(), v.description("The status that this write alone would have.")),
  value: optional(storableJson, "The counter after an increment, or the value that differs."),
  revision: v.nullish(v.number()),
  code: optional(v.string(), "Present if this write was rejected, and had no effect."),
  detail: v.optional(v.string()),
});
export const batchRoutes: Hono = new Hono();

batchRoutes.post(
  "/",
  operation({
    summary: "Make many writes in order. A rejected write does not undo the others.",
    kind: "write",
    responses: { 200: responseSchema({ results: v.array(result) }) },
  }),
  validateJson({ writes }),
  async (c) => {
    const requested = c.req.valid("json").writes;
    const completions = await callBatch(c, requested.map(callOf));
    const results = requested.map((each, position) => {
      const completion = completions[position];
      return completion?.status === "fulfilled"
        ? resultOf(each, completion.value)
        : rejectionFields(completion?.reason);
    });
    return respond(c, { results });
  },
);

/** A misspelled condition must not be ignored, so unknown fields are rejected. */
function writeOf<Type extends string, Members extends v.ObjectEntries>(
  type: Type,
  members: Members,
) {
  return v.strictObject({ type: v.literal(type), ...members }, (issue) =>
    issue.expected === "never" ? "is unknown" : "is missing",
  );
}

function callOf(each: Write): Call {
  switch (each.type) {
    case "increment":
      return { path: "counters.add", input: { name: each.name, by: each.by } };
    case "delete-counter":
      return { path: "counters.delete", input: { name: each.name } };
    case "put": {
      const { key, value, ttlMs } = each;
      const revision = each.ifAbsent === true ? "none" : each.ifMatch;
      return { path: "registers.set", input: { key, value, ttlMs, expected: revision } };
    }
    case "compare-and-set": {
      const { type: _type, ...input } = each;
      return { path: "registers.compareAndSet", input };
    }
    case "delete":
      return { path: "registers.delete", input: { key: each.key, expected: each.ifMatch } };
  }
}

function resultOf({ type }: Write, returned: unknown): object {
  switch (type) {
    case "increment":
      return { status: 200, value: returned };
    case "put":
    case "compare-and-set": {
      const { revision, created } = returned as Written; // both commands return this type
      return { status: created ? 201 : 200, revision };
    }
    case "delete":
    case "delete-counter":
      return { status: 204 };
  }
}
