// The parts with which this repository creates projects from its working tree. This entry point is
// not published.

export { reportError, runCommand } from "./src/command.ts";
export { createPackage, type NewPackage, reject } from "./src/create-package.ts";
