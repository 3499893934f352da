// What Quorate's server and command line share with the client: the protocol, and HTTP requests
// with credentials. These exports trust their types, and follow semantic versioning.

export { searchLeader } from "./leader-search.ts";
export { fetchWith } from "./links/credentials.ts";
export { isUntrusted, wasNotSent } from "./links/http.ts";
export { channelOf } from "./protocol/channel.ts";
export { clusterChanged } from "./protocol/cluster-changed.ts";
export {
  maxContentBytes,
  maxFrameBytes,
  type Message,
  MessageReader,
  MessageWriter,
  readHello,
  welcomeFrame,
} from "./protocol/frames.ts";
export {
  clientPath,
  clusterIdHeader,
  contentType,
  keyWindowHeader,
  streamHeartbeat,
} from "./protocol/http.ts";
export { cancelKind, decodeRequest, encodeRequest, watchKind } from "./protocol/requests.ts";
export type { ClientRequest } from "./protocol/requests.ts";
export { decodeHttpRequest, encodeWatchFrame, maxStreamWatches } from "./protocol/watch-streams.ts";
export type { StreamedWatch, StreamRequest } from "./protocol/watch-streams.ts";
