// Core internals that are shared with other Quorate packages. These exports follow semantic
// versioning, but don't validate their arguments. This entry point only loads `data/`, so importing
// it doesn't pull in the Raft algorithm itself.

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
