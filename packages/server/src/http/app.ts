// The HTTP interface: which route does what, and the rules that hold for all of them.

import { clientPath } from "@quorate/client/internal";
import { codeOf } from "@quorate/contracts";
import { pageResponse } from "@quorate/dashboard";
import * as v from "valibot";
import { AccessControl, anonymousCaller } from "../access/access-control.ts";
import type { Remote } from "../access/access-control.ts";
import type { Role } from "../access/rules.ts";
import {
  answerCaller,
  answerUnidentified,
  type ServedRoute,
  tokenOf,
} from "./middleware/authentication.ts";
import { checkCluster, expectedClusterOf } from "../node/expected-cluster.ts";
import type { Service } from "./service.ts";
import type { Arrival } from "./state.ts";
import { transferLeadership } from "./routes/leadership.ts";
import {
  addMember,
  changeMember,
  changeMembers,
  getMembers,
  readmitMember,
  removeMember,
} from "./routes/members.ts";
import {
  corsHeaders,
  type HostRules,
  isFromClientInPage,
  refuseOtherSites,
} from "./middleware/other-sites.ts";
import { defaultHttpLimits, type HttpLimits } from "./listener/limits.ts";
import { parametersOf } from "./requests/names.ts";
import { optional } from "./requests/validators.ts";
import * as responses from "./responses/schemas.ts";
import { pathOf, problemResponse } from "./responses/problem.ts";
import { healthCheckAt, livenessResponse, ReadinessRoute } from "./routes/probes.ts";
import { readableRefusal } from "./middleware/cors.ts";
import { Router } from "./router.ts";
import { builtIn, type BuiltInAnswer, type Route } from "./operation.ts";
import { SnapshotRoute, takeSnapshot } from "./routes/snapshot.ts";
import { statusResponse } from "./routes/status.ts";

/** Answers one request. Never rejects. `body` saves reading the request's body, if all of it has arrived. */
export type HttpHandler = (
  request: Request,
  remote?: Remote,
  body?: Uint8Array,
) => Response | Promise<Response>;

/** A route of the application or of every service. */
export type ListedRoute = Omit<Route, "role"> & { readonly role: Role };

/** The handler of a node, and its routes. */
export type HttpInterface = HttpHandler & { readonly routes: readonly ListedRoute[] };

/** Options of a node's HTTP interface. */
export type HttpOptions = {
  /** The routes of the application. */
  readonly routes?: readonly Route[];
  readonly limits?: Partial<HttpLimits>;
  /** Default: requests by any name are answered, and only pages of this node may change its state. */
  readonly hostRules?: HostRules;
  /** Default: open. */
  readonly access?: AccessControl;
  /** Called for each request that is refused because of the origin of its page. */
  readonly onOriginRefused?: (origin: string) => void;
};

/** The HTTP interface of a node, as a function from requests to answers. */
export function createHttpHandler(service: Service, options: HttpOptions = {}): HttpInterface {
  const { hostRules = { hosts: [], refusesOtherHosts: false }, access = new AccessControl() } =
    options;
  const routes = routeTable(service, options);
  const served = routes.map((route) => ({
    ...route,
    service,
    parameters: parametersOf(route.path),
  }));
  const router = new Router(served);
  // Routes of the application never receive a request without credentials, whatever their paths are.
  const [common, anonymous] = [new Router(served.slice(options.routes?.length)), anonymousCaller()];
  const corsRules = { rules: hostRules, isOpen: access.isOpen };
  const dispatch = (among: Router<ServedRoute>, arrival: Arrival): Response | Promise<Response> => {
    const route = among.find(arrival.request);
    return route === undefined
      ? among.refuse(service, arrival.request)
      : answerCaller(route, arrival);
  };
  const answerAnonymous: HttpHandler = (request) =>
    dispatch(common, { request, caller: anonymous });
  const answer: HttpHandler = (request, remote, body) => {
    const caller = access.identify(tokenOf(request), remote, request.headers);
    if ("code" in caller) return answerUnidentified(request, caller, answerAnonymous);
    caller.countRequest();
    // Load balancers choose any host for their health checks.
    const path = pathOf(request.url);
    if (healthCheckAt(path) === undefined) refuseOtherSites(service, request, hostRules);
    // The route of the client checks the cluster itself, and refuses in its own protocol.
    if (path !== clientPath) checkCluster(service.node.raft, expectedClusterOf(request));
    return dispatch(router, { request, caller, body, isFromListener: remote !== undefined });
  };
  const reportOrigin = ({ headers }: Request): void =>
    options.onOriginRefused?.(headers.get("origin") ?? "null");
  const handle: HttpHandler = async (request, remote, body) => {
    const cors = corsHeaders(service, request, corsRules);
    // A browser sends its preflight without credentials.
    if (cors !== undefined && request.method === "OPTIONS")
      return new Response(null, { status: 204, headers: cors });
    // A page of another origin sends a preflight, and its client sends GET if that fails.
    if (cors === undefined && request.method !== "POST" && isFromClientInPage(request)) {
      reportOrigin(request);
      if (request.method === "GET") return readableRefusal();
    }
    let response: Response;
    try {
      response = await answer(request, remote, body);
    } catch (error) {
      if (codeOf(error) === "QUORATE_ORIGIN_REFUSED") reportOrigin(request);
      response = problemResponse(service, request.url, error);
    }
    if (request.method === "HEAD") response = withoutBody(response);
    // A connection that is kept alive would hold up the shutdown until it is cut.
    if (service.isDraining()) response = asLastOfConnection(response);
    if (cors !== undefined)
      for (const [name, value] of Object.entries(cors)) response.headers.set(name, value);
    return response;
  };
  return Object.assign(handle, { routes });
}

