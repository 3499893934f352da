// Builds an OpenAPI 3.1 document from the list of routes.

import type { StandardSchema } from "@quorate/state";
import { toJsonSchema } from "@valibot/to-json-schema";
import type { GenericSchema } from "valibot";
import { maxNameBytes } from "../requests/names.ts";
import { commonHeaders } from "../requests/parameters.ts";
import { isOptional } from "../requests/validators.ts";
import * as schemas from "../responses/schemas.ts";
import type { Fields, ListedRoute } from "../route-list.ts";
import { isHealthCheck } from "./probes.ts";

type Side = "input" | "output";
type JsonSchema = { readonly $schema?: unknown; readonly description?: string | undefined };

/** Matches Hono path parameters, written as `:name` or `:name{pattern}`. */
const pathParameter = /:(\w+)(?:\{[^/]*\})?\??/g;

/**
 * Builds the OpenAPI document. Routes that don't use the `operation` middleware are still listed,
 * with just their path and required role.
 */
export function openApiDocument(
  routes: readonly ListedRoute[],
  info: { readonly title: string; readonly version: string },
): object {
  const paths: Record<string, object> = {};
  for (const route of routes) {
    const path = route.path.replaceAll(pathParameter, "{$1}");
    paths[path] = { ...paths[path], [route.method.toLowerCase()]: describeRoute(route) };
  }
  const problem = {
    description:
      "Problem details (RFC 9457). In a 307 response, the `Location` header points to the leader.",
    headers: {
      "Retry-After": {
        description: "The seconds to wait after a 429 or 503, or a 412 for a record that expires.",
        schema: { type: "integer", format: "int64" },
      },
    },
    content: { "application/problem+json": { schema: convert(schemas.problem, "output") } },
  };
  return {
    openapi: "3.1.0",
    info,
    paths,
    components: {
      responses: { Problem: problem },
      securitySchemes: {
        token: { type: "http", scheme: "bearer" },
        certificate: { type: "mutualTLS" },
      },
    },
  };
}

function describeRoute(route: ListedRoute): object {
  const { method, path, role } = route;
  const { summary, query = {}, headers, body } = route.declared;
  return {
    operationId: `${method.toLowerCase()}${path.replaceAll(":", "by-").replaceAll(/\W+/g, "_")}`,
    summary,
    security: isHealthCheck(path) ? [] : [{ token: [role] }, { certificate: [role] }],
    parameters: [
      ...describePathParameters(path),
      ...describeFields(query, "query"),
      ...describeFields({ ...headers, ...commonHeaders }, "header"),
    ],
    requestBody: body === undefined ? undefined : describeBody(body),
    responses: describeResponses(route),
  };
}

function describePathParameters(path: string): readonly object[] {
  const schema = { type: "string", minLength: 1, maxLength: maxNameBytes };
  const names = [...path.matchAll(pathParameter)].map((match) => match[1]);
  return names.map((name) => ({ name, in: "path", required: true, schema }));
}

/**
 * OpenAPI describes a parameter by its parsed value rather than the raw string, so this uses each
 * schema's output type.
 */
function describeFields(fields: Fields, place: "query" | "header"): readonly object[] {
  return Object.entries(fields).map(([name, field]) => {
    const { description, ...schema } = convert(field, "output");
    return { name, in: place, required: !isOptional(field), description, schema };
  });
}

function describeBody(body: Fields | string): object {
  if (typeof body === "string") return { content: { [body]: { schema: {} } } };
  const members = Object.entries(body);
  const required = members.filter(([, field]) => !isOptional(field)).map(([name]) => name);
  const properties = Object.fromEntries(
    members.map(([name, field]) => [name, convert(field, "input")]),
  );
  const schema = { type: "object", properties, required, additionalProperties: false };
  return { required: required.length > 0, content: { "application/json": { schema } } };
}

function describeResponses({ method, declared }: ListedRoute): object {
  const { responses = { 200: "*/*" }, sendsEvents, isConditionalRead } = declared;
  const mediaType = sendsEvents === true ? "text/event-stream" : "application/json";
  const contentOf = (body: StandardSchema | string): object =>
    typeof body === "string"
      ? { [body]: {} }
      : { [mediaType]: { schema: convert(body, "output") } };

  const described: Record<string, object> = {};
  for (const [status, body] of Object.entries(responses)) {
    const content = body === null ? undefined : contentOf(body);
    described[status] = { description: "Success", content };
  }
  if (isConditionalRead === true && method === "GET") {
    described["304"] = { description: "Not modified" };
  }
  described["default"] = { $ref: "#/components/responses/Problem" };
  return described;
}

/**
 * Converts a schema to JSON Schema, leaving out any checks that are implemented as functions.
 * Libraries other than valibot do the conversion themselves through the Standard JSON Schema
 * interface.
 */
function convert(schema: StandardSchema, typeMode: Side): JsonSchema {
  const target = "draft-2020-12";
  const standard: { vendor: string; jsonSchema?: Record<Side, (options: object) => JsonSchema> } =
    schema["~standard"];
  const valibotSchema = schema as GenericSchema; // only used when the vendor is valibot
  const { $schema: _dialect, ...converted }: JsonSchema =
    standard.vendor === "valibot"
      ? toJsonSchema(valibotSchema, { target, typeMode, errorMode: "ignore" })
      : (standard.jsonSchema?.[typeMode]({ target }) ?? {});
  return JSON.parse(JSON.stringify(converted), (_key, part) => withNumberFormat(part));
}

/**
 * Declares a numeric schema as 64 bits wide. Client generators otherwise assume 32 bits, which
 * can't hold a timestamp, or a revision after a restore.
 */
function withNumberFormat(part: { readonly type?: unknown } | null): unknown {
  const types = [part?.type].flat();
  if (types.includes("number")) return { format: "double", ...part };
  return types.includes("integer") ? { format: "int64", ...part } : part;
}
