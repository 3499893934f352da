// Helpers that the server shares with other Quorate packages, mainly the CLI. They follow semantic
// versioning but don't validate their arguments. Importing this module doesn't load the server.

export { isLocalName } from "./access/local-only.ts";
export { accessMistake, createToken, roles } from "./access/rules.ts";

export { clientLimitOptions } from "./client-port/limits.ts";
export { checkHttpLimits, httpLimitOptions } from "./http/listener/limits.ts";
export { checkAdminOptions } from "./options.ts";

export { findInexactNumber } from "./json/exact-numbers.ts";
export { checkName } from "./http/requests/names.ts";
export { describeProblem } from "./http/responses/problem-catalogue.ts";

export {
  normalAddress,
  parseHttpAddress,
  urlOf,
} from "./sockets/addresses.ts";
export type { HttpAddress } from "./sockets/addresses.ts";
