// Loads `node:sqlite` lazily. With a static import, a runtime that doesn't have the module would
// fail at load time, before `openDatabase` could tell the user what's required.

import type * as sqlite from "node:sqlite";

export type NodeSqlite = typeof sqlite;

/**
 * Returns the `node:sqlite` module. Assumes that `checkPlatform` has already verified that it
 * exists.
 */
export function nodeSqlite(): NodeSqlite {
  return process.getBuiltinModule("node:sqlite");
}
