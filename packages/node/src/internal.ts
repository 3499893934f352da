// The parts that only Quorate's own packages use. They trust their arguments, and follow semantic
// versioning.

export { optionRules } from "@quorate/core/internal";
export { CurrentWatches, type WatchPatience } from "./state/current-watches.ts";
export { optionNames } from "./start-node.ts";
export { ReplicatedState } from "./state/replicated-state.ts";
export type { RaftSetup } from "./state/state-raft.ts";
export { LongWork } from "./worker/long-work.ts";
export { memoryOfProcess } from "./state/memory.ts";
