// The helpers that the tests of other packages use. This entry point is not published.

export { CallLayer, decodeProposal, type LoggedBatch } from "./call-layer.ts";
export { InstantState } from "./instant-state.ts";
export { VirtualThread } from "./threads.ts";
export { SlowWork } from "./slow-work.ts";
