// The declaration of a route's input. The same schemas check each request and generate the OpenAPI document.

import { checkArgument, shape } from "@quorate/contracts/internal";
import type { StandardSchema } from "@quorate/state";
import * as v from "valibot";
import type { Role } from "../../access/rules.ts";
import type { JsonObject } from "./body.ts";
import { requestError } from "../responses/problem.ts";

/** Synchronous schemas by name, of valibot or another Standard Schema library. A field is optional if its schema accepts undefined. */
export type Fields = Readonly<Record<string, StandardSchema>>;

/** Describes a route, and declares the checks of its requests. */
export type Operation = {
  readonly summary: string;
  /** Default: `read` for GET, otherwise `write`. */
  readonly role?: Role;
  /**
   * Adds the parameters that all reads, writes, watches or change feeds have. Unless `headers`
   * lists `If-Match` and `If-None-Match`, a write refuses them, and a read compares them with its
   * `ETag`.
   */
  readonly kind?: "read" | "write" | "watch" | "changes";
  /** Their schemas receive text. */
  readonly query?: Fields;
  readonly headers?: Fields;
  /** The members of the JSON object in the body; others are refused. Or the media type of a body that the route reads itself. */
  readonly body?: Fields | string;
  /** Successes by status: the schema of the JSON (for a watch: of each event), another media type, or null without a body. */
  readonly responses: Readonly<Record<number, StandardSchema | string | null>>;
};

type ValuesOf<F> = F extends Fields
  ? { readonly [Name in keyof F]: NonNullable<F[Name]["~standard"]["types"]>["output"] }
  : unknown;

/** The checked query parameters, headers and body members of a request, in one object. */
export type InputOf<O extends Operation> = ValuesOf<O["query"]> &
  ValuesOf<O["headers"]> &
  ValuesOf<O["body"]>;

/** Returns the function that checks the query and the headers of a request. It throws `QUORATE_REQUEST_INVALID`. */
export function headReader({ kind, query, headers }: Operation): (request: Request) => object {
  const conditions = kind === "write" ? ["If-Match", "If-None-Match"] : [];
  const refused = conditions
    .filter((name) => headers?.[name] === undefined)
    .map((name) => name.toLowerCase());
  return (request) => {
    refuseHeaders(request.headers, refused);
    const input = query === undefined ? {} : checkQuery(query, request.url);
    return headers === undefined
      ? input
      : Object.assign(input, checkHeaders(headers, request.headers));
  };
}

export function checkBody<F extends Fields>(fields: F, members: JsonObject): ValuesOf<F> {
  return checkFields(fields, "member", (name) =>
    Object.hasOwn(members, name) ? members[name] : undefined,
  );
}

export function checkQuery<F extends Fields>(fields: F, url: string): ValuesOf<F> {
  const parameters = new URL(url).searchParams;
  return checkFields(fields, "parameter", (field) => {
    const values = parameters.getAll(field);
    if (values.length <= 1) return values[0];
    throw requestError("QUORATE_REQUEST_INVALID", `${field} is given ${values.length} times.`, {
      field,
    });
  });
}

export function checkHeaders<F extends Fields>(fields: F, headers: Headers): ValuesOf<F> {
  return checkFields(fields, "header", (name) => headers.get(name) ?? undefined);
}

/** Refuses conditions where none are evaluated: ignoring them would look like success. */
export function refuseHeaders(headers: Headers, names: readonly string[]): void {
  const field = names.find((name) => headers.has(name));
  if (field === undefined) return;
  throw requestError("QUORATE_REQUEST_INVALID", `The header ${field} is not supported here.`, {
    field,
  });
}

export function isOptional(schema: StandardSchema): boolean {
  return validate(schema, undefined).issues === undefined;
}

/** Returns the schema of an optional field with its description. */
export function optional<Input, Output>(
  schema: v.GenericSchema<Input, Output>,
  description: string,
): v.GenericSchema<Input | undefined, Output | undefined> {
  checkArgument(shape.object({ "~standard": shape.anyObject }), "schema", schema);
  checkArgument(shape.string, "description", description);
  return v.optional(v.pipe(schema, v.description(description)));
}

/** Returns the schema of a whole number in a query parameter or header. Both bounds are inclusive. */
export function decimal(
  from: number,
  to: number = Number.MAX_SAFE_INTEGER,
): v.GenericSchema<string, number> {
  checkArgument(shape.number, "from", from);
  checkArgument(shape.number, "to", to);
  const rule = `must be a whole number from ${from} to ${to}`;
  const bounded = v.pipe(v.number(), v.integer(rule), v.minValue(from, rule), v.maxValue(to, rule));
  return v.pipe(v.string(), v.digits(rule), v.transform(Number), bounded);
}

/** The schema of `true` or `false` in a query parameter. */
export const flag: v.GenericSchema<string, boolean> = v.pipe(
  v.picklist(["true", "false"], "must be true or false"),
  v.transform((text) => text === "true"),
  v.boolean(),
);

function checkFields<F extends Fields>(
  fields: F,
  place: string,
  valueOf: (name: string) => unknown,
): ValuesOf<F> {
  const values: Record<string, unknown> = {};
  for (const field of Object.keys(fields)) {
    const schema = fields[field] as StandardSchema; // one of its keys
    const value = valueOf(field);
    const result = validate(schema, value);
    if (result.issues !== undefined) {
      const [issue] = result.issues;
      const message = value === undefined ? "is missing" : (issue?.message ?? "").slice(0, 200);
      // The default messages of libraries are whole sentences.
      const problem = /^[a-z]/.test(message) ? message : `is invalid: ${message}`;
      const subject = `The ${place} "${field}${describePath(issue?.path)}"`;
      throw requestError("QUORATE_REQUEST_INVALID", `${subject} ${problem}.`, { field });
    }
    if (result.value !== undefined) values[field] = result.value;
  }
  return values as ValuesOf<F>; // the output of each schema
}

/** Returns the place of a mistake inside a field, such as `[3].name`. */
function describePath(path: readonly (PropertyKey | { readonly key: unknown })[] = []): string {
  const keys = path.map((step) => (typeof step === "object" ? step.key : step));
  const steps = keys.map((key) => (typeof key === "number" ? `[${key}]` : `.${String(key)}`));
  return steps.join("").slice(0, 100);
}

function validate(schema: StandardSchema, value: unknown) {
  const result = schema["~standard"].validate(value);
  if (result instanceof Promise) throw new Error("the schemas of a route must be synchronous");
  return result;
}
