// Refuses an app in which the rule in own-handlers.ts would defeat a declaration, so that the
// mistake shows at startup rather than when the first visitor or monitoring tool arrives.

import { invalidOption } from "@quorate/contracts/adapter-kit";
import { findTargetHandler } from "hono/utils/handler";
import type { AccessControl, Account } from "../../access/access-control.ts";
import { hasRank, type Role } from "../../access/rules.ts";
import { defaultRoleOf, isRoute, type ListedRoute, takesNext } from "../route-list.ts";
import { isTokenEnough } from "./guards.ts";
import { entryRoleOf, isPathRole, needsUser, type OwnHandler } from "./own-handlers.ts";
import { covers, overlaps, placeOfSlashes } from "./path-patterns.ts";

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
  for (const check of handlers.filter(({ isRoleCheck }) => isRoleCheck)) {
    if (isPathRole(check)) checkRoleComesFirst(check, handlers);
    else checkRoleHasRoute(check, handlers);
    checkRoleIsMatched(check, handlers);
  }
  for (const target of targetsOf(layout)) {
    for (const account of accounts) {
      if (mayUse(target, account)) checkPath(target, account, access);
    }
  }
  if (access.isOpen && access.identifiesUsers) checkPreflights(layout);
}

/** We can't tell whether an earlier route is meant to need the role, or to avoid it. */
function checkRoleComesFirst(check: OwnHandler, handlers: readonly OwnHandler[]): void {
  const { entry, role = "admin" } = check;
  for (const earlier of handlers) {
    const { method, path } = earlier.entry;
    if (earlier.position > check.position || !isRoute(earlier.entry)) continue;
    const ownRole = earlier.role ?? defaultRoleOf(method === "ALL" ? "GET" : method);
    if (!isLast(earlier) || hasRank(ownRole, role) || !overlaps(entry.path, path)) continue;
    throw invalidOption(
      `the "${role}" role for "${entry.path}" is registered after "${method} ${path}", so it ` +
        "wouldn't protect that route",
      `move \`routes.use("${entry.path}", requireRole("${role}"))\` above that route. If the route ` +
        "shouldn't need the role, put `requireRole` on the other routes instead, method by method",
    );
  }
}

/**
 * A check for one method doesn't protect a handler that other methods can reach too, because that
 * handler could change the method.
 */
function checkRoleHasRoute(check: OwnHandler, handlers: readonly OwnHandler[]): void {
  const { entry, route, role } = check;
  const { method, path } = entry;
  const isUnprotected = (later: OwnHandler): boolean =>
    later.position > check.position &&
    later.role !== "admin" &&
    !later.isPublic &&
    (later.entry.method === "ALL" || (later.entry.method === method && mayPassOn(later.route))) &&
    overlaps(path, later.entry.path);
  const leaks = role === "admin" && mayPassOn(route) && handlers.some(isUnprotected);
  if (!isLast(check) && !leaks) return;
  throw invalidOption(
    `"${method} ${path}" requires the "${role}" role, but passes requests on to other routes`,
    "put `requireRole` on each of those routes, or cover every method with " +
      `\`routes.use("${path}", requireRole("${role}"))\``,
  );
}

/**
 * A request can get past a role for `/:path{.+}/secret` and reach `/:path{.+}` with the same value,
 * either by writing its slash as `%2F` or through a method override (see ../router.ts).
 */
function checkRoleIsMatched(check: OwnHandler, handlers: readonly OwnHandler[]): void {
  const { entry, role = "admin" } = check;
  if (placeOfSlashes(entry.path) !== "middle") return;
  for (const { entry: other, role: otherRole = "monitor" } of handlers) {
    if (other.path === entry.path || placeOfSlashes(other.path) === "none") continue;
    if (hasRank(otherRole, role) || !sharesMethod(entry, other)) continue;
    if (!overlaps(entry.path, other.path)) continue;
    throw invalidOption(
      `a request could avoid the "${role}" role for "${entry.path}" by using "${other.path}"`,
      "use one route, and check its parameter with middleware such as `(c, next) => " +
        `isSecret(c.req.param("path")) ? requireRole("${role}")(c, next) : next()\``,
    );
  }
}

