// The node that all links share. It starts at once, but creates an empty database only for a
// connection. Otherwise a new program would find the marker, and skip creating its tables.

import { existsSync, readdirSync } from "node:fs";
import { setTimeout as delay } from "node:timers/promises";
import { QuorateError } from "@quorate/contracts";
import { type Locks, locks } from "@quorate/locks";
import { type Database, type DatabaseOptions, openDatabase } from "@quorate/sqlite";
import { Lender } from "@quorate/sqlite/internal";
import { cannotOpen } from "../errors.ts";
import { rejection } from "../failures.ts";
import { contentOf } from "../file/marker.ts";
import { databaseLost, ProgramFile } from "../file/program-file.ts";
import { print } from "../print.ts";
import type { ConnectionSettings } from "../protocol.ts";
import type { NodeData } from "../threads.ts";
import { FunctionProxies } from "./function-proxies.ts";
import { loadOptions } from "./options-file.ts";
import { Standby } from "./standby.ts";

export type RunningNode = {
  readonly database: Database;
  readonly functions: FunctionProxies;
  readonly lender: Lender;
  readonly locks: Locks;
  readonly timeoutMs: number;
};

type Events = {
  readonly onFailure: (error: unknown) => void;
  /** The node must import a file that the program has put at its path, or is no longer active. */
  readonly restart: () => void;
};

/** The default of `openDatabase`. An election must fit into it. */
const MIN_TIMEOUT_MS = 30_000;
/** The first node of a cluster finds no leader, and must not keep its program from starting. */
const LEADER_WAIT_MS = 5000;

export class SharedNode {
  /** Without peers, this resolves only when the database exists. */
  readonly running: Promise<RunningNode>;
  readonly #data: NodeData;
  readonly #events: Events;
  readonly #closing = new AbortController();
  /** By path. Guests may run in the folders of different releases, and each needs a marker. */
  readonly #files = new Map<string, ProgramFile>();
  /** Resolves when this node has caught up with the database, and has written the marker. */
  readonly #markerWritten: Promise<void>;
  readonly #userOptions = loadOptions();
  #standby: Standby | undefined;
  #isReady = false;
  /** True once the program has opened a connection that may create the database. */
  #mayCreate = false;
  /** Resolves when the node next finds that no database exists, and that none is coming. */
  #noDatabase = Promise.withResolvers<"noDatabase">();

  constructor(data: NodeData, events: Events) {
    this.#events = events;
    this.#data = data;
    this.running = this.#start();
    // This handler runs before those of the links, and closes them. So a guest never gets a failure
    // that the host's variables have caused, but tries to become the host with its own variables.
    this.running.catch(events.onFailure);
    this.#markerWritten = this.#writeMarkerWhenReady();
    this.#markerWritten.catch(events.onFailure);
  }

