// Framing, handshake and timeout handling for connections. This entry point also works in browsers.

export { backoffMs } from "./backoff.ts";
export { CertificateArranger } from "./certificate-arranger.ts";
export type { ArrangedCertificates } from "./certificate-arranger.ts";
export { encodeFrame, frameHeader, headerBytes, protocolVersion, writeHeader } from "./frame.ts";
export type { FrameLimits, FrameType } from "./frame.ts";
export { FrameReader } from "./frame-reader.ts";
export {
  handshakeFrame,
  maxHandshakeBytes,
  readHandshake,
  readRejection,
  rejectionFrame,
} from "./handshake.ts";
export type { Rejection } from "./handshake.ts";
export { listenError } from "./listen-error.ts";
export { Liveness } from "./liveness.ts";
export type { Overdue } from "./liveness.ts";
export { certificatesIn } from "./pem.ts";
export { readSecrets } from "./secrets.ts";
