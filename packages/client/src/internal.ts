// Leader discovery and authenticated HTTP requests, exported for the `quorate` CLI. These exports
// follow semantic versioning, but don't validate their arguments at run time.

export { searchLeader } from "./leader-search.ts";
export { fetchWith } from "./links/credentials.ts";
export { isUntrusted, notFromNode, wasNotSent } from "./links/http.ts";
