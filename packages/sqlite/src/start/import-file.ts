// Imports an existing SQLite file by making a normalized copy and sending its pages to the leader.
// The original file is never modified.

import { statSync } from "node:fs";
import { join } from "node:path";
import type { DatabaseSync } from "node:sqlite";
import { messageOf, QuorateError } from "@quorate/contracts";
import { inEmptyContext } from "@quorate/contracts/internal";
import type { CallOptions } from "@quorate/raft";
import { checkNoWalIsMissing } from "@quorate/storage-file/internal";
import { PAGE_BYTES } from "../pages/page.ts";
import { checkImportFits } from "../space/import-space.ts";
import type { Setup } from "../sql/connection.ts";
import { nodeSqlite } from "../sql/node-sqlite.ts";
import { OpenFile } from "../wal/open-file.ts";
import type { DatabaseSettings } from "./database-engine.ts";
import { checkImport } from "./import-check.ts";
import { hashOfFile, readWithoutTrace, removeSqliteFile } from "./read-without-trace.ts";
import { type Sender, sendPages } from "./send-pages.ts";

type Parts = DatabaseSettings & Sender;
type Copying = {
  readonly to: string;
  readonly setup: Setup | undefined;
  /**
   * Returns true if the copy should be abandoned. A large copy could otherwise delay shutdown by
   * minutes.
   */
  readonly isEnded: () => boolean;
};

const COPY_NAME = "scratch-import";
const SOURCE_SUFFIX = "-source";
const PAGES_PER_STEP_OF_COPY = 4096;
const SQLITE_READONLY_ROLLBACK = 776;

/**
 * Imports the file, unless another node creates the database first. Also returns early, without an
 * error, if the signal is aborted or the node stops during the copy; the next call to the node will
 * report that.
 */
export async function importFile(from: string, parts: Parts, options: CallOptions): Promise<void> {
  const path = join(parts.directory, COPY_NAME);
  const { node } = parts.router.link;
  const isEnded = (): boolean => node.signal.aborted || options.signal?.aborted === true;
  await checkImportFits(from, parts);
  try {
    const copying = { to: path, setup: parts.setup, isEnded };
    const hash = await inEmptyContext(() => copyDatabase(from, copying));
    if (hash === undefined || isEnded()) return;
    const file = new OpenFile(path, "existing");
    await sendPages({ file, hash }, parts, options).finally(() => file.close());
  } finally {
    removeCopy(parts.directory);
  }
}

/** Removes the scratch copies made for an import, including any left behind by a killed process. */
export function removeCopy(directory: string): void {
  removeSqliteFile(join(directory, COPY_NAME));
  removeSqliteFile(join(directory, COPY_NAME + SOURCE_SUFFIX));
}

/**
 * Has SQLite write a normalized copy of the file, since the original may have a WAL or a different
 * page size. Returns the original's hash, or undefined if the copy was abandoned.
 */
async function copyDatabase(from: string, copying: Copying): Promise<string | undefined> {
  try {
    // SQLite would treat an empty file as a new database and delete its WAL.
    if (statSync(from).size === 0) throw new Error("the file is empty (0 bytes)");
    checkNoWalIsMissing(from);
    // Hash the file before copying it. Otherwise the hash could cover a write that isn't in the
    // copy.
    const hash = await hashOfFile(from, copying.isEnded);
    const place = { scratch: copying.to + SOURCE_SUFFIX, isEnded: copying.isEnded };
    await readWithoutTrace(from, place, async (location) => {
      using source = new (nodeSqlite().DatabaseSync)(location, {
        readOnly: true,
        allowExtension: true,
        // Changing the page size recompiles the schema, which may be old enough to rely on
        // double-quoted string literals.
        enableDoubleQuotedStringLiterals: true,
      });
      setUp(source, copying.setup);
      checkImport(from, source);
      await writeCopy(source, copying);
    });
    return hash;
  } catch (cause) {
    if (copying.isEnded()) return undefined;
    throw new QuorateError({
      code: "QUORATE_OPTIONS_INVALID",
      message: `failed to import "${from}": ${messageOf(cause)}`,
      hint: hintFor(cause, from),
      details: { option: "from" },
      cause,
    });
  }
}

/**
 * A hot journal needs its own hint, because SQLite misleadingly reports it as an attempt to write
 * when a read-only connection can't roll it back.
 */
function hintFor(cause: unknown, from: string): string {
  if (Object(cause).errcode !== SQLITE_READONLY_ROLLBACK) {
    return (
      "copy the file again, along with its -wal file if there is one, and check that the data " +
      'directory has enough space for it. If the original is corrupted, see "Export the intact ' +
      'data" in the guides'
    );
  }
  return (
    `"${from}-journal" contains an unfinished transaction, so don't delete it. To roll it ` +
    "back, run any query on the database using `sqlite3` or the application that created it"
  );
}

/**
 * Runs the user's `setup` on the source connection, because checking or rebuilding an index may
 * call user-defined functions.
 */
function setUp(source: DatabaseSync, setup: Setup | undefined): void {
  const { SQLITE_IGNORE, SQLITE_OK, SQLITE_PRAGMA } = nodeSqlite().constants;
  // Ignore `journal_mode` pragmas. `setup` may switch to WAL mode, which would write to the source
  // file.
  source.setAuthorizer((action, name) => {
    const setsMode = action === SQLITE_PRAGMA && name?.toLowerCase() === "journal_mode";
    return setsMode ? SQLITE_IGNORE : SQLITE_OK;
  });
  setup?.(source);
  source.setAuthorizer(null);
}

async function writeCopy(source: DatabaseSync, { to, isEnded }: Copying) {
  const { page_size: pageBytes } = source.prepare("pragma page_size").get() ?? {};
  if (pageBytes === PAGE_BYTES) {
    const progress = (): void => {
      if (isEnded()) throw new Error("startup was aborted");
    };
    await nodeSqlite().backup(source, to, { rate: PAGES_PER_STEP_OF_COPY, progress });
    return;
  }
  source.exec(`pragma page_size = ${PAGE_BYTES}`);
  source.prepare("vacuum into ?").run(to);
}
