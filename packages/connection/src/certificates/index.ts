// Certificates of servers and clients: loads and watches their files, reads identities, and checks the certificates of
// peers.

export { chainsOf, firstToExpire, oneLine, PeerTrust } from "./chain.ts";
export type { Chain } from "./chain.ts";
export { certificateIdentity, identitiesOf } from "./identity.ts";
export { CertificateFiles } from "./files.ts";
export type {
  CertificateFilesEvents,
  CertificateFilesOptions,
  CertificateWarning,
} from "./files.ts";
export { makeCredentials } from "./credentials.ts";
export type { CertificateSet, CertificateUse, Credentials, TlsFiles } from "./credentials.ts";
