// Exports the tables that the website uses to generate its reference pages. This entry point isn't
// published.

export { flagOf } from "./config/flags.ts";
export { configKeys } from "./config/keys.ts";
export { catalogueCodes, describeCode, exitCodes } from "./program/exit-codes.ts";