const described = {
  backup: {
    summary: "Download the whole state",
    kind: "read",
    responses: { 200: "application/octet-stream" },
  },
  snapshot: {
    summary: "Take a snapshot and shorten the log",
    body: {},
    responses: { 200: responses.takenSnapshot },
  },
  status: { summary: "This node's view of the cluster", responses: { 200: responses.status } },
  live: { summary: "Fails only if a restart would help", responses: { 200: responses.probe } },
  ready: {
    summary: "Fails while this node cannot serve requests",
    query: {
      writes: optional(
        v.picklist(["required", "optional"]),
        "With optional, refused writes are no failure.",
      ),
    },
    responses: { 200: responses.probe },
  },
  page: { summary: "The cluster page", responses: { 200: "text/html" } },
  openApi: { summary: "This document", responses: { 200: "application/json" } },
} as const;

/** Returns the routes of the application, followed by those that every service has. */
function routeTable(
  service: Service,
  { routes = [], limits }: HttpOptions,
): readonly ListedRoute[] {
  const snapshots = new SnapshotRoute(limits?.maxSnapshots ?? defaultHttpLimits.maxSnapshots);
  const readiness = new ReadinessRoute();
  const page = (): Promise<Response> => pageResponse();
  let document: Promise<object> | undefined;
  const describe = async (): Promise<Response> => {
    document ??= import("./routes/openapi.ts").then(({ openApiOf }) =>
      openApiOf(table, service.version),
    );
    return Response.json(await document);
  };
  const builtIns: readonly (readonly [method: string, path: string, Role, BuiltInAnswer])[] = [
    ["POST", "/v1/cluster/leader-transfer", "admin", transferLeadership],
    ["GET", "/v1/cluster/members", "read", getMembers],
    ["POST", "/v1/cluster/members", "admin", addMember],
    ["PATCH", "/v1/cluster/members", "admin", changeMembers],
    ["PATCH", "/v1/cluster/members/:id", "admin", changeMember],
    ["DELETE", "/v1/cluster/members/:id", "admin", removeMember],
    ["POST", "/v1/cluster/members/:id/readmission", "admin", readmitMember],
    [
      "GET",
      "/v1/cluster/snapshot",
      "admin",
      builtIn(described.backup, snapshots.get.bind(snapshots)),
    ],
    ["POST", "/v1/cluster/snapshot", "admin", builtIn(described.snapshot, takeSnapshot)],
    ["GET", "/v1/status", "read", builtIn(described.status, statusResponse)],
    ["GET", "/livez", "read", builtIn(described.live, livenessResponse)],
    ["GET", "/readyz", "read", builtIn(described.ready, readiness.get.bind(readiness))],
    ["GET", "/", "read", builtIn(described.page, page)],
    ["GET", "/openapi.json", "read", builtIn(described.openApi, describe)],
  ];
  const table: readonly ListedRoute[] = [
    ...routes.map((route) => ({
      ...route,
      path: route.path.replace(/^\/?/, "/"),
      role: roleOf(route),
    })),
    ...builtIns.map(([method, path, role, answerOf]) => ({
      method,
      path,
      role,
      answer: answerOf(service),
    })),
  ];
  return table;
}

function roleOf({ role, method }: Route): Role {
  return role ?? (method === "GET" ? "read" : "write");
}

/** Returns a copy: the headers of a response from `fetch` cannot be changed. */
function asLastOfConnection({ body, status, headers }: Response): Response {
  const copy = new Headers(headers);
  copy.set("connection", "close");
  return new Response(body, { status, headers: copy });
}

/** Also ends a stream, which would otherwise stay open. */
function withoutBody({ body, status, headers }: Response): Response {
  body?.cancel().catch(() => {}); // nobody waits for this body
  return new Response(null, { status, headers });
}
