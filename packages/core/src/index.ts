// A deterministic implementation of Raft. It doesn't do any I/O or use promises, and it gets the
// time and random numbers from its caller.

// The Raft class, its options and its restored state
export { Raft } from "./raft.ts";
export type {
  CompleteOptions,
  LimitOptions,
  MembershipOptions,
  ProtectionOptions,
  RaftOptions,
  ReadOptions,
  TimingOptions,
} from "./data/options.ts";
export { emptyState } from "./state/restored-state.ts";
export { InvariantViolation, RaftOptionsError } from "./data/errors.ts";

// Raft data types
export type * from "./data/types.ts";
export type { ReadLease } from "./data/read-lease.ts";
export { decodeConfiguration, encodeConfiguration } from "./data/configuration.ts";
export type { ChangeRequest, MembershipChange } from "./data/membership-change.ts";

// Messages between servers
export type * from "./data/message.ts";

// Outputs, results and status
export type * from "./data/ready.ts";
export type { Stall } from "./additions/stalls.ts";
export type { PeerStatus, RaftStatus } from "./status.ts";
export type { ReplicationMode } from "./state/progress.ts";
