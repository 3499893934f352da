// Makes a running node with any replicated state a service: over HTTP, and at a port for clients.
//
//   serve.ts       opens and closes both ports
//   http/          the Hono app: middleware, routes, and helpers for the routes of an application
//   client-port/   the binary protocol of @quorate/client
//   access/        tokens, roles, limits and the option `authorize`, for both ports
//   node/          the watches, the status and the checks of the node that both ports use
//   sockets/       addresses and TLS
//   json/          converts and checks JSON

export { serve } from "./serve.ts";
export type { RunningService } from "./serve.ts";
export type { HttpPort, ServeOptions } from "./options.ts";

export { listenHttp } from "./http/listener/listener.ts";
export type { HttpHandler, HttpListener } from "./http/listener/listener.ts";

export type { AccessOptions, AuditRecord } from "./access/access-control.ts";
export type { Action, Authorization, CallerDetails, User } from "./access/authorization.ts";
export { createToken, hashToken } from "./access/rules.ts";
export type { Access, AccessLimits, AccessRules, Grant, Role } from "./access/rules.ts";

export type { ClientPortOptions } from "./client-port/listener.ts";
export type { ClientLimits } from "./client-port/limits.ts";
export type { DisconnectedClient } from "./client-port/connection.ts";
export type { HttpLimits } from "./http/listener/limits.ts";
