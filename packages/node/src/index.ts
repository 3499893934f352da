// Runs a node with replicated state on top of the adapters that you provide. The entry point is
// `startNode`.

export { startNode } from "./start-node.ts";
export type { CloseHook, CloseOptions } from "./state/closing.ts";
export type { StartNodeOptions } from "./options.ts";
export type { StateCallOptions, StateNode } from "./state-node.ts";
export type { StateRaft } from "./state/state-raft.ts";
export type { AdapterModule, WorkerNodeOptions, WorkerOptions } from "./worker/options.ts";
export type { DatabaseStatus } from "@quorate/state";
export { restoreCommand } from "./calls/format/entries.ts";
