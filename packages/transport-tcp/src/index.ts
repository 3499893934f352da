// A transport that sends Raft messages in checksummed frames over TCP or TLS. Each node opens a
// one-way connection to each peer for each lane.

export type { TcpAddress } from "./address.ts";
export type {
  TcpBackoff,
  TcpLimits,
  TcpPeers,
  TcpTimeouts,
  TcpTls,
  TcpTransportOptions,
} from "./options.ts";
export type { TcpSecret } from "./secret.ts";
export { tcp, tcpTransport } from "./tcp-transport.ts";
export type { TcpOptions, TcpTransport } from "./tcp-transport.ts";
