// Raft as a deterministic function of its inputs: no IO, no clock, no randomness, no promises, no dependencies.

// The core, its options and its restored state
export { Raft } from "./raft.ts";
export { defaultLimits } from "./data/options.ts";
export type {
  CompleteOptions,
  LimitOptions,
  MembershipOptions,
  ProtectionOptions,
  RaftOptions,
  ReadOptions,
  TimingOptions,
} from "./data/options.ts";
export { emptyState } from "./state/server.ts";
export type { RestoredState } from "./state/server.ts";
export { InvariantViolation, RaftOptionsError } from "./data/errors.ts";

// Data types of Raft
export type * from "./data/types.ts";
export { decodeConfiguration, encodeConfiguration } from "./data/configuration.ts";
export type { PlacedConfiguration } from "./data/configuration.ts";
export type { ChangeRequest, MembershipChange } from "./rules/membership.ts";
export type { SnapshotPosition } from "./rules/snapshot.ts";

// Messages between servers
export type * from "./data/message.ts";

// Outputs, results and status
export type { LogWrite } from "./state/durability.ts";
export type * from "./data/ready.ts";
export type { PeerStatus, RaftStatus } from "./status.ts";
export type { ReplicationMode } from "./state/progress.ts";
