// The checks of certificates that Quorate's server, command line and TCP transport share. Needs
// Node. These exports trust their types, and may change in any release.

export { buildChains, firstToExpire, formatDistinguishedName, PeerTrust } from "./chain.ts";
export { createCredentials } from "./credentials.ts";
export { identitiesOf } from "./identity.ts";
