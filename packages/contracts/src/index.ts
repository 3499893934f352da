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
export type { Clock, Random } from "./clock.ts";
export type { Codec } from "./codec.ts";
export { errorCatalogue } from "./error-catalogue.ts";
export type { ErrorDescription } from "./error-catalogue.ts";
export { codeOf, isQuorateError, QuorateError, rootCauseOf } from "./errors.ts";
export type { ErrorFacts, Outcome } from "./errors.ts";
export type {
  CallRequest,
  CallResponse,
  Envelope,
  Message,
  MessageType,
  StoreCheckRequest,
  StoreCheckResponse,
} from "./message.ts";
export { maxNotesBytes } from "./log-storage.ts";
export type { LogRange, LogStorage, LogStorageSupports, LogWrite, StoredState, StoreIdentity } from "./log-storage.ts";
export type {
  SnapshotPosition,
  SnapshotReader,
  SnapshotStore,
  SnapshotWriter,
  StoredSnapshot,
} from "./snapshot-store.ts";
export type { CommittedCommand, SnapshotContent, StateMachine } from "./state-machine.ts";
export { systemClock } from "./system-clock.ts";
export type {
  DropReason,
  Lane,
  PeerDirectory,
  LoadedCertificate,
  Transport,
  TransportEvent,
  TransportIdentity,
  TransportReceiver,
} from "./transport.ts";
