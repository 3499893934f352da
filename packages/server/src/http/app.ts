// The Hono app of a node. A request passes the middleware in the order in which it is listed here,
// and then the first route that matches.

import { clientPath } from "@quorate/client/protocol";
import { continueTrace, isTracing } from "@quorate/state/internal";
import { Hono, type MiddlewareHandler } from "hono";
import { methodNotAllowed } from "hono/method-not-allowed";
import { getPath } from "hono/utils/url";
import { AccessControl } from "../access/access-control.ts";
import type { ServiceEnv } from "./context.ts";
import { admission } from "./middleware/admission.ts";
import { clientCors } from "./middleware/cors.ts";
import { finishResponse } from "./middleware/finish-response.ts";
import type { HostRules } from "./middleware/other-sites.ts";
import { defaultHttpLimits, type HttpLimits } from "./listener/limits.ts";
import { type ListedRoute, listRoutes, type Routes } from "./route-list.ts";
import { errorResponse, methodProblem, routeProblem } from "./responses/errors.ts";
import { callRoutes } from "./routes/calls.ts";
import { changeRoutes } from "./routes/changes.ts";
import { leadershipRoutes } from "./routes/leadership.ts";
import { memberRoutes } from "./routes/members.ts";
import { openApiRoutes } from "./routes/openapi.ts";
import { pageRoutes } from "./routes/page.ts";
import { probeRoutes } from "./routes/probes.ts";
import { snapshotRoutes } from "./routes/snapshot.ts";
import { statusRoutes } from "./routes/status.ts";
import type { Service } from "./service.ts";
import { strictRoutes } from "./strict-routes.ts";

export type HttpOptions = {
  /** The title of the OpenAPI document. */
  readonly name?: string | undefined;
  /** The routes of the application. They take precedence over the built-in routes. */
  readonly routes?: Routes | undefined;
  /** The middleware of the application that runs before authentication. */
  readonly beforeAuthentication?: readonly MiddlewareHandler[] | undefined;
  /** The built-in routes that need more of the node than `Service` has. */
  readonly nodeRoutes?: readonly Hono[];
  readonly limits?: Partial<HttpLimits>;
  /** Default: any host name is accepted, and only pages of the members may change the state. */
  readonly hostRules?: HostRules;
  /** Default: open access. */
  readonly access?: AccessControl;
  /** Called for each request that is rejected because of the origin of its page. */
  readonly onOriginRejected?: (origin: string) => void;
};

export type HttpApp = {
  /** Serves one request, and never rejects. Only the node's own listener passes `bindings`. */
  readonly handle: (
    request: Request,
    bindings?: ServiceEnv["Bindings"],
  ) => Response | Promise<Response>;
  readonly routes: readonly ListedRoute[];
};

export function createHttpApp(service: Service, options: HttpOptions = {}): HttpApp {
  const {
    routes: ownRoutes = new Hono(),
    hostRules = { hosts: [], rejectsOtherHosts: false },
    access = new AccessControl(),
    onOriginRejected = () => {},
  } = options;
  const siteRules = { hostRules, onOriginRejected };
  const publicRoutes = [probeRoutes(service), pageRoutes()];
  const builtInRoutes = [
    callRoutes(),
    changeRoutes(),
    memberRoutes(service),
    leadershipRoutes(service),
    snapshotRoutes(service, options.limits?.maxSnapshots ?? defaultHttpLimits.maxSnapshots),
    statusRoutes(service),
    openApiRoutes({ name: options.name, version: service.version }, () => routes),
    ...(options.nodeRoutes ?? []),
    ...publicRoutes,
  ].map((group) => (isApi(group) ? strictRoutes(group) : group));
  const routes: readonly ListedRoute[] = listRoutes([ownRoutes, ...builtInRoutes]);

  // A separate app, so that no route of the application receives a request without credentials.
  const publicApp = appWithProblems(service);
  for (const group of publicRoutes) publicApp.route("/", group);

  const app = appWithProblems(service);
  app.use(finishResponse(service));
  for (const middleware of options.beforeAuthentication ?? []) app.use(middleware);
  app.use(clientPath, clientCors(service, { ...siteRules, isOpen: access.isOpen }));
  app.use(admission(service, { access, siteRules, routes, publicApp }));
  app.route("/", ownRoutes as Hono); // `route` accepts any type arguments
  for (const group of builtInRoutes) app.route("/", group);
  // It comes last, so it runs only for requests that no route has handled.
  app.use(
    methodNotAllowed({
      app,
      onMethodNotAllowed: (c, methods) => methodProblem(c, service, methods),
    }),
  );

  const handle: HttpApp["handle"] = (request, bindings = {}) => {
    if (!isTracing()) return app.fetch(request, bindings);
    return continueTrace(request.headers, () => app.fetch(request, bindings));
  };
  return { handle, routes };
}

/** The other routes ignore unknown parameters, which probes, scrapers and browsers may add. */
function isApi(group: Hono): boolean {
  return group.routes.some(({ path }) => path.startsWith("/v1/"));
}

function appWithProblems(service: Service): Hono {
  return new Hono({ getPath: routedPath })
    .onError((error, c) => errorResponse(c, service, error))
    .notFound((c) => routeProblem(c, service));
}

/**
 * Hono's router matches the segments `:name` and `*` of a request twice: literally, and as a
 * pattern. Every middleware of the route would run twice, so these characters are escaped.
 */
function routedPath(request: Request): string {
  const path = getPath(request);
  if (!/[:*]/.test(path)) return path;
  return path.replaceAll("/:", "/%3A").replaceAll("*", "%2A");
}
