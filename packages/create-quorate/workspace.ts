// Exports the helpers that this repository uses to create projects from its own working tree. This
// entry point isn't published.

export { reportError, runCommand } from "./src/command.ts";
export { createPackage, type NewPackage, reject } from "./src/create-package.ts";
