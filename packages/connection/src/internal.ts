// What Quorate's client, server and TCP transport share. Browsers can load this entry point.
// These exports trust their types, and follow semantic versioning.

export { backoffMs } from "./backoff.ts";
export { CertificateArranger } from "./certificate-arranger.ts";
export type { ArrangedCertificates } from "./certificate-arranger.ts";
export { frameHeader, headerBytes, protocolVersion, writeHeader } from "./frame.ts";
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
