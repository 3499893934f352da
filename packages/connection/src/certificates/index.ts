// Loads, watches and checks certificates, and names the node of a certificate. Needs Node.

export { formatDistinguishedName, PeerTrust } from "./chain.ts";
export { createCredentials } from "./credentials.ts";
export type { CertificateSet, CertificateUse, Credentials, TlsFiles } from "./credentials.ts";
export { CertificateFiles } from "./files.ts";
export type {
  CertificateFilesEvents,
  CertificateFilesOptions,
} from "./files.ts";
export { certificateIdentity, identitiesOf } from "./identity.ts";
