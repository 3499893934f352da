// `POST /v1/batch` applies several writes in one request. If `atomic` is set, either all of them
// take effect or none do.

import {
  type Call,
  callBatch,
  Hono,
  operation,
  optional,
  rejectionFields,
  respond,
  responseSchema,
  storableJson,
  validateJson,
} from "@quorate/server/http";

import * as v from "valibot";
import { setCounterFields } from "../state/counters.ts";
import { addFields } from "../state/increments.ts";
import { compareFields, setFields, type Written } from "../state/registers.ts";
import { describeIncrements, incrementCall } from "./increments.ts";
import { hasFewFields, inputOf, tooManyFields } from "./input.ts";

const maxWrites = 1000;

const flag = v.boolean("must be true or false");
const atomic = optional(
  flag,
  "If true, one rejected write rolls back the whole batch. Required for `check` steps. " +
    "Defaults to false.",
);
const ifAbsent = optional(flag, "Requires that the register doesn't exist.");
const ifMatch = optional(
  v.pipe(v.number("must be a revision number"), v.safeInteger("must be a revision number")),
  "Requires the register to be at this revision.",
);
const name = v.string();
const conditional = { key: name, ifMatch, ifAbsent };
const value = optional(storableJson, "Requires the register to have this value.");

/**
 * Maps each write type to the command that implements it and the fields to list in the OpenAPI
 * document.
 */
const types = {
  increment: { path: "counters.add", fields: { name, ...addFields } },
  put: { path: "registers.set", fields: { ...conditional, ...setFields } },
  "compare-and-set": { path: "registers.compareAndSet", fields: { key: name, ...compareFields } },
  delete: { path: "registers.delete", fields: { key: name, ifMatch } },
  "set-counter": { path: "counters.set", fields: { name, ...setCounterFields } },
  "delete-counter": { path: "counters.delete", fields: { name } },
  check: { path: "registers.check", fields: { ...conditional, value } },
};
const described = Object.entries(types).map(([type, { fields }]) =>
  v.strictObject({ type: v.literal(type), ...fields }),
);

const typeNames = Object.keys(types) as (keyof typeof types)[]; // a literal has no extra keys
const typeRule = `must be an object whose type is one of: ${typeNames.join(", ")}`;
/**
 * Only validates the fields that are specific to this route, since the commands validate the rest.
 */
const write = v.pipe(
  v.unknown(),
  v.check(hasFewFields, tooManyFields),
  v.looseObject({ type: v.picklist(typeNames, typeRule), ifMatch, ifAbsent }, typeRule),
  v.check(
    (each) => each.ifMatch === undefined || each.ifAbsent !== true,
    "can't have both `ifMatch` and `ifAbsent`",
  ),
);
type Write = v.InferOutput<typeof write>;

const result = v.looseObject({
  status: v.pipe(
    v.number(),
    v.description("The HTTP status this write would have returned as a separate request."),
  ),
  value: optional(
    storableJson,
    "The counter's new value, or the current value if a bound or a comparison failed.",
  ),
  added: optional(v.pipe(v.number(), v.integer()), "The amount that an increment added."),
  remainingMs: optional(v.number(), "Milliseconds until the counter expires."),
  revision: v.nullish(v.pipe(v.number(), v.integer())),
  code: optional(
    v.string(),
    "The error code. Only present if this write was rejected and had no effect.",
  ),
  detail: v.optional(v.string()),
});
export const batchRoutes: Hono = new Hono();

batchRoutes.post(
  "/",
  // Register the validator before `operation`, so that the OpenAPI document uses the more complete
  // `body` declared there.
  validateJson({ atomic, writes: listOf(write) }),
  operation({
    summary:
      "Apply a batch of writes in order; if `atomic` is set, either all of them take effect or " +
      "none do",
    kind: "write",
    body: { atomic, writes: listOf(v.variant("type", described)) },
    responses: { 200: responseSchema({ results: v.array(result) }) },
  }),
  async (c) => {
    const { writes: requested, ...options } = c.req.valid("json");
    const calls = requested.map(callOf);
    const completions = await callBatch(c, calls, options);
    const describe = await describeIncrements(c, calls);
    const results = requested.map(({ type }, position) => {
      const [call, completion] = [calls[position], completions[position]];
      if (completion?.status !== "fulfilled") return rejectionFields(completion?.reason);
      if (type !== "increment") return resultOf(type, completion.value);
      return { status: 200, ...(call && describe(call, completion.value)) };
    });
    return respond(c, { results });
  },
);

function listOf<Item extends v.GenericSchema>(item: Item) {
  const rule = `must be an array of 1 to ${maxWrites} writes`;
  return v.pipe(v.array(item, rule), v.minLength(1, rule), v.maxLength(maxWrites, rule));
}

/**
 * Converts a write to a command call. If the write has a condition that its type doesn't support,
 * the condition is left in the input so that the command rejects it.
 */
function callOf({ type, ...body }: Write): Call {
  const { path } = types[type];
  switch (type) {
    case "put":
    case "check": {
      const { ifMatch: revision, ifAbsent: isAbsent, ...others } = body;
      return { path, input: inputOf(others, { expected: isAbsent ? "none" : revision }) };
    }
    case "delete": {
      const { ifMatch: revision, ...others } = body;
      return { path, input: inputOf(others, { expected: revision }) };
    }
    case "increment":
      return incrementCall(body, {});
    case "compare-and-set":
    case "set-counter":
    case "delete-counter":
      return { path, input: inputOf(body, {}) };
  }
}

function resultOf(type: Exclude<Write["type"], "increment">, returned: unknown): object {
  switch (type) {
    case "set-counter":
      return { status: (returned as Pick<Written, "created">).created ? 201 : 200 };
    case "put":
    case "compare-and-set": {
      const { revision, created } = returned as Written; // both commands return this type
      return { status: created ? 201 : 200, revision };
    }
    case "check":
      return { status: 200, revision: returned ?? null };
    case "delete":
    case "delete-counter":
      return { status: 204 };
  }
}
