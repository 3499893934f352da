// Creates a backup file by copying the pages of the latest snapshot into a regular SQLite database.

import { statSync } from "node:fs";
import { realpath } from "node:fs/promises";
import { dirname, resolve } from "node:path";
import {
  codeOf,
  isQuorateError,
  messageOf,
  QuorateError,
  type SnapshotReader,
} from "@quorate/contracts";
import type { StateNode } from "@quorate/node";
import type { NodeStatus } from "@quorate/raft";
import type { State } from "@quorate/state";
import {
  nodeFileSystem,
  pathExists,
  replaceFile,
  type OpenFile,
} from "@quorate/storage-file/internal";
import { PAGE_BYTES, setJournalMode } from "./pages/page.ts";
import { decodeHeader, decodeRecord, HEADER_BYTES, RECORD_BYTES } from "./pages/page-stream.ts";
import { committedRecords } from "./replication/committed-pages.ts";
import { checkFits, spaceIn } from "./space/disk.ts";
import type { DatabaseEngine } from "./start/database-engine.ts";

const PAGES_PER_READ = 256;
/**
 * Fsync periodically, because one large fsync at the end would stall Raft log writes on the same
 * disk.
 */
const PAGES_PER_SYNC = 16 * PAGES_PER_READ;

export async function writeBackup(
  engine: DatabaseEngine,
  path: string,
  signal: AbortSignal | undefined,
): Promise<void> {
  const write = async (partial: string): Promise<void> => {
    checkSpace(dirname(path), engine);
    const file = await nodeFileSystem.open(partial, "create");
    try {
      await copyPages(engine, file, signal);
    } finally {
      await file.close();
    }
  };
  try {
    await checkTarget(path, engine.directory);
    await replaceFile(path, { mode: 0o600, write });
  } catch (cause) {
    throw isQuorateError(cause) ? cause : backupFailed(path, cause, signal);
  }
}

/**
 * Returns true if this node is the only voter and has lost its files. The node still has every
 * acknowledged write, but it may never become leader again, so a backup can't wait for it to catch
 * up.
 */
export function isAloneWithLostFiles({ id, configuration, conditions }: NodeStatus): boolean {
  const { voters, outgoing = [] } = configuration;
  const isAlone = voters.includes(id) && new Set([...voters, ...outgoing]).size === 1;
  return isAlone && conditions.some(({ code }) => code === "QUORATE_STORAGE_LOST");
}

/**
 * Throws if the node has data in `state` tables, which a SQLite file can't hold. Locks don't count,
 * because their holders belong to the running cluster.
 */
export function rejectStateTables<S extends State>({ state, machine }: StateNode<S>): void {
  const ofLocks = Object.values(state)
    .filter(({ kind }) => kind === "locks")
    .flatMap(({ tables }) => Object.values(tables).map(({ name }) => name));
  const omitted = machine.tables.filledTables.filter((name) => !ofLocks.includes(name));
  if (omitted.length === 0) return;
  throw new QuorateError({
    code: "QUORATE_ARGUMENT_INVALID",
    message:
      "the backup would leave out these `state` tables, because a SQLite file can't hold them: " +
      omitted.map((name) => `"${name}"`).join(", "),
    hint:
      "use `quorate backup` or an archive for a complete backup, or pass `{ sqlOnly: true }` to " +
      "copy only the SQL data",
  });
}

async function checkTarget(path: string, ownDirectory: string): Promise<void> {
  const directory = await realpath(dirname(resolve(path)));
  if (pathExists(ownDirectory) && directory === (await realpath(ownDirectory))) {
    throw invalidPath(`backup path "${path}" is in the running database's own directory`);
  }
  // SQLite would replay a leftover journal into the new file and corrupt it.
  const journal = [`${path}-wal`, `${path}-journal`].find((each) => pathExists(each));
  if (journal !== undefined) {
    throw invalidPath(`"${path}" may be in use, because "${journal}" exists`);
  }
}

/**
 * Throws if the backup won't fit. On the node's own disk, this also leaves room for the node's
 * writes, which would stop if the backup filled the disk.
 */
function checkSpace(directory: string, engine: DatabaseEngine): void {
  const own = engine.directory;
  const isOwnDisk = pathExists(own) && statSync(directory).dev === statSync(own).dev;
  const keptBytes = isOwnDisk ? spaceIn(own).reserveBytes + engine.owedFrames * PAGE_BYTES : 0;
  const sizeBytes = engine.summary.pageCount * PAGE_BYTES + keptBytes;
  checkFits({ work: "the backup", directory, sizeBytes });
}

async function copyPages(engine: DatabaseEngine, file: OpenFile, signal?: AbortSignal) {
  let done = 0;
  for await (const records of recordsOf(engine)) {
    signal?.throwIfAborted();
    const count = records.length / RECORD_BYTES;
    const pageAt = (at: number) => decodeRecord(records.subarray(at * RECORD_BYTES)).page;
    const pages = Buffer.concat(Array.from({ length: count }, (_, at) => pageAt(at)));
    // Switch the copy to rollback journal mode, because SQLite can't open a WAL-mode database in a
    // read-only directory.
    if (done === 0) setJournalMode(pages, "rollback");
    await file.write(pages, done * PAGE_BYTES);
    if (done > 0 && done % PAGES_PER_SYNC === 0) await file.datasync();
    done += count;
  }
  await file.sync();
}

/** Yields a record for every page in the database, in batches. */
async function* recordsOf(engine: DatabaseEngine): AsyncGenerator<Uint8Array> {
  let reader: SnapshotReader;
  try {
    reader = await engine.openSnapshot();
  } catch (error) {
    if (codeOf(error) !== "QUORATE_STORAGE_LOST") throw error;
    yield* committedRecords(engine.pages.versions);
    return;
  }
  try {
    const { pageCount = 0 } = decodeHeader(await reader.read(0, HEADER_BYTES)) ?? {};
    for (let done = 0; done < pageCount; done += PAGES_PER_READ) {
      const count = Math.min(PAGES_PER_READ, pageCount - done);
      yield await reader.read(HEADER_BYTES + done * RECORD_BYTES, count * RECORD_BYTES);
    }
  } finally {
    await reader.close();
  }
}

function invalidPath(message: string): QuorateError {
  const hint = "choose a different path for the backup";
  return new QuorateError({ code: "QUORATE_ARGUMENT_INVALID", message, hint });
}

function backupFailed(path: string, cause: unknown, signal?: AbortSignal): QuorateError {
  const code = signal?.aborted === true ? "QUORATE_ABORTED" : "QUORATE_SNAPSHOT_FAILED";
  const message = `failed to write backup "${path}": ${messageOf(cause)}`;
  const hint =
    "check that the target directory exists, is writable and has enough free space for the " +
    "database";
  return new QuorateError({ code, message, hint, outcome: "none", cause });
}
