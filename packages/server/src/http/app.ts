// The HTTP interface: which route does what, and the rules that hold for all of them.

import { pageResponse } from "@quorate/dashboard";
import { Hono } from "hono";
import * as v from "valibot";
import {
  AccessControl,
  anonymousCaller,
  type Caller,
  type Remote,
  type RequiredRole,
} from "../access/access-control.ts";
import { answerCaller, answerUnidentified, tokenOf } from "../access/http-access.ts";
import type { Service } from "../service-node.ts";
import { failureResponse } from "./calls.ts";
import { Exchange } from "./exchange.ts";
import { transferLeadership } from "./leadership.ts";
import { addMember, changeMember, changeMembers, getMembers, readmitMember, removeMember } from "./members.ts";
import { corsHeaders, type HostRules, refuseOtherSites } from "./guard.ts";
import { defaultHttpLimits, type HttpLimits } from "./limits.ts";
import { parametersOf } from "./names.ts";
import { builtIn, type BuiltInAnswer, optional } from "./operation.ts";
import * as responses from "./responses.ts";
import { pathOf, problemResponse, requestError } from "./problem.ts";
import { healthCheckAt, livenessResponse, ReadinessRoute } from "./probes.ts";
import type { Answer, Route } from "./routes.ts";
import { SnapshotRoute, takeSnapshot } from "./snapshot.ts";
import { statusResponse } from "./status.ts";

/** Answers one request. Never rejects. */
export type HttpHandler = (request: Request, remote?: Remote) => Response | Promise<Response>;

/** A route of the application or of every service. The role `member` admits other nodes and all clients. */
export type ListedRoute = {
  readonly method: string;
  readonly path: string;
  readonly role: RequiredRole;
  readonly answer: Answer | BuiltInAnswer;
};

/** The handler of a node, and its routes. */
export type HttpInterface = HttpHandler & { readonly routes: readonly ListedRoute[] };

type ServedRoute = ListedRoute & {
  readonly respond: (request: Request, caller: Caller) => Response | Promise<Response>;
};

/** Options of a node's HTTP interface. */
export type HttpOptions = {
  /** The routes of the application. */
  readonly routes?: readonly Route[];
  readonly limits?: Partial<HttpLimits>;
  /** Default: requests by any name are answered, and only pages of this node may change its state. */
  readonly hostRules?: HostRules;
  /** Default: open. */
  readonly access?: AccessControl;
};

/** The HTTP interface of a node, as a function from requests to answers. */
export function createHttpHandler(service: Service, options: HttpOptions = {}): HttpInterface {
  const { hostRules = { hosts: [], refusesOtherHosts: false }, access = new AccessControl() } = options;
  const routes = routeTable(service, options);
  const app = createApp(service, routes);
  // Routes of the application never receive a request without credentials, whatever their paths are.
  const [common, anonymous] = [createApp(service, routes.slice(options.routes?.length)), anonymousCaller()];
  const answer: HttpHandler = (request, remote) => {
    const caller = access.identify(access.isOpen ? undefined : tokenOf(request), remote);
    if ("code" in caller) return answerUnidentified(request, caller, () => common.fetch(request, anonymous));
    caller.countRequest();
    // Load balancers choose any host for their health checks.
    if (healthCheckAt(pathOf(request.url)) === undefined) refuseOtherSites(service, request, hostRules);
    return app.fetch(request, caller);
  };
  const handle: HttpHandler = async (request, remote) => {
    const cors = corsHeaders(service, request, { rules: hostRules, isOpen: access.isOpen });
    // A browser sends its preflight without credentials.
    if (cors !== undefined && request.method === "OPTIONS") return new Response(null, { status: 204, headers: cors });
    let response: Response;
    try {
      response = await answer(request, remote);
    } catch (error) {
      response = problemResponse(service, request.url, error);
    }
    // A connection that is kept alive would hold up the shutdown until it is cut.
    if (service.isDraining()) response.headers.set("connection", "close");
    if (cors !== undefined) for (const [name, value] of Object.entries(cors)) response.headers.set(name, value);
    return response;
  };
  return Object.assign(handle, { routes });
}

