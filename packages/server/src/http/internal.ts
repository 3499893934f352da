// Route helpers for use by other Quorate packages. They follow semantic versioning, but don't
// validate their arguments.

export { isDeeperThan } from "../json/json-value.ts";
export { scopeOf } from "./context.ts";
export { callCommand } from "./state.ts";
export { readBytes, rejectContentCoding } from "./requests/body.ts";
export { describeProblem } from "./responses/problem-catalogue.ts";
export { findInexactNumber } from "../json/exact-numbers.ts";
