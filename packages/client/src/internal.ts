// The search for the leader and HTTP requests with credentials, for Quorate's command line. These
// exports trust their types, and follow semantic versioning.

export { searchLeader } from "./leader-search.ts";
export { fetchWith } from "./links/credentials.ts";
export { isUntrusted, wasNotSent } from "./links/http.ts";
