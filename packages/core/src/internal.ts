// The parts of the core that other Quorate packages share. They check no arguments and follow
// semantic versioning. This entry point loads only `data/`, and none of the rules of Raft.

export { incarnationOf, isJoint, membersOf, votersOf } from "./data/configuration.ts";
export { ENTRY_OVERHEAD_BYTES, maxEntriesPerMessage } from "./data/message.ts";
export {
  entryKinds,
  type FieldKind,
  type Fields,
  type FieldsByType,
  type FieldsOf,
  findMalformedField,
  findMismatch,
  headerFields,
  idRule,
  isId,
  type Malformed,
  raftMessageFields,
  visitFields,
  voteRejections,
} from "./data/message-fields.ts";
export { completeTuning, defaultLimits, optionRules } from "./data/options.ts";
export { READ_LEASE_MS } from "./data/read-lease.ts";
