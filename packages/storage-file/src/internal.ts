// File helpers for the CLI, `@quorate/sqlite` and `@quorate/better-sqlite3`. They follow semantic
// versioning, but don't validate their arguments.

export { DatabaseFolder } from "./database-folder.ts";
export { createFile, nodeFileSystem, numbersIn, readBytes, readFile } from "./disk/file-system.ts";
export type { FileSystem, OpenFile, OpenMode } from "./disk/file-system.ts";
export { findHolder } from "./disk/lock.ts";
export { pathExists } from "./disk/path-exists.ts";
export { withSocketPath } from "./disk/socket-path.ts";
export { waitingForDescriptors } from "./disk/waiting-for-descriptors.ts";
export { checkNoWalIsMissing } from "./missing-wal.ts";
export { partialPathIn, replaceFile } from "./replace-file.ts";
