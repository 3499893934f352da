// The common parts of all connections between servers and clients: frames, handshake, time limits. Runs in browsers;
// ./certificates needs Node.

export { Backoff, pauseMs } from "./backoff.ts";
export type { PauseBounds } from "./backoff.ts";
export { Bundles } from "./bundles.ts";
export type { ArrangedBundles } from "./bundles.ts";
export { frameHeader, frameOf, headerBytes, protocolVersion, writeHeader } from "./frame.ts";
export type { FrameLimits, FrameType } from "./frame.ts";
export { FrameReader } from "./frame-reader.ts";
export {
  chooseVersion,
  handshakeFrame,
  maxHandshakeBytes,
  readHandshake,
  readRefusal,
  refusalFrame,
} from "./handshake.ts";
export type { Refusal } from "./handshake.ts";
export { describeAddress, listenError } from "./listen-error.ts";
export type { Address } from "./listen-error.ts";
export { Liveness } from "./liveness.ts";
export type { LivenessTimeouts, Overdue } from "./liveness.ts";
export { certificatesIn, privateKeyIn } from "./pem.ts";
