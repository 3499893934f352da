// Generates the OpenAPI document from the table that routes requests, and from the schemas that check them.

import type { StandardSchema } from "@quorate/state";
import { toJsonSchema } from "@valibot/to-json-schema";
import type { GenericSchema } from "valibot";
import { maxNameBytes, parametersOf } from "../requests/names.ts";
import { type Fields, isOptional, type Operation } from "../requests/validators.ts";
import { commonHeaders, sharedFields } from "../requests/parameters.ts";
import { problem } from "../responses/schemas.ts";

type Route = {
  readonly method: string;
  readonly path: string;
  readonly role: string;
  readonly answer: { readonly operation?: Operation };
};
type Side = "input" | "output";
type JsonSchema = { readonly $schema?: unknown; readonly description?: string | undefined };

/** Returns the document in OpenAPI 3.1. A route without an operation is listed with its path and role. */
export function openApiOf(routes: readonly Route[], version = "unknown"): object {
  const paths: Record<string, object> = {};
  for (const route of routes) {
    const path = route.path.replaceAll(/:(\w+)/g, "{$1}");
    paths[path] = { ...paths[path], [route.method.toLowerCase()]: describeRoute(route) };
  }
  const description =
    "Problem details (RFC 9457). With 307 or 421, the header Location points to the leader.";
  const content = { "application/problem+json": { schema: convert(problem, "output") } };
  return {
    openapi: "3.1.0",
    info: { title: "Quorate", version },
    paths,
    components: {
      responses: { Problem: { description, content } },
      securitySchemes: {
        token: { type: "http", scheme: "bearer" },
        certificate: { type: "mutualTLS" },
      },
    },
  };
}

function describeRoute({ method, path, role, answer }: Route): object {
  const {
    summary,
    kind,
    query,
    headers,
    body,
    responses = { 200: "*/*" },
  } = answer.operation ?? {};
  const shared = kind && sharedFields[kind];
  const schema = { type: "string", minLength: 1, maxLength: maxNameBytes };
  const roles = [role];
  const type = kind === "watch" || kind === "changes" ? "text/event-stream" : "application/json";
  const successes = Object.entries(responses).map(([status, sent]) => {
    if (sent === null) return [status, { description: "Success" }];
    const content =
      typeof sent === "string" ? { [sent]: {} } : { [type]: { schema: convert(sent, "output") } };
    return [status, { description: "Success", content }];
  });
  return {
    operationId: `${method.toLowerCase()}${path.replaceAll(":", "by-").replaceAll(/\W+/g, "_")}`,
    summary,
    security: /^\/(live|ready)z$/.test(path) ? [] : [{ token: roles }, { certificate: roles }],
    parameters: [
      ...[...parametersOf(path).keys()].map((name) => ({
        name,
        in: "path",
        required: true,
        schema,
      })),
      ...describeFields({ ...query, ...shared?.query }, "query"),
      ...describeFields({ ...headers, ...shared?.headers, ...commonHeaders }, "header"),
    ],
    requestBody: body && describeBody(body),
    responses: Object.fromEntries([
      ...successes,
      ...(kind === "read" && method === "GET" ? [[304, { description: "Not modified" }]] : []),
      ["default", { $ref: "#/components/responses/Problem" }],
    ]) as unknown,
  };
}

/** OpenAPI describes parameters by their parsed values. */
function describeFields(fields: Fields, place: string): readonly object[] {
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

/** Libraries besides valibot convert their own schemas (Standard JSON Schema). Checks that are functions are left out. */
function convert(schema: StandardSchema, typeMode: Side): JsonSchema {
  const target = "draft-2020-12";
  const standard: { vendor: string; jsonSchema?: Record<Side, (options: object) => JsonSchema> } =
    schema["~standard"];
  const { $schema: _dialect, ...converted }: JsonSchema =
    standard.vendor === "valibot"
      ? toJsonSchema(schema as GenericSchema, { target, typeMode, errorMode: "ignore" }) // identified by its vendor
      : (standard.jsonSchema?.[typeMode]({ target }) ?? {});
  return converted;
}
