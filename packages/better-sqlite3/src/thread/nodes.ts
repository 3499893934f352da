// Starts the node of a filename for its first connection, and shares it with the later ones.
//
// With `QUORATE_DATA` or `QUORATE_PEERS`, the process has one *configured* node. It runs until the
// process exits, because a pool that closes its idle connections must not remove a voter. Without
// those variables, each file has a node of its own, which stops with its last connection.

import { existsSync } from "node:fs";
import { mkdtempDisposable, writeFile } from "node:fs/promises";
import { join, resolve } from "node:path";
import { pathToFileURL } from "node:url";
import { messageOf, QuorateError } from "@quorate/contracts";
import { copyError } from "@quorate/contracts/internal";
import { type Locks, locks } from "@quorate/locks";
import { type Database, type DatabaseOptions, openDatabase } from "@quorate/sqlite";
import { temporaryRoot } from "@quorate/sqlite/internal";
import type { End, Target } from "../protocol.ts";
import { rejection } from "./failures.ts";
import { FunctionProxies } from "./functions.ts";
import { MigrationTurn } from "./migration-turn.ts";
import { checkPlace, defaultDirectoryOf, hasContent, saveRecord } from "./place.ts";

type User = { readonly holdsLock: boolean; readonly isInTransaction: boolean };

export type SharedNode = {
  readonly database: Database;
  readonly functions: FunctionProxies;
  /** Undefined for a node without peers. */
  readonly turn: MigrationTurn | undefined;
  /** The open connections. */
  readonly users: Set<User>;
  /** Call it when a connection has left `users`. */
  readonly release: () => Promise<void>;
};

type Running = SharedNode & {
  readonly file: string | undefined;
  readonly isConfigured: boolean;
  /** Resolves when the node has caught up. After a timeout, it can be called again. */
  readonly ready: () => Promise<void>;
};

type Start = Pick<Running, "file" | "isConfigured"> & {
  readonly options: DatabaseOptions;
  readonly hasPeers?: boolean;
  readonly onReady?: () => Promise<void>;
};

const IN_MEMORY = ":memory:";
/** The default of `openDatabase`. An election must fit into it. */
const MIN_TIMEOUT_MS = 30_000;

export class Nodes {
  readonly #end: End;
  readonly #running = new Set<Running>();

  constructor(end: End) {
    this.#end = end;
  }

