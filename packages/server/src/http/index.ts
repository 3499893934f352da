// Parts of the HTTP interface, for the routes of applications and for programs that call them. Loads no server.

export type { Exchange } from "./exchange.ts";
export { routesOf } from "./routes.ts";
export type { Answer, DeclareRoutes, Route, RouteOptions, RouteTable } from "./routes.ts";
export { storableJson } from "./body.ts";
export type { JsonObject } from "./body.ts";
export { conditionHeaders, conditionsOf } from "./conditions.ts";
export type { Conditions, Tags } from "./conditions.ts";
export { changeMembers, changesQuery } from "./change-routes.ts";
export type { ChangesView } from "./change-streams.ts";
export { checkName } from "./names.ts";
export { refusalMembers, requestError } from "./problem.ts";
export { describeProblem } from "./problem-catalogue.ts";
export type { ProblemDescription } from "./problem-catalogue.ts";
export { decimal, optional } from "./operation.ts";
export type { Fields, InputOf, Operation } from "./operation.ts";
export { pageQuery } from "./request-headers.ts";
export { answerSchema } from "./responses.ts";
export { defaultHttpLimits } from "./limits.ts";
export type { HttpLimits } from "./limits.ts";
// Configurations list the limits of both ports.
export { defaultClientLimits } from "../limits.ts";

export { accessMistake, createToken, roles } from "../access/rules.ts";
export type { Access, AccessLimits, AccessRules, Grant, Role } from "../access/rules.ts";

export type { JsonValue } from "./json-value.ts";
export { jsonErrorPosition } from "./json-position.ts";
export { describeInexact, findInexactInteger } from "./exact-integers.ts";

export type { ListedMember } from "./member-list.ts";
export type { MemberStatus, NodeStatus } from "./status.ts";
export type { ServiceEvent } from "./event-feed.ts";
export type { TakenSnapshot } from "./snapshot.ts";

export {
  formatHostPort,
  isLoopback,
  isWildcard,
  normalAddress,
  parseHostPort,
  parseHttpAddress,
  urlOf,
} from "../addresses.ts";
export type { HostPort, HttpAddress } from "../addresses.ts";
