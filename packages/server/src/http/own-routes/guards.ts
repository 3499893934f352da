// Enforces the rule in own-handlers.ts for each request, and decides which built-in routes need a
// user. `authorize.identify` only runs once per request, however many handlers ask for it.

import { clientPath } from "@quorate/client/protocol";
import type { Context, Handler, Hono, Next } from "hono";
import { matchedRoutes } from "hono/route";
import type { AccessControl } from "../../access/access-control.ts";
import { scopeOf } from "../context.ts";
import { checkHealthAnonymously } from "../middleware/authentication.ts";
import { refuseAdminRoute } from "../middleware/roles.ts";
import {
  declarationOf,
  type Entry,
  isRoute,
  type ListedRoute,
  takesNext,
  wrapping,
} from "../route-list.ts";
import { isHealthCheck } from "../routes/probes.ts";
import { entryRoleOf, needsUser, type OwnHandler } from "./own-handlers.ts";

type GuardParts = {
  readonly own: Hono;
  readonly handlers: readonly OwnHandler[];
  readonly access: AccessControl;
  /** Serves the health checks and the dashboard's page. */
  readonly publicApp: Hono;
};

/** Adds the application's routes to `app`, followed by a check for the built-in routes. */
export function addOwnRoutes(app: Hono, parts: GuardParts): void {
  const { own, handlers, access, publicApp } = parts;
  if (access.identifiesUsers) {
    // Only a route that names a health check replaces it, and a pattern such as `/:page` doesn't.
    const ownPaths = new Set(own.routes.filter(isRoute).map(({ path }) => path));
    app.use(async (c, next) => {
      const { method, path } = c.req;
      const isRead = method === "GET" || method === "HEAD";
      if (!isRead || !isHealthCheck(path) || ownPaths.has(path)) return next();
      return access.isOpen ? checkHealthAnonymously(c, publicApp) : publicApp.fetch(c.req.raw, {});
    });
  }
  // Copy the app with `basePath`, because a new one would lose its `onError` handler.
  const copy = own.basePath("/");
  copy.routes = handlers.map((handler) => ({ ...handler.entry, handler: guarded(handler, parts) }));
  app.route("/", copy);
  if (access.identifiesUsers) app.use((c, next) => beforeBuiltInRoutes(c, next, parts));
}

/**
 * Returns true for a built-in route that only needs an `access` token, because monitoring tools
 * aren't users of the application. The `@quorate/client` route authorizes each request once it's
 * decoded.
 */
export function isTokenEnough(route: Pick<ListedRoute, "method" | "path" | "declared">): boolean {
  const { method, path, declared } = route;
  if (path === clientPath) return true;
  return method === "GET" && declared.role === "monitor" && path !== "/v1/events";
}

function guarded(own: OwnHandler, { access, publicApp }: GuardParts): Handler {
  const { method, path, handler } = own.entry;
  const asksForUser = access.identifiesUsers && needsUser(own);
  const asksForRole = !access.isOpen && !own.isPublic && !own.isRoleCheck;
  if (!asksForUser && !asksForRole) return handler;

  const routes = [`${method} ${path}`];
  // Callers who can't pass the application's middleware still get the dashboard and health checks.
  const refuse = (c: Context, error: unknown): Response | Promise<Response> => {
    if (isHeadingFor(publicApp, c)) return publicApp.fetch(c.req.raw, {});
    throw error;
  };
  const checkRole = (c: Context): void => {
    const { caller } = scopeOf(c);
    const role = entryRoleOf(own, c.req.method);
    if (own.role === "admin" && !caller.hasRole(role)) refuseAdminRoute(c);
    caller.require(role);
    caller.scope?.requireRoutes(routes);
  };
  return wrapping(handler, (c, next) => {
    try {
      if (asksForRole) checkRole(c);
    } catch (error) {
      return refuse(c, error);
    }
    if (!asksForUser || scopeOf(c).caller.permissions?.hasUser === true) return handler(c, next);
    return identify(c).then(
      () => handler(c, next),
      (error: unknown) => refuse(c, error),
    );
  });
}

async function beforeBuiltInRoutes(c: Context, next: Next, parts: GuardParts): Promise<void> {
  const route = matchedRoutes(c).find((entry, index) => index > c.req.routeIndex && isRoute(entry));
  const isExempt =
    route !== undefined &&
    (isPartOf(parts.publicApp, route) ||
      (!parts.access.isOpen &&
        isTokenEnough({ ...route, declared: declarationOf(route.handler) })));
  if (!isExempt) await identify(c);
  await next();
}

async function identify(c: Context): Promise<void> {
  await scopeOf(c).caller.permissions?.user();
}

/** Returns true if the first handler for the request that has to respond is in `app`. */
function isHeadingFor(app: Hono, c: Context): boolean {
  const route = matchedRoutes(c).find((entry) => !takesNext(entry));
  return route !== undefined && isPartOf(app, route);
}

function isPartOf(app: Hono, route: Entry): boolean {
  return app.routes.some(({ handler }) => handler === route.handler);
}
