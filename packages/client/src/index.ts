// The public API of @quorate/client.

export { connect, type StateClient } from "./connect.ts";
export type { Copies } from "./copies/copies.ts";
export type { LocalCopy } from "./copies/local-copy.ts";
export type {
  ClientRequestOptions,
  ClientCallOptions,
  ClientChangesOptions,
  ClientCopyOptions,
  ClientReadOptions,
  ClientWatchOptions,
  ConnectOptions,
  WatchStatus,
} from "./options.ts";
export type { StatusReport, Transferred } from "./protocol/status.ts";
export type { TlsOptions } from "./links/sockets.ts";
export type { FetchFunction } from "./links/link.ts";
export type { ByteChannel, ByteChannelEvents, Dial } from "./protocol/channel.ts";