const described = {
  backup: { summary: "Download the whole state", kind: "read", responses: { 200: "application/octet-stream" } },
  snapshot: { summary: "Take a snapshot and shorten the log", body: {}, responses: { 200: responses.takenSnapshot } },
  status: { summary: "This node's view of the cluster", responses: { 200: responses.status } },
  live: { summary: "Fails only if a restart would help", responses: { 200: responses.probe } },
  ready: {
    summary: "Fails while this node cannot serve requests",
    query: { writes: optional(v.picklist(["required", "optional"]), "With optional, refused writes are no failure.") },
    responses: { 200: responses.probe },
  },
  page: { summary: "The cluster page", responses: { 200: "text/html" } },
  openApi: { summary: "This document", responses: { 200: "application/json" } },
} as const;

/** Returns the routes of the application, followed by those that every service has. */
function routeTable(service: Service, { routes = [], limits }: HttpOptions): readonly ServedRoute[] {
  const snapshots = new SnapshotRoute(limits?.maxSnapshots ?? defaultHttpLimits.maxSnapshots);
  const readiness = new ReadinessRoute();
  const table = routes.map(({ method, path, answer, role = method === "GET" ? "read" : "write" }): ServedRoute => {
    const parameters = parametersOf(path);
    const respond: ServedRoute["respond"] = (request, caller) =>
      answerWith(answer, new Exchange(service, request, { path, parameters, role, caller }));
    return { method, path, role, answer, respond };
  });
  const route = (
    method: string,
    path: string,
    answer: BuiltInAnswer,
    role: RequiredRole = method === "GET" ? "read" : "admin",
  ): void => {
    table.push({ method, path, role, answer, respond: (request) => answer(service, request) });
  };
  route("POST", "/v1/cluster/leader-transfer", transferLeadership);
  route("GET", "/v1/cluster/members", getMembers, "member");
  route("POST", "/v1/cluster/members", addMember);
  route("PATCH", "/v1/cluster/members", changeMembers);
  route("PATCH", "/v1/cluster/members/:id", changeMember);
  route("DELETE", "/v1/cluster/members/:id", removeMember);
  route("POST", "/v1/cluster/members/:id/readmission", readmitMember);
  route("GET", "/v1/cluster/snapshot", builtIn(described.backup, snapshots.get.bind(snapshots)), "admin");
  route("POST", "/v1/cluster/snapshot", builtIn(described.snapshot, takeSnapshot));
  route("GET", "/v1/status", builtIn(described.status, statusResponse), "member");
  route("GET", "/livez", builtIn(described.live, livenessResponse), "member");
  route("GET", "/readyz", builtIn(described.ready, readiness.get.bind(readiness)), "member");
  const page = (): Promise<Response> => pageResponse();
  route("GET", "/", builtIn(described.page, page));
  let document: Promise<object> | undefined;
  const describe = async (): Promise<Response> => {
    document ??= import("./openapi.ts").then(({ openApiOf }) => openApiOf(table, service.version));
    return Response.json(await document);
  };
  route("GET", "/openapi.json", builtIn(described.openApi, describe));
  return table;
}

function createApp(service: Service, routes: readonly ServedRoute[]): Hono<{ Bindings: Caller }> {
  const app = new Hono<{ Bindings: Caller }>();
  const methods = new Map<string, string[]>();
  for (const { method, path, role, respond } of routes) {
    methods.set(path, [...(methods.get(path) ?? []), method]);
    app.on(method, path, ({ env: caller, req: { raw } }) => {
      const fail = (error: unknown): Response => failureResponse(service, raw, error);
      return answerCaller(caller, raw, { role, respond: (request) => respond(request, caller), fail });
    });
  }
  // A router of its own: Hono is faster if only one handler matches a request.
  const others = new Hono();
  for (const [path, known] of methods) {
    const allow = [...known, ...(known.includes("GET") ? ["HEAD"] : [])].toSorted().join(", ");
    others.all(path, (context) => methodNotAllowed(service, context.req.raw, allow));
  }
  app.notFound((context) => others.fetch(context.req.raw));
  others.notFound((context) => routeNotFound(service, context.req.raw));
  app.onError((error, context) => failureResponse(service, context.req.raw, error));
  return app;
}

async function answerWith(answer: Answer, exchange: Exchange): Promise<Response> {
  try {
    return await answer(exchange);
  } catch (error) {
    return exchange.failure(error);
  }
}

function methodNotAllowed(service: Service, request: Request, allow: string): Response {
  const message = `${request.method} is not allowed here; allowed: ${allow}.`;
  const error = requestError("QUORATE_METHOD_NOT_ALLOWED", message);
  return problemResponse(service, request.url, error, { headers: { allow } });
}

function routeNotFound(service: Service, request: Request): Response {
  return problemResponse(service, request.url, requestError("QUORATE_ROUTE_NOT_FOUND", "There is no such route."));
}
