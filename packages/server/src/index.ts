// Makes a running node with any replicated state a service: over HTTP, and at a port for clients.

export { serve } from "./serve.ts";
export type { RunningService } from "./serve.ts";
export type { HttpPort, ServeOptions } from "./options.ts";

export { listenHttp } from "./http/listener/listener.ts";
export type { HttpHandler, HttpListener } from "./http/listener/listener.ts";
export type { Notice } from "@quorate/node";

export type { AccessOptions, AuditRecord } from "./access/access-control.ts";
export type { Action, Authorization, CallerFacts, User } from "./access/authorization.ts";
export { createToken, hashToken } from "./access/rules.ts";
export type { Access, AccessLimits, AccessRules, Grant, Role } from "./access/rules.ts";

export type { ClientPortOptions } from "./client-port/listener.ts";
export { defaultClientLimits } from "./client-port/limits.ts";
export type { ClientLimits } from "./client-port/limits.ts";
export type { DisconnectedClient } from "./client-port/connection.ts";
export type { HttpLimits } from "./http/listener/limits.ts";
