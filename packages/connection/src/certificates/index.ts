// Utilities for loading, watching and verifying certificates, and for finding out which node a
// certificate belongs to. This entry point requires Node.js.

export { formatDistinguishedName, PeerTrust } from "./chain.ts";
export { createCredentials } from "./credentials.ts";
export type { CertificateSet, CertificateUse, Credentials, TlsFiles } from "./credentials.ts";
export { CertificateFiles } from "./files.ts";
export type {
  CertificateFilesEvents,
  CertificateFilesOptions,
} from "./files.ts";
export { certificateIdentity, identitiesOf } from "./identity.ts";
export { nodeTls } from "./node-tls.ts";
