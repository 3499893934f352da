// The ports between Raft and its environment, the errors of all packages, and the system clock. Implement a port with the helpers
// of ./adapter-kit and test it with the suites of ./conformance.

// Re-exported from the core because the ports use these types: an adapter then depends on this package only.
export type {
  Configuration,
  Entry,
  EntryId,
  EntryKind,
  HardState,
  LogSummary,
  NodeId,
  TermRun,
} from "@quorate/core";
export * from "./clock.ts";
export type { Codec } from "./codec.ts";
export type * from "./durable-state-machine.ts";
export type * from "./engine.ts";
export * from "./error-catalogue.ts";
export {
  codeOf,
  isQuorateError,
  messageOf,
  QuorateError,
  rootCauseOf,
  type ErrorFacts,
  type Outcome,
} from "./errors.ts";
export type {
  CallRequest,
  CallResponse,
  Envelope,
  Hello,
  Message,
  MessageType,
} from "./message.ts";
export * from "./log-storage.ts";
export type * from "./snapshot-store.ts";
export type * from "./state-machine.ts";
export type {
  Discovery,
  DropReason,
  FoundServer,
  Lane,
  PeerDirectory,
  PeerFailure,
  LoadedCertificate,
  Transport,
  TransportEvent,
  TransportIdentity,
  TransportReceiver,
} from "./transport.ts";
