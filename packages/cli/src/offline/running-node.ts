// Detects whether a node is still running on a data directory, without writing to the directory.

import { join } from "node:path";
import { dataLocked } from "@quorate/contracts/adapter-kit";
import { filesOfStorage, inspectFileLog, type StorageType } from "./storages.ts";

const SQLITE_BUSY = 5;

/** Rejects with `QUORATE_DATA_LOCKED` if a running node has locked the directory. */
export async function rejectRunning(data: string, type: StorageType): Promise<void> {
  if (type === "file") {
    await inspectFileLog(data);
  } else if (isLocked(join(data, filesOfStorage.sqlite.identity))) {
    throw dataLocked({ directory: data, holder: "a running node" });
  }
}

/**
 * Probes the lock with a read-only connection. Opening the storage adapter would also detect the
 * lock, but it would checkpoint the WAL into the database.
 */
function isLocked(file: string): boolean {
  // Load node:sqlite lazily. Only SQLite storage needs it, and a runtime can be built without it.
  const sqlite = process.getBuiltinModule("node:sqlite");
  const probe = new sqlite.DatabaseSync(file, { readOnly: true });
  try {
    // Use exclusive locking mode, because in any other mode SQLite creates a WAL index next to the
    // file.
    probe.exec("pragma locking_mode = exclusive; pragma schema_version");
    return false;
  } catch (error) {
    // A read-only connection can't take an exclusive lock, so the probe fails even when no node is
    // running, and only SQLITE_BUSY counts. Any corruption will be reported later, when the copy is
    // opened.
    return Object(error).errcode === SQLITE_BUSY;
  } finally {
    probe.close();
  }
}
