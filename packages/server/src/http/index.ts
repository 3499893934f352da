// Helpers for writing an application's Hono routes, along with the types of the built-in responses.

export { Hono } from "hono";

export {
  respond,
  callBatch,
  callersOf,
  respondEmpty,
  streamChanges,
  streamWatch,
} from "./state.ts";
export type { Call } from "@quorate/state";
export type { StateCallers } from "./state.ts";
export type { ChangesView } from "./streams/change-streams.ts";
export type { ServiceEnv } from "./context.ts";

export { requireRole } from "./middleware/roles.ts";
export { publicRoute } from "./own-routes/own-handlers.ts";
export { operation } from "./operation.ts";
export type { Operation } from "./operation.ts";
export { strictRoutes } from "./strict-routes.ts";
export type { Fields, Responses } from "./route-list.ts";

export { readJson, storableJson } from "./requests/body.ts";
export { conditionsOf } from "./requests/conditions.ts";
export type { Conditions, Tags } from "./requests/conditions.ts";
export { checkName, nameParam } from "./requests/names.ts";
export { changesQuery, pageQuery } from "./requests/parameters.ts";
export { decimal, flag, optional } from "./requests/schemas.ts";
export { validateJson, validateQuery } from "./requests/validators.ts";
export type { JsonValue } from "../json/json-value.ts";

export { isRequestError, rejectionFields, requestError } from "./responses/problem.ts";
export { responseSchema, changeFields } from "./responses/schemas.ts";

export type { ListedMember } from "./routes/member-list.ts";
export type { MemberDiagnostics } from "./routes/member-reports.ts";
export type { TakenSnapshot } from "./routes/snapshot.ts";
export type { MemberStatus, NodeStatus } from "./routes/status.ts";
export type { ServiceEvent } from "./streams/event-feed.ts";
