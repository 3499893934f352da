// The public API of @quorate/counter.

export { counters } from "./state/counters.ts";
export type { Increment } from "./state/increments.ts";
export { registers } from "./state/registers.ts";
export type { ExpectedRevision, Revisions } from "./state/conditions.ts";
export type { Deletion, DeletionRequest } from "./state/prefix-deletion.ts";
export type { Register, Written } from "./state/registers.ts";
export { type ServiceState, serviceState } from "./state/service-state.ts";
export { prefixRule } from "./prefix-rule.ts";
export { startService } from "./service.ts";
export type { RunningService, ServiceOptions } from "./service.ts";
export type { JsonValue, MemberStatus, NodeStatus } from "@quorate/server/http";
export type { HttpHandler } from "@quorate/server";
