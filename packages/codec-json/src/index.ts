// A codec that encodes Raft messages as JSON, which is useful when you need to inspect the traffic
// between nodes.

export { jsonCodec, type JsonCodecOptions } from "./codec.ts";
