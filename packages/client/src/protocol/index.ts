// The frames and requests between a client and a node, for authors of clients and servers.
// These functions run for each message, so they check received bytes, but trust their types.

export { channelOf } from "./channel.ts";
export { clusterChanged } from "./cluster-changed.ts";
export {
  helloFrame,
  maxContentBytes,
  maxFrameBytes,
  type Message,
  MessageReader,
  MessageWriter,
  readHello,
  welcomeFrame,
} from "./frames.ts";
export {
  clientPath,
  clusterIdHeader,
  contentType,
  keyWindowHeader,
  streamHeartbeat,
} from "./http.ts";
export { cancelKind, decodeRequest, encodeRequest, watchKind } from "./requests.ts";
export type { ClientRequest } from "./requests.ts";
export {
  decodeHttpRequest,
  encodeStreamRequest,
  encodeWatchFrame,
  maxStreamWatches,
} from "./watch-streams.ts";
export type { StreamedWatch, StreamRequest } from "./watch-streams.ts";
