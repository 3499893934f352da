// Hono validators for query parameters and JSON bodies. They reject invalid requests with an error
// that names the offending field, and add their schemas to the OpenAPI document.

import type { StandardSchema } from "@quorate/state";
import { validateInput } from "@quorate/state/internal";
import type { Context, Env, MiddlewareHandler } from "hono";
import { validator } from "hono/validator";
import type { JsonValue } from "../../json/json-value.ts";
import { badRequest } from "../responses/problem.ts";
import { declaring, type Fields } from "../route-list.ts";
import { readBody } from "./body.ts";
import { checkSchemas } from "./schemas.ts";

/** Maps each field name to its schema's output type. */
type ValuesOf<F extends Fields> = {
  readonly [Name in keyof F]: NonNullable<F[Name]["~standard"]["types"]>["output"];
};

/** Middleware that makes the validated fields available through `c.req.valid(target)`. */
type Validator<Target extends string, F extends Fields> = MiddlewareHandler<
  Env,
  string,
  { out: Record<Target, ValuesOf<F>> }
>;

type JsonObject = { readonly [key: string]: JsonValue };

/**
 * Validates query parameters and makes them available as `c.req.valid("query")`. Each schema
 * receives its value as a string.
 */
export function validateQuery<F extends Fields>(fields: F): Validator<"query", F> {
  checkSchemas(fields);
  const parse = (_all: unknown, c: Context): object => checkQuery(c, fields);
  const middleware: MiddlewareHandler = validator("query", parse);
  return declaring({ query: fields }, middleware);
}

/**
 * Validates a JSON object body of up to 1 MiB and makes it available as `c.req.valid("json")`.
 * Unknown fields are rejected. The body can be empty if every field is optional.
 */
export function validateJson<F extends Fields>(fields: F): Validator<"json", F> {
  checkSchemas(fields);
  const names = Object.keys(fields);
  const mayBeEmpty = Object.values(fields).every(isOptional);
  // Don't use Hono's `validator("json")`, which ignores bodies with other content types and rounds
  // 64-bit integers.
  return declaring<MiddlewareHandler>({ body: fields }, async (c, next) => {
    const members = membersOf(await readBody(c, { mayBeEmpty }), names);
    const valueOf = (name: string) => (Object.hasOwn(members, name) ? members[name] : undefined);
    c.req.addValidatedData("json", checkFields(fields, "field", valueOf));
    await next();
  });
}

/** Returns the validated values, or throws `QUORATE_REQUEST_INVALID`. */
export function checkQuery<F extends Fields>(c: Context, fields: F): ValuesOf<F> {
  return checkFields(fields, "parameter", (field) => {
    const values = c.req.queries(field) ?? [];
    if (values.length <= 1) return values[0];
    const message = `The "${field}" parameter can only be given once, but appears ${values.length} times.`;
    throw badRequest(message, { field });
  });
}

/** Returns the validated values, or throws `QUORATE_REQUEST_INVALID`. */
export function checkHeaders<F extends Fields>(c: Context, fields: F): ValuesOf<F> {
  return checkFields(fields, "header", (name) => c.req.header(name));
}

/**
 * Rejects headers that the route doesn't support. If they were ignored, the client would assume
 * that they'd been honoured.
 */
export function rejectHeaders(c: Context, names: readonly string[]): void {
  const field = names.find((name) => c.req.header(name) !== undefined);
  if (field === undefined) return;
  const message = `The ${field} header isn't supported on this route.`;
  throw badRequest(message, { field });
}

export function invalidMember(field: string, problem: string): Error {
  return badRequest(`The "${field}" field ${problem}.`, { field });
}

export function isOptional(schema: StandardSchema): boolean {
  return validate(schema, undefined).issues === undefined;
}

function membersOf(body: JsonValue | undefined, allowed: readonly string[]): JsonObject {
  if (body === undefined) return {};
  if (typeof body !== "object" || body === null || Array.isArray(body)) {
    throw badRequest("The body must be a JSON object.", { field: "" });
  }
  const unknown = Object.keys(body).find((name) => !allowed.includes(name));
  if (unknown === undefined) return body as JsonObject; // checked above: an object, not an array
  const known = allowed.map((name) => `"${name}"`).join(", ");
  throw invalidMember(
    unknown.slice(0, 64),
    `is not recognized; allowed fields: ${known || "none"}`,
  );
}

function checkFields<F extends Fields>(
  fields: F,
  place: "parameter" | "header" | "field",
  valueOf: (name: string) => unknown,
): ValuesOf<F> {
  const values: Record<string, unknown> = {};
  for (const field of Object.keys(fields)) {
    const schema = fields[field] as StandardSchema; // `field` is one of the keys
    const value = valueOf(field);
    const result = validate(schema, value);
    if (result.issues !== undefined) {
      const [issue] = result.issues;
      const message = value === undefined ? "is missing" : (issue?.message ?? "").slice(0, 200);
      // Our own messages start in lower case and continue the sentence, whereas schema libraries
      // default to full sentences.
      const problem = /^[a-z]/.test(message) ? message : `is invalid: ${message}`;
      const subject = `The "${field}${describePath(issue?.path)}" ${place}`;
      throw badRequest(`${subject} ${problem}.`, { field });
    }
    if (result.value !== undefined) values[field] = result.value;
  }
  return values as ValuesOf<F>; // each value is the output of its schema
}

/** Formats the path to an invalid value within a field, such as `[3].name`. */
function describePath(path: readonly (PropertyKey | { readonly key: unknown })[] = []): string {
  const keys = path.map((step) => (typeof step === "object" ? step.key : step));
  const steps = keys.map((key) => (typeof key === "number" ? `[${key}]` : `.${String(key)}`));
  return steps.join("").slice(0, 100);
}

function validate(schema: StandardSchema, value: unknown) {
  const result = validateInput(schema, value);
  if (result instanceof Promise) {
    throw new Error(
      "route schemas must be synchronous; move the asynchronous check into the handler",
    );
  }
  return result;
}
