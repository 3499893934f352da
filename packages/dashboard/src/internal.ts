// Dashboard internals that the demo uses to build its own `Picture`. They follow semantic
// versioning, but they aren't part of the public API and don't validate their arguments.

export { demoPageResponse } from "./document.ts";
export { describeElection } from "./explain.ts";
export { History } from "./history.ts";
export { memberFromStatus } from "./node-picture.ts";
export { pairTroubleOf } from "./pair.ts";
export type { Action, Election, Incident, Link, Member, Picture } from "./picture.ts";
