// Helpers that other Quorate packages share with the server, above all the command line. They do
// not check their arguments and follow semantic versioning. This module does not load the server.

export { accessMistake, createToken, roles } from "./access/rules.ts";

export { clientLimitOptions } from "./client-port/limits.ts";
export { checkHttpLimits, httpLimitOptions } from "./http/listener/limits.ts";
export { checkAdminOptions } from "./options.ts";

export { findInexactInteger } from "./json/exact-integers.ts";
export { checkName } from "./http/requests/names.ts";
export { describeProblem } from "./http/responses/problem-catalogue.ts";

export {
  normalAddress,
  parseHttpAddress,
  urlOf,
} from "./sockets/addresses.ts";
export type { HttpAddress } from "./sockets/addresses.ts";
