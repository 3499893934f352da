// Imports an existing SQLite file: makes a plain copy, and sends it. The file itself is only read.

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
  /** Ends the copy, which would otherwise delay the end of the process by minutes. */
  readonly isEnded: () => boolean;
};

const COPY_NAME = "scratch-import";
const SOURCE_SUFFIX = "-source";
const PAGES_PER_STEP_OF_COPY = 4096;
const SQLITE_READONLY_ROLLBACK = 776;

/**
 * Does nothing if another node has created the database meanwhile. It also returns early if the
 * signal aborts or the node stops during the copy; the next call of the node reports that.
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

/** Removes the copy of an import. A process that was killed may have left one. */
export function removeCopy(directory: string): void {
  removeSqliteFile(join(directory, COPY_NAME));
  removeSqliteFile(join(directory, COPY_NAME + SOURCE_SUFFIX));
}

/**
 * The file may have a WAL or another size of pages, so SQLite makes a plain copy first. Returns the
 * hash of the file, or undefined if the copy was ended.
 */
async function copyDatabase(from: string, copying: Copying): Promise<string | undefined> {
  try {
    // SQLite would take it for a new database, and delete its WAL.
    if (statSync(from).size === 0) throw new Error("it has 0 bytes");
    checkNoWalIsMissing(from);
    // A later hash could include a write that the copy lacks.
    const hash = await hashOfFile(from, copying.isEnded);
    const place = { scratch: copying.to + SOURCE_SUFFIX, isEnded: copying.isEnded };
    await readWithoutTrace(from, place, async (location) => {
      using source = new (nodeSqlite().DatabaseSync)(location, {
        readOnly: true,
        allowExtension: true,
        // A copy to another size of pages compiles the schema again, which may be that old.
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
      message: `the file ${from} cannot be imported: ${messageOf(cause)}`,
      hint: hintFor(cause, from),
      details: { option: "from" },
      cause,
    });
  }
}

/** SQLite reports a journal that it may not roll back as an attempt to write. */
function hintFor(cause: unknown, from: string): string {
  if (Object(cause).errcode !== SQLITE_READONLY_ROLLBACK) {
    return (
      "copy the file again, together with any -wal file, and check that the data directory has " +
      "space for it. If the original is corrupted, see " +
      '"Export the intact data" in the guides'
    );
  }
  return (
    `${from}-journal has an unfinished transaction. Do not delete it: ` +
    "run any query on the file with sqlite3 or its own program, which will roll it back"
  );
}

/** Checking and rebuilding an index may need the user's functions. */
function setUp(source: DatabaseSync, setup: Setup | undefined): void {
  const { SQLITE_IGNORE, SQLITE_OK, SQLITE_PRAGMA } = nodeSqlite().constants;
  // `setup` may select WAL mode, which would be a write to this file.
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
      if (isEnded()) throw new Error("the start has ended");
    };
    await nodeSqlite().backup(source, to, { rate: PAGES_PER_STEP_OF_COPY, progress });
    return;
  }
  source.exec(`pragma page_size = ${PAGE_BYTES}`);
  source.prepare("vacuum into ?").run(to);
}