  async acquire(target: Target): Promise<SharedNode> {
    const { source } = target;
    const given = await loadOptions();
    const timeoutMs = given.timeoutMs ?? Math.max(MIN_TIMEOUT_MS, target.timeoutMs);
    const options = { ...given, timeoutMs };
    for (const node of this.#running) {
      if (node.database.signal.aborted) await this.#stop(node);
    }
    const node =
      typeof source === "string"
        ? (this.#find(source) ?? (await this.#startForFile(source, target, options)))
        : await this.#startPrivate(source, options);
    try {
      await node.ready();
    } catch (error) {
      await node.release();
      throw error;
    }
    return node;
  }

  async closeAll(): Promise<void> {
    await Promise.allSettled(Array.from(this.#running, (node) => this.#stop(node)));
  }

  #find(file: string): Running | undefined {
    const nodes = [...this.#running];
    const own = nodes.find((node) => node.file === file);
    const configured = nodes.find((node) => node.isConfigured);
    if (own !== undefined || configured === undefined) return own;
    throw rejection(
      "QUORATE_OPTIONS_INVALID",
      `this process replicates ${configured.file}, so it cannot open ${file} too`,
      "keep all tables in one database, or open the other file with node:sqlite",
    );
  }

  async #startForFile(file: string, target: Target, given: DatabaseOptions): Promise<Running> {
    const { env } = process;
    const named = given.data ?? env["QUORATE_DATA"];
    const peers = given.peers ?? given.members ?? given.transport ?? env["QUORATE_PEERS"];
    const isConfigured = named !== undefined || peers !== undefined;
    const directory = named ?? defaultDirectoryOf(file);
    const from = hasContent(file) ? file : given.from;
    const restores = given.restoreIfEmpty ?? env["QUORATE_RESTORE_IF_EMPTY"] === "true";
    const isOnlyLocal = peers === undefined && !restores;
    if (target.mustExist && isOnlyLocal && !existsSync(file) && !existsSync(directory)) {
      throw rejection("SQLITE_CANTOPEN", "unable to open database file", "correct the filename");
    }
    // `openDatabase` reads the variable itself, and names it if its value is wrong.
    const options = named === undefined ? { ...given, from, data: directory } : { ...given, from };
    if (directory === IN_MEMORY) return this.#start({ file, isConfigured, options });
    const record = await checkPlace(file, directory);
    const onReady = () => saveRecord(record, directory);
    return this.#start({ file, isConfigured, options, onReady, hasPeers: peers !== undefined });
  }

  async #startPrivate(bytes: Uint8Array | undefined, given: DatabaseOptions): Promise<Running> {
    const options = { data: IN_MEMORY, setup: given.setup, timeoutMs: given.timeoutMs };
    const start = { file: undefined, isConfigured: false, options };
    if (bytes === undefined || bytes.length === 0) return this.#start(start);
    await using folder = await mkdtempDisposable(join(temporaryRoot(), "quorate-import-"));
    const from = join(folder.path, "buffer.db");
    await writeFile(from, bytes);
    // A node without peers has imported its file when its start resolves.
    return await this.#start({ ...start, options: { ...options, from } });
  }

  async #start({ file, isConfigured, options, onReady, hasPeers }: Start): Promise<Running> {
    const functions = new FunctionProxies(this.#end, options.setup);
    const state = { ...options.state, locks: locks.state };
    const database = await openDatabase({ ...options, state, setup: functions.setup });
    const users = new Set<User>();
    const isInTransaction = () => [...users].some((user) => user.isInTransaction);
    let isReady = false;
    const node: Running = {
      file,
      isConfigured,
      database,
      functions,
      turn: hasPeers ? turnOf(database, locks(database), isInTransaction) : undefined,
      users,
      async ready() {
        if (isReady) return;
        await database
          .ready({ timeoutMs: options.timeoutMs ?? MIN_TIMEOUT_MS })
          .catch(rethrowOfStart);
        await onReady?.();
        isReady = true;
      },
      release: async () => {
        if (!isConfigured && users.size === 0) await this.#stop(node);
      },
    };
    this.#running.add(node);
    return node;
  }

  async #stop(node: Running): Promise<void> {
    this.#running.delete(node);
    await node.database.close();
  }
}

/** The hint of a timeout names `db.ready()`, which this interface lacks. */
function rethrowOfStart(error: unknown): never {
  if (!(error instanceof QuorateError) || !error.hint.includes("ready()")) throw error;
  const hint = "check that the other nodes run, or raise timeoutMs in QUORATE_OPTIONS_FILE";
  throw copyError(error, { hint });
}

/** Returns the options of `openDatabase` that no variable can express, such as `setup`. */
async function loadOptions(): Promise<DatabaseOptions> {
  const path = process.env["QUORATE_OPTIONS_FILE"];
  if (!path) return {};
  try {
    const { default: options } = await import(pathToFileURL(resolve(path)).href);
    if (typeof options === "object" && options !== null) return options;
    throw new Error("its default export is not an object");
  } catch (error) {
    throw rejection(
      "QUORATE_OPTIONS_INVALID",
      `the module ${path} of QUORATE_OPTIONS_FILE cannot be used: ${messageOf(error)}`,
      "name a module whose default export is an object with options for openDatabase",
    );
  }
}

function turnOf({ driver }: Database, locksOfNode: Locks, isInTransaction: () => boolean) {
  const schemaVersion = async () => {
    // A failure here must not replace the result of the application's statement.
    const results = await driver.readStale([{ sql: "pragma schema_version" }]).catch(() => []);
    return results[0]?.rows[0]?.[0];
  };
  const timeoutMs = driver.link.migrationTimeoutMs;
  return new MigrationTurn({ locks: locksOfNode, isInTransaction, schemaVersion, timeoutMs });
}
