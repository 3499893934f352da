// The interfaces between Raft and its environment, plus the shared error types and the system
// clock. To implement an interface, use the helpers in ./adapter-kit and the test suites in
// `@quorate/conformance`.

// Re-export the core types that appear in these interfaces, so that adapters only need to depend on
// this package.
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

// Interfaces
export type * from "./archive.ts";
export * from "./clock.ts";
export type { Codec } from "./codec.ts";
export type * from "./durable-state-machine.ts";
export type {
  PeerCallRequest,
  PeerCallResponse,
  PeerMessage,
  Envelope,
  Announcement,
  Message,
  MessageType,
} from "./message.ts";
export * from "./log-storage.ts";
export type * from "./snapshot-store.ts";
export type * from "./state-machine.ts";
export type {
  Discovery,
  DropReason,
  FoundNode,
  Lane,
  PeerDirectory,
  PeerFailure,
  LoadedCertificate,
  Transport,
  TransportEvent,
  TransportIdentity,
  TransportReceiver,
  TransportWithoutCodec,
} from "./transport.ts";
export type { Logger } from "./logger.ts";

// Errors and conditions
export {
  errorCatalogue,
  type ErrorCode,
  type ErrorDescription,
  type ErrorReason,
  type Outcome,
} from "./error-catalogue.ts";
export {
  codeOf,
  fullCodeOf,
  isQuorateError,
  messageOf,
  QuorateError,
  reasonOf,
  rootCauseOf,
  type ErrorFields,
} from "./errors.ts";
export { conditionCatalogue, incidentCatalogue } from "./condition-catalogue.ts";
export type { Condition, ConditionEvent, Incident, IncidentEvent } from "./conditions.ts";
