// The protocol between clients and servers, for `@quorate/server`.

export { fetchWith } from "../links/credentials.ts";
export { type FetchFunction, isUntrusted, wasNotSent } from "../links/http.ts";
export { type ByteChannel, type ByteChannelEvents, channelOf } from "./channel.ts";
export { clusterChanged } from "./cluster-changed.ts";
export * from "./frames.ts";
export {
  clientPath,
  clusterIdHeader,
  contentType,
  keyWindowHeader,
  keyWindowIn,
  maxSilenceMs,
  streamPiece,
} from "./http.ts";
export { answerKind, decodeRequest, encodeRequest, watchKind } from "./requests.ts";
export type { ClientRequest, Consistency, EncodedRequest, ReadConditions } from "./requests.ts";
export type { ServerStatus, Transferred } from "./status.ts";
export {
  decodeStreamRequest,
  encodeStreamRequest,
  encodeWatchPiece,
  maxStreamWatches,
} from "./watch-streams.ts";
export type { StreamedWatch, StreamRequest } from "./watch-streams.ts";
