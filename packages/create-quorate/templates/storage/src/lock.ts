// Keeps a second process away from a store. Two processes that write to one store lose data.

import { dirname } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { dataLocked } from "@quorate/contracts/adapter-kit";

const SQLITE_BUSY = 5;

export type Lock = { close(): void };

/**
 * Locks the file at `path`, or throws `QUORATE_DATA_LOCKED`. The lock ends with its process, even
 * after a kill. Node has no function for such a lock, so this uses that of an empty SQLite file.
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
