// Lists the routes in Hono apps, along with the role, parameters, body and responses that their
// middleware declares. This list drives the default role checks, `strictRoutes` and the OpenAPI
// document.

import type { StandardSchema } from "@quorate/state";
import type { Handler, Hono } from "hono";
import { findTargetHandler, isMiddleware } from "hono/utils/handler";
import type { Role } from "../access/rules.ts";

/** Any Hono app, regardless of its type arguments. */
export type Routes = Pick<Hono, "routes">;

/** One handler, with the method and path that it was registered for. */
export type Entry = Routes["routes"][number];

/**
 * Maps field names to synchronous schemas from Valibot or any other Standard Schema library. A
 * field is optional if its schema accepts undefined.
 */
export type Fields = Readonly<Record<string, StandardSchema>>;

/**
 * A route's successful responses, keyed by status. Each value is a schema for a JSON body, a media
 * type for any other body, or null if there's no body.
 */
export type Responses = Readonly<Record<number, StandardSchema | string | null>>;

/** The part of a route's description that one middleware contributes. */
export type Declaration = {
  readonly summary?: string;
  readonly role?: Role;
  /** True if the route can be used without passing `authorize.identify`. */
  readonly isPublic?: boolean;
  readonly query?: Fields;
  readonly headers?: Fields;
  /** The fields of a JSON body, or a media type if the handler reads the body itself. */
  readonly body?: Fields | string;
  readonly responses?: Responses;
  /** True if the schemas in `responses` describe server-sent events. */
  readonly sendsEvents?: boolean;
  /** True if the route responds with a 304 when the client's copy is up to date. */
  readonly isConditionalRead?: boolean;
};

/** An application route or a built-in route. */
export type ListedRoute = {
  readonly method: string;
  readonly path: string;
  /** The minimum role required to use the route. */
  readonly role: Role;
  readonly declared: Declaration;
};

const declarations = new WeakMap<object, Declaration>();

/** Attaches a declaration to a middleware function and returns the function. */
export function declaring<Middleware extends object>(
  declaration: Declaration,
  middleware: Middleware,
): Middleware {
  declarations.set(middleware, declaration);
  return middleware;
}

export function declarationOf(handler: Entry["handler"]): Declaration {
  // Unwrap the handler first, because Hono wraps the handlers of any nested app that has its own
  // `onError`.
  return declarations.get(findTargetHandler(handler)) ?? {};
}

/** Makes `wrapper` stand in for `handler`, including its declaration and whether it takes `next`. */
export function wrapping(handler: Handler, wrapper: Handler): Handler {
  const { length } = findTargetHandler(handler);
  Object.defineProperty(wrapper, "length", { value: length });
  return declaring(declarationOf(handler), wrapper);
}

/**
 * Returns one entry per method and path. If several apps define the same route, the first one wins.
 */
export function listRoutes(apps: readonly Routes[]): readonly ListedRoute[] {
  const listed = new Map<string, ListedRoute>();
  for (const app of apps) {
    // Hono lists each of a route's handlers separately, and lists `app.use` middleware under the
    // ALL method.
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

/**
 * Returns false for middleware. Both `app.use` and `app.all` register the ALL method, so we tell
 * them apart by whether the handler takes `next`.
 */
export function isRoute(entry: Entry): boolean {
  return entry.method !== "ALL" || !takesNext(entry);
}

export function takesNext({ handler }: Entry): boolean {
  return isMiddleware(findTargetHandler(handler));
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
