// Writes and reads the frames of Quorate's connections. Browsers can load this entry point.

export { encodeFrame } from "./frame.ts";
export type { FrameLimits, FrameType } from "./frame.ts";
export { FrameReader } from "./frame-reader.ts";
