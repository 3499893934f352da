// The parts that only Quorate's own packages use. They trust their arguments, and may change in any
// release.

export { optionRules } from "@quorate/core/internal";
export { aborted, stoppedBy } from "./errors.ts";
export { AddressBook, decodeAddress } from "./members/peers/addresses.ts";
export { isInPlace } from "./members/changes/readiness.ts";
export { formingPermission, type Permission } from "./members/forming/form-until.ts";
export { secureRandom } from "./members/identity/random-id.ts";
export { clusterIdInNotes } from "./members/identity/notes.ts";
export { CurrentWatches, type WatchPatience } from "./state/current-watches.ts";
export { describeProgress } from "./monitor/health.ts";
export { measure } from "./monitor/measurements.ts";
export { printProblem } from "./raft/events.ts";
export { optionNames } from "./start-node.ts";
export type { Extension, Inspection } from "./state/extension.ts";
export { ReplicatedState } from "./state/replicated-state.ts";
export type { RaftSetup } from "./state/state-raft.ts";
export { HangNotices } from "./worker/hang-notices.ts";
export { LongWork } from "./worker/long-work.ts";
export { memoryOfProcess } from "./state/memory.ts";