  /** Resolves when the database exists, this node has caught up, and the marker is written. */
  async open(settings: ConnectionSettings): Promise<RunningNode> {
    this.#mayCreate ||= !settings.mustExist || existsSync(settings.file);
    if (!this.#isReady) {
      const state = await Promise.race([this.#untilReady(settings), this.#noDatabase.promise]);
      if (state === "noDatabase") throw new QuorateError<string>(cannotOpen);
    }
    const running = await this.running;
    await this.#fileAt(settings.file).ensureMarker(running.database);
    return running;
  }

  /** Resolves when the marker is written, when no database exists, or after a bounded wait. */
  async waitForMarker(): Promise<void> {
    const giveUp = async () => {
      const { database, timeoutMs } = await this.running;
      await delay(LEADER_WAIT_MS);
      const isCatchingUp = database.node.raft.currentStatus().leaderId !== undefined;
      if (isCatchingUp) await delay(Math.min(timeoutMs, MIN_TIMEOUT_MS));
    };
    await Promise.race([this.#markerWritten, this.#noDatabase.promise, giveUp()]);
  }

  get hasStandbyLock(): boolean {
    return this.#standby?.lock !== undefined;
  }

  async hasPeers(): Promise<boolean> {
    return hasPeers(await this.#userOptions);
  }

  /** Resolves when the program may run. It then finds the marker, unless no database exists. */
  async waitUntilActive(): Promise<Standby> {
    const running = await this.running;
    this.#standby ??= new Standby({ ...running, print, onLockEnded: this.#events.restart });
    const { locked, fenced } = this.#standby;
    const ready = Promise.all([fenced, this.#markerWritten]);
    ready.catch(this.#events.onFailure);
    await locked;
    await Promise.race([ready, this.#noDatabase.promise]);
    return this.#standby;
  }

  async close(): Promise<void> {
    this.#closing.abort();
    const closed = this.running.then(({ database }) => database.close());
    await Promise.allSettled([closed, this.#markerWritten]);
  }

  async #start(): Promise<RunningNode> {
    const { file, directory, revocations } = this.#data;
    const userOptions = await this.#userOptions;
    await this.#fileAt(file).check();
    const content = contentOf(file);
    // A marker proves that a database has existed. This is the error if no node has it any more.
    const errorIfLost = content === "marker" ? databaseLost(this.#data) : undefined;
    // A start would fill the directory with a new cluster, which could no longer join or restore.
    if (errorIfLost !== undefined && !mayFindData(directory, userOptions)) throw errorIfLost;
    const functions = new FunctionProxies(userOptions.setup);
    const timeoutMs = userOptions.timeoutMs ?? Math.max(MIN_TIMEOUT_MS, this.#data.timeoutMs);
    const database = await openDatabase({
      ...userOptions,
      data: directory,
      // If data was lost, an import of the user's `from` would hide that loss.
      from: { plain: file, none: userOptions.from, marker: undefined }[content],
      creation: { loss: errorIfLost, mayBeginEmpty: () => this.#onNoDatabase() },
      state: { ...userOptions.state, locks: locks.state },
      setup: functions.setup,
      // `Callbacks` finds the caller of a read in its context.
      keepsContext: true,
      signal: this.#closing.signal,
      timeoutMs,
    });
    const { signal, router, engine } = database;
    signal.addEventListener("abort", () => this.#events.onFailure(signal.reason));
    const lender = new Lender({ router, engine, revocations });
    return { database, functions, lender, locks: locks(database), timeoutMs };
  }

  /** Polled while no node has a database or a file. Returns true to create an empty database. */
  #onNoDatabase(): boolean {
    if (contentOf(this.#data.file) === "plain") {
      if (this.#mayCreate) this.#events.restart();
      return false;
    }
    if (this.#mayCreate) return true;
    this.#noDatabase.resolve("noDatabase");
    this.#noDatabase = Promise.withResolvers();
    return false;
  }

  async #writeMarkerWhenReady(): Promise<void> {
    const { database } = await this.running;
    await database.ready();
    await this.#fileAt(this.#data.file).ensureMarker(database);
    this.#isReady = true;
  }

  async #untilReady(settings: ConnectionSettings): Promise<void> {
    const { database, timeoutMs } = await this.running;
    try {
      await database.ready({ timeoutMs: Math.max(timeoutMs, settings.timeoutMs) });
    } catch (error) {
      const { monitor, summary } = database.engine;
      if (summary.catalog.isCreated || monitor.notCreated === undefined) throw error;
      const { code, detail, hint = "" } = monitor.notCreated;
      throw rejection(code, detail, hint);
    }
    await this.#markerWritten;
  }

  #fileAt(file: string): ProgramFile {
    const paths = { file, directory: this.#data.directory };
    const known = this.#files.get(file) ?? new ProgramFile(paths, this.#closing.signal);
    this.#files.set(file, known);
    return known;
  }
}

function hasPeers({ peers, members, transport }: DatabaseOptions): boolean {
  return (peers ?? members ?? transport ?? process.env["QUORATE_PEERS"]) !== undefined;
}

function mayFindData(directory: string, options: DatabaseOptions): boolean {
  const hasArchive = (options.archive ?? process.env["QUORATE_ARCHIVE"]) !== undefined;
  const hasFiles = readdirSync(directory).some((name) => !/^driver[.-]|^lost\+found$/.test(name));
  return hasFiles || hasArchive || hasPeers(options);
}
