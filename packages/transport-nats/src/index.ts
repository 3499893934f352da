// A transport that sends Raft messages through a NATS server.

export { nats } from "./nats-transport.ts";
export type { NatsTransport } from "./nats-transport.ts";
export type {
  NatsSharedConnection,
  NatsLimits,
  NatsReconnect,
  NatsTimeouts,
  NatsTransportOptions,
  NatsOwnConnection,
} from "./options.ts";
export { subjectToken } from "./subjects.ts";
