// Lets the CLI read a database without starting a node.

export { type DatabaseReport, inspectDatabase } from "./inspect-database.ts";
export { PageFile } from "./page-file.ts";
export { replay } from "./replay.ts";
