// The parts of the cluster page that the demo uses to build its own `Picture`. They are not public:
// they check no arguments and follow semantic versioning.

export { demoPageResponse } from "./document.ts";
export { describeElection } from "./explain.ts";
export { History } from "./history.ts";
export { memberFromStatus } from "./node-picture.ts";
export { pairTroubleOf } from "./pair.ts";
export type { Action, Election, Incident, Link, Member, Picture } from "./picture.ts";