function* targetsOf({ handlers, builtIn, access }: Layout): Iterable<Target> {
  for (const [index, own] of handlers.entries()) {
    const { method, path } = own.entry;
    if (!isLast(own) || !(own.isPublic || isRoute(own.entry))) continue;
    const role = own.role ?? defaultRoleOf(method);
    yield { method, path, role, needsUser: needsUser(own), before: handlers.slice(0, index), own };
  }
  for (const route of builtIn) {
    yield { ...route, needsUser: access.isOpen || !isTokenEnough(route), before: handlers };
  }
}

function mayUse({ method, path, role, before }: Target, account: Account): boolean {
  if (account.scope?.allowsRoute(`${method} ${path}`) === false) return false;
  const checks = before.filter(isPathRole);
  const forPath = checks.filter(({ entry }) => covers({ outer: entry.path, inner: path }));
  return [{ role }, ...forPath].every((check) => hasRank(account.role, check.role ?? role));
}

function checkPath(target: Target, account: Account, access: AccessControl): void {
  const { method, path, own } = target;
  for (const handler of target.before.filter((earlier) => isInTheWay(earlier, target))) {
    const { entry } = handler;
    const stopsClient =
      !hasRank(account.role, entryRoleOf(handler, method)) ||
      account.scope?.allowsRoute(`${entry.method} ${entry.path}`) === false;
    if (!stopsClient && (!access.identifiesUsers || target.needsUser)) continue;

    const caller = stopsClient ? `client "${account.name}"` : "callers without a user";
    const route = `${own === undefined ? "the built-in route " : ""}"${method} ${path}"`;
    throw invalidOption(
      `${describe(handler)} isn't public, so it would stop ${caller} from reaching ${route}`,
      "if it's safe to run for any caller, as logging, limits and headers are, wrap it: " +
        `${publicFormOf(handler)}. If it can serve private data or run other routes, as \`mount\` ` +
        "and `methodOverride` can, keep it private and only register it for the methods and paths " +
        'that need it, as in `routes.post("/posts/*", middleware)`',
    );
  }
}

/** Returns true if some requests for the target have to pass through this private handler. */
function isInTheWay(handler: OwnHandler, { method, path, own }: Target): boolean {
  const { entry, route, isPublic, isRoleCheck } = handler;
  if (isPublic || isRoleCheck || !sharesMethod(entry, { method }) || !overlaps(entry.path, path)) {
    return false;
  }
  // Something private may take over a part of a public fallback, as `/api/*` does with `/*`.
  const isFallback = own?.isPublic === true && path.includes("*");
  if (isFallback && !covers({ outer: entry.path, inner: path })) return false;
  return route === own?.route || mayPassOn(route);
}

/** Browsers send CORS preflights without credentials, so whatever answers them has to be public. */
function checkPreflights({ handlers, expectsPreflights }: Layout): void {
  const isAnswered = handlers.some(({ entry, isPublic }) => isPublic && entry.method === "OPTIONS");
  for (const handler of handlers) {
    const { entry, isPublic, role } = handler;
    if (isPublic || role !== undefined) continue;
    const message = `${describe(handler)} isn't public, so it would stop browsers' CORS preflights`;
    if (entry.method === "OPTIONS") throw invalidOption(message, `use ${publicFormOf(handler)}`);
    if (!expectsPreflights || isAnswered || isRoute(entry)) continue;
    throw invalidOption(
      message,
      "answer them first, with `beforeAuthentication: [cors({ origin: [] })]`. List any other " +
        "sites that may call the service in `origin`, or move your existing `cors` there",
    );
  }
}

function sharesMethod(...both: readonly { readonly method: string }[]): boolean {
  return both.some(({ method }) => method === "ALL") || both[0]?.method === both[1]?.method;
}

function isLast({ entry, route }: OwnHandler): boolean {
  return entry === route.at(-1);
}

function mayPassOn(route: OwnHandler["route"]): boolean {
  return route.every(takesNext);
}

function describe({ entry }: OwnHandler): string {
  const { name } = findTargetHandler(entry.handler);
  return `the middleware ${name && `"${name}" `}for "${entry.path}"`;
}

function publicFormOf({ entry: { method, path } }: OwnHandler): string {
  const register = method === "ALL" ? "use" : method.toLowerCase();
  return `\`routes.${register}("${path}", publicRoute(middleware))\``;
}
