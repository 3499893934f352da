// Works out who may run each of the application's handlers.
//
// There's one rule: a handler only runs for a caller who has a user and the method's default role,
// unless that handler or its own route says otherwise. Middleware is a handler like any other,
// because we can't tell what it does. It may respond, pass the request to another app or change its
// method, so it's never let in on behalf of a route that comes after it.

import { checkArgument, schema } from "@quorate/contracts/adapter-kit";
import type { Handler } from "hono";
import { hasRank, type Role } from "../../access/rules.ts";
import { findScope } from "../context.ts";
import {
  declarationOf,
  declaring,
  defaultRoleOf,
  type Entry,
  takesNext,
  wrapping,
} from "../route-list.ts";
import { isHealthCheck } from "../routes/probes.ts";
import { overlaps } from "./path-patterns.ts";

/** One of the application's handlers, along with what it and its own route declare. */
export type OwnHandler = {
  readonly entry: Entry;
  /** The handlers that were registered together with this one, which is among them. */
  readonly route: readonly Entry[];
  readonly isPublic: boolean;
  readonly role: Role | undefined;
  /** True if this is `requireRole` itself. */
  readonly isRoleCheck: boolean;
  /** The position in which the application registered it. */
  readonly position: number;
};

/**
 * Returns a copy of a handler that doesn't need a user, such as a login route. Middleware that you
 * wrap runs for every client, whatever its role, so don't wrap any that can serve private data.
 *
 * Clients still need a token if `access` requires one. Calls and queries that are given the
 * request's context always need a user, so use `node.call` and `node.read` instead.
 */
export function publicRoute<Own extends Handler>(handler: Own): Own {
  checkArgument(schema.callback, "handler", handler);
  const copy = wrapping(handler, (c, next) => {
    findScope(c); // sets `c.var.caller` if the request's method was overridden
    return handler(c, next);
  });
  declaring({ ...declarationOf(handler), isPublic: true }, copy);
  return copy as Own; // takes the same arguments, and returns the handler's result
}

/**
 * Lists the handlers in the order in which they have to run. A role that's required for a path is
 * checked before any private middleware, because that could respond too.
 */
export function ownHandlersOf(entries: readonly Entry[]): readonly OwnHandler[] {
  const handlers = groupByRoute(entries)
    .flatMap((route) => route.map((entry, index) => describe(entry, route, index)))
    .map((handler, position) => ({ ...handler, position }));
  const ordered: OwnHandler[] = [];
  for (const handler of handlers) {
    const first = ordered.findIndex((earlier) => mustPrecede(handler, earlier));
    ordered.splice(first === -1 ? ordered.length : first, 0, handler);
  }
  return ordered;
}

/** Returns true for `routes.use(path, requireRole(…))`. */
export function isPathRole({ entry, isRoleCheck }: OwnHandler): boolean {
  return isRoleCheck && entry.method === "ALL";
}

/** Returns true if the handler only runs for a caller whom `authorize.identify` recognizes. */
export function needsUser({ isPublic, isRoleCheck, role }: OwnHandler): boolean {
  return !isPublic && (!isRoleCheck || role === "admin");
}

/**
 * Returns the role that a caller needs to get as far as this handler. A route's `requireRole`
 * enforces anything above the default itself, so that it can audit a refusal.
 */
export function entryRoleOf({ role }: OwnHandler, method: string): Role {
  const defaultRole = defaultRoleOf(method);
  return role === undefined || hasRank(role, defaultRole) ? defaultRole : role;
}

function mustPrecede(handler: OwnHandler, earlier: OwnHandler): boolean {
  if (!isPathRole(handler) || isPathRole(earlier)) return false;
  return !earlier.isPublic && overlaps(handler.entry.path, earlier.entry.path);
}

/**
 * Hono lists each of a route's handlers separately. A route is a run of them for one method and
 * path, up to the first that can't pass the request on.
 */
function groupByRoute(entries: readonly Entry[]): readonly (readonly Entry[])[] {
  const routes: Entry[][] = [];
  let previous: Entry | undefined;
  for (const entry of entries) {
    const { method, path } = entry;
    const isSamePlace = method !== "ALL" && method === previous?.method && path === previous.path;
    if (isSamePlace && previous !== undefined && takesNext(previous)) routes.at(-1)?.push(entry);
    else routes.push([entry]);
    previous = entry;
  }
  return routes;
}

function describe(
  entry: Entry,
  route: readonly Entry[],
  index: number,
): Omit<OwnHandler, "position"> {
  const { method, path, handler } = entry;
  // Unrelated handlers often share a wildcard, such as a private app and a public fallback page, so
  // a later one doesn't speak for an earlier one there.
  const speakers = path.includes("*") ? route.slice(0, index + 1) : route;
  const declarations = speakers.map((speaker) => declarationOf(speaker.handler));
  const own = declarationOf(handler);
  const isOwnHealthCheck = method === "GET" && isHealthCheck(path);
  return {
    entry,
    route,
    isPublic: own.isPublic === true || declarations.at(-1)?.isPublic === true || isOwnHealthCheck,
    role: own.role ?? declarations.findLast(({ role }) => role !== undefined)?.role,
    isRoleCheck: own.role !== undefined,
  };
}
