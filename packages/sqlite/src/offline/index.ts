// Reads a database without a node, for the command line. These files must load on Node 22.13.

export { type DatabaseReport, inspectDatabase } from "./inspect-database.ts";
export { PageFile } from "./page-file.ts";
export { replay } from "./replay.ts";
