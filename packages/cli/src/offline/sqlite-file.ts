// Lets `restore` and `snapshot inspect` handle ordinary SQLite files, such as those written by
// `db.backup`.
//
// `restore` only copies the file into the new data directory. The import is left to the
// application, because it may need functions and extensions that are registered by the
// application's `setup` option.

import { createReadStream, realpathSync, statSync } from "node:fs";
import { basename, dirname } from "node:path";
import type { DatabaseSync } from "node:sqlite";
import { pathToFileURL } from "node:url";
import { messageOf, QuorateError } from "@quorate/contracts";
import { invalidOption } from "@quorate/contracts/adapter-kit";
import { shellWord } from "@quorate/contracts/internal";
import { nodeFileSystem } from "@quorate/storage-file/internal";
import { copyDurably } from "../files/output-file.ts";
import { checkNoWalIsMissing, DatabaseFolder } from "./storages.ts";

/**
 * The header string that starts every SQLite file. See section 1.3 of SQLite's "Database File
 * Format".
 */
const MAGIC = "SQLite format 3\0";
const SQLITE_ERROR = 1;

export async function isSqliteFile(path: string): Promise<boolean> {
  if (statSync(path, { throwIfNoEntry: false })?.isFile() !== true) return false;
  const start = await createReadStream(path, { end: MAGIC.length - 1 }).toArray();
  return Buffer.concat(start).toString("latin1") === MAGIC;
}

/**
 * Verifies a SQLite file and returns its size. Throws `QUORATE_SNAPSHOT_CORRUPT` if it's corrupted.
 */
export function verifySqliteFile(file: string): { readonly sizeBytes: number } {
  rejectFileOfNode(realpathSync(file));
  rejectJournal(realpathSync(file));
  const sizeBytes = statSync(file).size;
  const problem = findProblem(file, sizeBytes);
  if (problem === undefined) return { sizeBytes };
  throw new QuorateError({
    code: "QUORATE_SNAPSHOT_CORRUPT",
    message: `SQLite file "${file}" is corrupted: ${problem.replaceAll("\n", " ")}`,
    hint: "Copy the file again, or use a different backup.",
  });
}

/** Copies the file into the `to` data directory, where `openDatabase` will pick it up. */
export async function copySqliteFile({ file, to }: { file: string; to: string }): Promise<void> {
  const database = new DatabaseFolder(to);
  await database.mark();
  await copyDurably({ from: file, to: database.restoredFile });
  await nodeFileSystem.syncDirectory(to);
}

/**
 * Rejects a database file from a node's data directory, because the node's latest writes may exist
 * only in its log.
 */
function rejectFileOfNode(file: string): void {
  const folder = dirname(file);
  const data = dirname(folder);
  const database = new DatabaseFolder(data);
  if (basename(folder) !== basename(database.path) || !database.isMarked()) return;
  const message =
    `"${file}" is a node's working database rather than a backup, so it may be missing the ` +
    "latest writes";
  const hint =
    "Recover from the whole data directory instead: " +
    `\`quorate recover --data ${shellWord(data, "path")} --into NEW_DIRECTORY\``;
  throw invalidOption(message, hint);
}

/**
 * Rejects a file that has a non-empty WAL or journal. Copying the file on its own could lose
 * commits or capture a partial transaction.
 */
function rejectJournal(file: string): void {
  for (const journal of [`${file}-wal`, `${file}-journal`]) {
    if (!statSync(journal, { throwIfNoEntry: false })?.size) continue;
    const message = `"${file}" isn't a complete SQLite backup because it depends on "${journal}"`;
    const command = `sqlite3 ${shellWord(file, "path")} ".backup copy.db"`;
    const hint = `Make a self-contained copy and use that instead: \`${command}\``;
    throw invalidOption(message, hint);
  }
}

function findProblem(file: string, sizeBytes: number): string | undefined {
  // Load node:sqlite lazily. Only SQLite backups need it, and a runtime can be built without it.
  const sqlite = process.getBuiltinModule("node:sqlite");
  let database: DatabaseSync | undefined;
  try {
    checkNoWalIsMissing(file);
    // Open the file as immutable. Otherwise SQLite would create a WAL and WAL index next to it, or
    // fail on a read-only volume.
    const immutable = new URL("?immutable=1", pathToFileURL(file));
    database = new sqlite.DatabaseSync(immutable, { readOnly: true });
    // Check for truncation ourselves. SQLite pads a partial page with zeros, and its integrity
    // checks won't notice if the zeros fall inside a value.
    if (sizeBytes % Number(pragma(database, "page_size")) !== 0) return "it has been truncated";
    const result = checkIntegrity(database);
    return result === "ok" ? undefined : result;
  } catch (error) {
    return messageOf(error);
  } finally {
    database?.close();
  }
}

function checkIntegrity(database: DatabaseSync): string {
  for (const check of ["integrity_check", "quick_check"]) {
    try {
      return pragma(database, check);
    } catch (error) {
      if (Object(error).errcode !== SQLITE_ERROR) throw error;
    }
  }
  // Neither check could run because the schema uses an application-defined function. The
  // application will run them again when it imports the file.
  return "ok";
}

function pragma(database: DatabaseSync, name: string): string {
  return String(database.prepare(`pragma ${name}`).get()?.[name]);
}
