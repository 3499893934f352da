// Detects that a node still runs on a data directory, without a write to that directory.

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

/** Opening the storage would show the lock too, but would move its WAL into the database. */
function isLocked(file: string): boolean {
  // An import would make older versions of Node print a warning for every directory.
  const sqlite = process.getBuiltinModule("node:sqlite");
  const probe = new sqlite.DatabaseSync(file, { readOnly: true });
  try {
    // In any other mode, SQLite creates an index of the WAL beside the file.
    probe.exec("pragma locking_mode = exclusive; pragma schema_version");
    return false;
  } catch (error) {
    // A reader cannot get the exclusive lock, so the probe also fails if no node runs. Corruption
    // is reported later, when the copy is opened.
    return Object(error).errcode === SQLITE_BUSY;
  } finally {
    probe.close();
  }
}
