// Loads and watches certificate files, and names the node of a certificate. Needs Node.

export type { CertificateSet, CertificateUse, Credentials, TlsFiles } from "./credentials.ts";
export { CertificateFiles } from "./files.ts";
export type {
  CertificateFilesEvents,
  CertificateFilesOptions,
} from "./files.ts";
export { certificateIdentity } from "./identity.ts";
