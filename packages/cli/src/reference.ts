// The tables from which the site builds its reference. This entry point is not published.

export { flagOf, variablesOf } from "./config/flags.ts";
export { type ConfigKey, configKeys } from "./config/keys.ts";
export { catalogueCodes, describeCode, exitCodes } from "./program/exit-codes.ts";
