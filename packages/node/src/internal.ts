// The parts that only Quorate's own packages use. They trust their arguments, and may change in any
// release.

export { CurrentWatches, type WatchPatience } from "./current-watches.ts";
export { printProblem } from "./events.ts";
export { optionNames } from "./option-names.ts";
export { ReplicatedState } from "./replicated-state.ts";
