// The checks of certificates that Quorate's server, command line and TCP transport share. Needs
// Node. These exports trust their types, and follow semantic versioning.

export { buildChains, firstToExpire, formatDistinguishedName, PeerTrust } from "./chain.ts";
export { createCredentials } from "./credentials.ts";
export { identitiesOf } from "./identity.ts";
