// The node that all callers share. It starts at once, but an empty database is created only for a
// connection: programs create their tables if their file does not exist yet.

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
import type { ConnectionSettings } from "../protocol.ts";
import type { NodeData } from "../threads.ts";
import { FunctionProxies } from "./function-proxies.ts";
import { loadOptions } from "./options-file.ts";

export type RunningNode = {
  readonly database: Database;
  readonly functions: FunctionProxies;
  readonly lender: Lender;
  readonly locks: Locks;
  readonly hasPeers: boolean;
  readonly timeoutMs: number;
};

type Events = {
  readonly onFailure: (error: unknown) => void;
  /** The program has copied a template to its file since the start, which must be repeated. */
  readonly onNewFile: () => void;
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
  /** By path. The callers may run in the folders of different releases. */
  readonly #files = new Map<string, ProgramFile>();
  /** Resolves when this node has caught up with the database, and has written the marker. */
  readonly #markerWritten: Promise<void>;
  #isReady = false;
  #mayCreate = false;
  /** Resolves when the node next finds that no database exists, and that none is coming. */
  #missing = Promise.withResolvers<"missing">();

  constructor(data: NodeData, events: Events) {
    this.#events = events;
    this.#data = data;
    this.running = this.#start();
    // This handler runs before those of the callers. A guest so never gets a failure that the
    // host's variables have caused, but tries its own.
    this.running.catch(events.onFailure);
    this.#markerWritten = this.#writeMarkerWhenReady();
    this.#markerWritten.catch(events.onFailure);
  }

  /** Resolves when the database exists, and the name of `settings` shows that. */
  async open(settings: ConnectionSettings): Promise<RunningNode> {
    this.#mayCreate ||= !settings.mustExist || existsSync(settings.file);
    if (!this.#isReady) {
      const state = await Promise.race([this.#untilReady(settings), this.#missing.promise]);
      if (state === "missing") throw new QuorateError<string>(cannotOpen);
    }
    const running = await this.running;
    await this.#fileAt(settings.file).ensureMarker(running.database);
    return running;
  }

  /** Resolves when the file exists if the database does, or if the cluster cannot tell. */
  async waitForMarker(): Promise<void> {
    const giveUp = async () => {
      const { database, timeoutMs } = await this.running;
      await delay(LEADER_WAIT_MS);
      const isCatchingUp = database.node.raft.currentStatus().leaderId !== undefined;
      if (isCatchingUp) await delay(Math.min(timeoutMs, MIN_TIMEOUT_MS));
    };
    await Promise.race([this.#markerWritten, this.#missing.promise, giveUp()]);
  }

  async close(): Promise<void> {
    this.#closing.abort();
    await Promise.allSettled([
      this.running.then(({ database }) => database.close()),
      this.#markerWritten,
    ]);
  }

  async #start(): Promise<RunningNode> {
    const { file, directory, revocations } = this.#data;
    const given = await loadOptions();
    await this.#fileAt(file).check();
    const content = contentOf(file);
    const loss = content === "marker" ? databaseLost(this.#data) : undefined;
    // A start would fill the directory with a new cluster, which could no longer join or restore.
    if (loss !== undefined && !mayFindData(directory, given)) throw loss;
    const functions = new FunctionProxies(given.setup);
    const timeoutMs = given.timeoutMs ?? Math.max(MIN_TIMEOUT_MS, this.#data.timeoutMs);
    const database = await openDatabase({
      ...given,
      data: directory,
      // After a loss, the seed in the option `from` would look like the database.
      from: { plain: file, none: given.from, marker: undefined }[content],
      creation: { loss, mayBeginEmpty: () => this.#mayBeginEmpty() },
      state: { ...given.state, locks: locks.state },
      setup: functions.setup,
      signal: this.#closing.signal,
      timeoutMs,
    });
    const { signal, router, engine } = database;
    signal.addEventListener("abort", () => this.#events.onFailure(signal.reason));
    const lender = new Lender({ router, engine, revocations });
    const parts = { database, functions, lender, locks: locks(database) };
    return { ...parts, hasPeers: hasPeers(given), timeoutMs };
  }

  #mayBeginEmpty(): boolean {
    if (contentOf(this.#data.file) === "plain") {
      if (this.#mayCreate) this.#events.onNewFile();
      return false;
    }
    if (this.#mayCreate) return true;
    this.#missing.resolve("missing");
    this.#missing = Promise.withResolvers();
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
