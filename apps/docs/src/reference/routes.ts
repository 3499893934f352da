// Generates the HTTP reference from the OpenAPI document that every node serves.
import { fieldsOf, type Schema, schemaTerm } from "./json-schema.ts";
import type { Term } from "./terms.ts";

type Body = { readonly content?: Readonly<Record<string, { readonly schema?: Schema }>> };

interface Parameter {
  readonly name: string;
  readonly in: string;
  readonly required: boolean;
  readonly description?: string;
  readonly schema: Schema;
}

interface Operation {
  readonly summary?: string;
  readonly security: readonly { readonly token?: readonly string[] }[];
  readonly parameters: readonly Parameter[];
  readonly requestBody?: Body;
  readonly responses: Readonly<Record<string, Body>>;
}

export interface OpenApi {
  readonly paths: Readonly<Record<string, Readonly<Record<string, Operation>>>>;
  readonly components: { readonly responses: { readonly Problem: Body } };
}

export interface Route {
  /** The method and path, such as `GET /v1/status`. */
  readonly name: string;
  readonly summary: string | undefined;
  /** The required role, or undefined if the route doesn't need authentication. */
  readonly role: string | undefined;
  readonly request: readonly Term[];
  readonly responses: readonly Term[];
}

export function routesOf({ paths }: OpenApi): Route[] {
  return Object.entries(paths).flatMap(([path, operations]) =>
    Object.entries(operations).map(([method, operation]) =>
      routeOf(`${method.toUpperCase()} ${path}`, operation),
    ),
  );
}

/** Returns the fields of the error response body, which is the same for every route. */
export function problemFieldsOf({ components }: OpenApi): readonly Term[] {
  return bodyTerm("problem", components.responses.Problem).children ?? [];
}

function routeOf(name: string, operation: Operation): Route {
  const { summary, security, parameters, requestBody, responses } = operation;
  const body = requestBody === undefined ? [] : [bodyTerm("body", requestBody)];
  const successes = Object.entries(responses).filter(([status]) => status !== "default");
  return {
    name,
    summary,
    role: security[0]?.token?.[0],
    request: [...parameters.map(parameterTerm), ...body],
    responses: successes.map(([status, response]) => bodyTerm(status, response)),
  };
}

function parameterTerm({ name, in: place, required, description, schema }: Parameter): Term {
  const term = schemaTerm(name, { ...schema, description });
  const facts = [`Location: ${place}`, ...(term.facts ?? [])];
  return { ...term, name: required ? name : `${name}?`, facts };
}

function bodyTerm(name: string, { content = {} }: Body): Term {
  const children = Object.values(content).flatMap(({ schema = {} }) => fieldsOf(schema));
  return { name, type: Object.keys(content).join(", ") || "no body", children };
}
