// Route helpers for use by other Quorate packages. They don't validate their arguments and aren't
// covered by semantic versioning.

export { isDeeperThan } from "../json/json-value.ts";
export { scopeOf } from "./context.ts";
export { readBytes, rejectContentCoding } from "./requests/body.ts";
export { describeProblem } from "./responses/problem-catalogue.ts";
