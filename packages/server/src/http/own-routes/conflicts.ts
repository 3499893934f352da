// Refuses an app in which the rule in own-handlers.ts would defeat a declaration, so that the
// mistake shows at startup rather than when the first visitor or monitoring tool arrives.

import { invalidOption } from "@quorate/contracts/adapter-kit";
import { findTargetHandler } from "hono/utils/handler";
import type { AccessControl, Account } from "../../access/access-control.ts";
import { hasRank, type Role } from "../../access/rules.ts";
import { defaultRoleOf, isRoute, type ListedRoute, takesNext } from "../route-list.ts";
import { isTokenEnough } from "./guards.ts";
import { entryRoleOf, isPathRole, needsUser, type OwnHandler } from "./own-handlers.ts";
import { covers, overlaps } from "./path-patterns.ts";

export type Layout = {
  /** In the order in which they run. */
  readonly handlers: readonly OwnHandler[];
  /** Leaves out the dashboard and the health checks, which bypass middleware when they have to. */
  readonly builtIn: readonly ListedRoute[];
  readonly access: AccessControl;
  /** True if other sites' pages may call the service, and only `routes` could tell them so. */
  readonly expectsPreflights: boolean;
};

/** A route that requests have to get through to. */
type Target = {
  readonly method: string;
  readonly path: string;
  readonly role: Role;
  readonly needsUser: boolean;
  /** The application's handlers that run first. */
  readonly before: readonly OwnHandler[];
  /** Undefined for a built-in route. */
  readonly own?: OwnHandler;
};

/** Throws `QUORATE_OPTIONS_INVALID` if one of these clients couldn't reach a route that's for it. */
export function checkConflicts(layout: Layout, accounts: readonly Account[]): void {
  const { handlers, access } = layout;
  if (access.isOpen && access.authorization === undefined) return;
  for (const handler of handlers) checkRoleHasRoute(handler);
  for (const target of targetsOf(layout)) {
    for (const account of accounts) {
      if (mayUse(target, account)) checkPath(target, account, access);
    }
  }
  if (access.isOpen && access.identifiesUsers) checkPreflights(layout);
}

/**
 * A check for one method doesn't protect a handler that other methods can reach too, because that
 * handler could change the method.
 */
function checkRoleHasRoute({ entry, route, role, isRoleCheck }: OwnHandler): void {
  const { method, path } = entry;
  const last = route.at(-1) ?? entry;
  if (!isRoleCheck || method === "ALL") return;
  if (last !== entry && !(role === "admin" && takesNext(last))) return;
  throw invalidOption(
    `"${method} ${path}" requires the "${role}" role, but passes requests on to other routes`,
    "put `requireRole` on each of those routes, or cover every method with " +
      `\`routes.use("${path}", requireRole("${role}"))\``,
  );
}

function* targetsOf({ handlers, builtIn, access }: Layout): Iterable<Target> {
  for (const [index, own] of handlers.entries()) {
    const { method, path } = own.entry;
    if (own.entry !== own.route.at(-1) || !(own.isPublic || isRoute(own.entry))) continue;
    const role = own.role ?? defaultRoleOf(method);
    yield { method, path, role, needsUser: needsUser(own), before: handlers.slice(0, index), own };
  }
  for (const route of builtIn) {
    yield { ...route, needsUser: access.isOpen || !isTokenEnough(route), before: handlers };
  }
}

function mayUse({ method, path, role, before, own }: Target, account: Account): boolean {
  if (!hasRank(account.role, role)) return false;
  if (account.scope?.allowsRoute(`${method} ${path}`) === false) return false;
  const earlyRoles = before.filter((handler) => isPathRole(handler) && !isMovedUp(handler, own));
  return earlyRoles.every(
    (check) =>
      hasRank(account.role, check.role ?? role) ||
      !covers({ outer: check.entry.path, inner: path }),
  );
}

function checkPath(target: Target, account: Account, access: AccessControl): void {
  const { method, path, own } = target;
  for (const handler of target.before) {
    if (!isInTheWay(handler, target)) continue;
    const { entry, isRoleCheck } = handler;
    const role = (isRoleCheck ? handler.role : undefined) ?? entryRoleOf(handler, method);
    const isOutsidePrefixes = account.scope?.allowsRoute(`${entry.method} ${entry.path}`) === false;
    const stopsClient = !hasRank(account.role, role) || (isOutsidePrefixes && !isRoleCheck);
    const stopsVisitors = access.identifiesUsers && needsUser(handler) && !target.needsUser;
    if (!stopsClient && !stopsVisitors) continue;

    const caller = stopsClient ? `client "${account.name}"` : "callers without a user";
    const route = `${own === undefined ? "the built-in route " : ""}"${method} ${path}"`;
    if (!isRoleCheck) throw middlewareError(handler, `${caller} from reaching ${route}`);
    throw invalidOption(
      `the "${role}" role that's required for "${entry.path}" is checked first, so it would stop ` +
        `${caller} from reaching ${route}`,
      "move that route to another path, or put `requireRole` on each of the other routes instead",
    );
  }
}

/** Returns true if some requests for the target have to pass through the handler. */
function isInTheWay(handler: OwnHandler, { method, path, own }: Target): boolean {
  const { entry, route, isPublic, isRoleCheck } = handler;
  const isSameMethod = entry.method === method || entry.method === "ALL" || method === "ALL";
  if (isPublic || !isSameMethod || !overlaps(entry.path, path)) return false;
  if (isRoleCheck) {
    if (own === undefined || !isRoute(own.entry)) return false;
    return isMovedUp(handler, own) && (own.isPublic || own.role !== undefined);
  }
  // Something private may take over a part of a public fallback, as `/api/*` does with `/*`.
  const isFallback = own?.isPublic === true && path.includes("*");
  if (isFallback && !covers({ outer: entry.path, inner: path })) return false;
  return route === own?.route || route.every(takesNext);
}

function isMovedUp(handler: OwnHandler, target: OwnHandler | undefined): boolean {
  return target !== undefined && handler.position > target.position;
}

/** Browsers send CORS preflights without credentials, so whatever answers them has to be public. */
function checkPreflights({ handlers, expectsPreflights }: Layout): void {
  const isAnswered = handlers.some(({ entry, isPublic }) => isPublic && entry.method === "OPTIONS");
  for (const handler of handlers) {
    const { entry, isPublic, role } = handler;
    if (isPublic || role !== undefined) continue;
    const mayBeCors = expectsPreflights && !isAnswered && !isRoute(entry);
    if (entry.method !== "OPTIONS" && !mayBeCors) continue;
    throw middlewareError(
      handler,
      "browsers' CORS preflights",
      'answer them yourself with `routes.options("*", publicRoute((c) => c.body(null, 204)))`',
    );
  }
}

function middlewareError(
  { entry }: OwnHandler,
  stopped: string,
  alternative = "give it a path that doesn't include that route",
): Error {
  const { method, path, handler } = entry;
  const { name } = findTargetHandler(handler);
  const register = method === "ALL" ? "use" : method.toLowerCase();
  return invalidOption(
    `the middleware ${name && `"${name}" `}for "${path}" isn't public, so it would stop ${stopped}`,
    "if it's safe to run for any caller, as logging, limits and headers are, wrap it: " +
      `\`routes.${register}("${path}", publicRoute(middleware))\`. If it can serve private data ` +
      `or run other routes, as \`mount\` and \`methodOverride\` can, ${alternative}`,
  );
}
