// Loads `node:sqlite` at its first use. With a static import, a Node without that module would fail
// in its loader, before `openDatabase` could name the version that it needs.

import type * as sqlite from "node:sqlite";

export type NodeSqlite = typeof sqlite;

/** `checkPlatform` has made sure that the module exists. */
export function nodeSqlite(): NodeSqlite {
  return process.getBuiltinModule("node:sqlite");
}
