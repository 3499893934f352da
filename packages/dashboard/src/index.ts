// The cluster page, and the model behind it.

export { pageResponse } from "./document.ts";
export { whyLine } from "./explain.ts";
export { History } from "./history.ts";
export { nodeOf } from "./node-picture.ts";
export type { Action, Election, Incident, Link, Member, NodeStatus, Picture } from "./picture.ts";
export { listOf } from "./words.ts";
