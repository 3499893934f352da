// Parts of the HTTP interface, for the routes of applications and for programs that call them. Loads no server.

export type { Exchange } from "./state.ts";
export { routesOf } from "./operation.ts";
export type { Answer, DeclareRoutes, Route, RouteOptions, RouteTable } from "./operation.ts";
export { storableJson } from "./requests/body.ts";
export type { JsonObject } from "./requests/body.ts";
export { conditionHeaders, conditionsOf } from "./requests/conditions.ts";
export type { Conditions, Tags } from "./requests/conditions.ts";
export { changeMembers, changesQuery } from "./routes/changes.ts";
export type { ChangesView } from "./streams/change-streams.ts";
export { refusalMembers, requestError } from "./responses/problem.ts";
export { decimal, optional } from "./requests/validators.ts";
export type { Fields, InputOf, Operation } from "./requests/validators.ts";
export { pageQuery } from "./requests/parameters.ts";
export { answerSchema } from "./responses/schemas.ts";

export type { JsonValue } from "../json/json-value.ts";

export type { ListedMember } from "./routes/member-list.ts";
export type { MemberStatus, NodeStatus } from "./routes/status.ts";
export type { ServiceEvent } from "./streams/event-feed.ts";
export type { TakenSnapshot } from "./routes/snapshot.ts";
