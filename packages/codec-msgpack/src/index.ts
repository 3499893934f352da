// A codec that encodes Raft messages as MessagePack. It works with any transport that accepts a
// codec.

export { msgpackCodec } from "./codec.ts";
export type { MsgpackCodecOptions } from "./codec.ts";
