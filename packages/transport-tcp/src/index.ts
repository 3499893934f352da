// Raft messages in checksummed frames over TCP or TLS: one-way connections to every peer, one for each lane.

export type {
  TcpAddress,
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
