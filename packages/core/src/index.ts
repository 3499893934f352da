// Raft as a deterministic function of its inputs: no IO, no clock, no randomness, no promises, no dependencies.

// The core, its options and its restored state
export { Raft } from "./raft.ts";
export { defaultLimits } from "./options.ts";
export type {
  CompleteOptions,
  LimitOptions,
  MembershipOptions,
  ProtectionOptions,
  RaftOptions,
  ReadOptions,
  TimingOptions,
} from "./options.ts";
export { emptyState } from "./server.ts";
export type { RestoredState } from "./server.ts";
export { InvariantViolation, RaftOptionsError } from "./errors.ts";

// Data types of Raft
export type * from "./types.ts";
export { decodeConfiguration, encodeConfiguration } from "./configuration.ts";
export type { PlacedConfiguration } from "./configuration.ts";
export type { ChangeRequest, MembershipChange } from "./membership.ts";
export type { SnapshotPosition } from "./snapshot.ts";

// Messages between servers
export type * from "./message.ts";

// Outputs, results and status
export type { LogWrite } from "./durability.ts";
export type * from "./ready.ts";
export type { PeerStatus, RaftStatus } from "./status.ts";
export type { ReplicationMode } from "./progress.ts";
