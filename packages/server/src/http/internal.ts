// Helpers for the routes of other Quorate packages. They do not check their arguments and follow
// semantic versioning.

export { isDeeperThan } from "../json/json-value.ts";
export { scopeOf } from "./context.ts";
export { readBytes, rejectContentCoding } from "./requests/body.ts";
export { describeProblem } from "./responses/problem-catalogue.ts";
