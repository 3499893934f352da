// Stops two processes from opening the same store, since concurrent writers would lose data.

import { dirname } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { dataLocked } from "@quorate/contracts/adapter-kit";

const SQLITE_BUSY = 5;

export type Lock = { close(): void };

/**
 * Takes an exclusive lock on the file at `path`, or throws `QUORATE_DATA_LOCKED`. The lock is
 * released when the process exits, even if it's killed. Node.js doesn't have a file locking API, so
 * we use SQLite's lock on an empty database instead.
 */
export function lockFile(path: string): Lock {
  const database = new DatabaseSync(path);
  try {
    database.exec("pragma journal_mode = memory; begin exclusive");
    return database;
  } catch (error) {
    database.close();
    const isBusy = error instanceof Error && "errcode" in error && error.errcode === SQLITE_BUSY;
    throw isBusy ? dataLocked({ directory: dirname(path), holder: "another process" }) : error;
  }
}
