// Raft messages to readable JSON and back, for reading the traffic between nodes.

export { jsonCodec, type JsonCodecOptions } from "./codec.ts";
