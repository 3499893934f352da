// The wire protocol between clients and nodes, for anyone implementing a client or server. These
// functions are on the hot path, so they validate bytes from the network but not their arguments'
// types.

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
