// Lists the routes of Hono apps with everything that their middleware declares: role, parameters,
// body and responses. The default roles, the checks of `strictRoutes` and the OpenAPI document
// derive from this list.

import type { StandardSchema } from "@quorate/state";
import type { Hono } from "hono";
import { findTargetHandler } from "hono/utils/handler";
import type { Role } from "../access/rules.ts";

/** A Hono app, whatever its type arguments are. */
export type Routes = Pick<Hono, "routes">;

/**
 * Synchronous schemas by name, of valibot or any other Standard Schema library. A field is
 * optional if its schema accepts undefined.
 */
export type Fields = Readonly<Record<string, StandardSchema>>;

/**
 * The successes of a route by status. Each is the schema of a JSON body, the media type of another
 * body, or null for a response without a body.
 */
export type Responses = Readonly<Record<number, StandardSchema | string | null>>;

/** The facts that one middleware contributes to the description of its route. */
export type Declaration = {
  readonly summary?: string;
  readonly role?: Role;
  readonly query?: Fields;
  readonly headers?: Fields;
  /** The fields of a JSON object, or the media type of a body that the handler reads itself. */
  readonly body?: Fields | string;
  readonly responses?: Responses;
  /** The schemas in `responses` describe server-sent events. */
  readonly sendsEvents?: boolean;
  /** The route responds with 304 if the caller's copy is current. */
  readonly isConditionalRead?: boolean;
};

/** A route of the application, or a built-in route. */
export type ListedRoute = {
  readonly method: string;
  readonly path: string;
  /** The role that a client needs. */
  readonly role: Role;
  readonly declared: Declaration;
};

const declarations = new WeakMap<object, Declaration>();

/** Records the facts that a middleware contributes, and returns the middleware. */
export function declaring<Middleware extends object>(
  declaration: Declaration,
  middleware: Middleware,
): Middleware {
  declarations.set(middleware, declaration);
  return middleware;
}

export function declarationOf(handler: Routes["routes"][number]["handler"]): Declaration {
  // Hono wraps the handlers of a nested app that has its own `onError`.
  return declarations.get(findTargetHandler(handler)) ?? {};
}

/** Lists each method and path once. If several apps have the same route, the first app counts. */
export function listRoutes(apps: readonly Routes[]): readonly ListedRoute[] {
  const listed = new Map<string, ListedRoute>();
  for (const app of apps) {
    // Hono has one entry for each handler of a route, and the method ALL for `app.use`.
    const entries = app.routes.filter(({ method }) => method !== "ALL");
    for (const [key, ofRoute] of Map.groupBy(entries, ({ method, path }) => `${method} ${path}`)) {
      const [first] = ofRoute;
      if (first === undefined || listed.has(key)) continue;
      const { method, path } = first;
      const declared = ofRoute.map(({ handler }) => declarationOf(handler)).reduce(merge);
      listed.set(key, { method, path, role: declared.role ?? defaultRoleOf(method), declared });
    }
  }
  return [...listed.values()];
}

export function defaultRoleOf(method: string): Role {
  return method === "GET" || method === "HEAD" ? "read" : "write";
}

function merge(first: Declaration, second: Declaration): Declaration {
  return {
    ...first,
    ...second,
    query: { ...first.query, ...second.query },
    headers: { ...first.headers, ...second.headers },
  };
}
