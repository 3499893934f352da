// The node that all links share. It starts immediately, but doesn't create an empty database until
// a connection asks for one. Otherwise a new application would find the marker file, assume that
// its database already exists, and skip creating its tables.

import { existsSync, readdirSync } from "node:fs";
import { setTimeout as delay } from "node:timers/promises";
import { QuorateError } from "@quorate/contracts";
import { driverVariables } from "@quorate/contracts/internal";
import { type Locks, locks } from "@quorate/locks";
import { type Database, type DatabaseOptions, openDatabase } from "@quorate/sqlite";
import { Lender } from "@quorate/sqlite/internal";
import { cannotOpen } from "../errors.ts";
import { rejection } from "../failures.ts";
import { contentOf } from "../file/marker.ts";
import { databaseLost, DatabaseFile } from "../file/program-file.ts";
import { newCounter } from "../link/channel.ts";
import { print } from "../print.ts";
import type { ConnectionSettings } from "../protocol.ts";
import type { Watched } from "../supervisor/statement-watch.ts";
import type { NodeData } from "../threads.ts";
import { hangLimitMs } from "../variables.ts";
import type { ActiveRole } from "./active-role.ts";
import { FunctionProxies } from "./function-proxies.ts";
import { loadOptions } from "./options-file.ts";
import { Standby } from "./standby.ts";
import { requireStandbySetting } from "./standby-setting.ts";

export type RunningNode = {
  readonly database: Database;
  readonly functions: FunctionProxies;
  readonly lender: Lender;
  readonly locks: Locks;
  readonly timeoutMs: number;
};

type Events = {
  readonly onFailure: (error: unknown) => void;
  /**
   * Called when the node is no longer active, or needs to import a database file that the
   * application has just created.
   */
  readonly restart: () => void;
  /** Returns true if any link has a call or a write transaction in progress. */
  readonly isBusy: () => boolean;
  readonly watchStatements: (watched: Watched) => void;
};

/** Matches the `openDatabase` default, and has to be long enough for an election. */
const MIN_TIMEOUT_MS = 30_000;
/**
 * How long to wait for a leader. The first node in a cluster won't find one, and that mustn't stop
 * its application from starting.
 */
const LEADER_WAIT_MS = 5000;
/** How often this thread signals that it's alive. Must be shorter than the minimum hang limit. */
const TICK_MS = 250;

export class SharedNode {
  /**
   * Resolves when the node has started. If it has no peers, that isn't until the database exists.
   */
  readonly running: Promise<RunningNode>;
  readonly #data: NodeData;
  readonly #events: Events;
  readonly #closing = new AbortController();
  /**
   * Keyed by path, because guests may run from different release directories that each need a
   * marker.
   */
  readonly #files = new Map<string, DatabaseFile>();
  /** Resolves once this node has caught up and written the marker file. */
  readonly #markerWritten: Promise<void>;
  readonly #userOptions = loadOptions();
  readonly #liveness = newCounter();
  #standby: Standby | undefined;
  #isReady = false;
  /** True once the application has opened a connection that's allowed to create the database. */
  #mayCreate = false;
  /**
   * Resolves the next time the node finds that there's no database and none is about to be created.
   */
  #noDatabase = Promise.withResolvers<"noDatabase">();

  constructor(data: NodeData, events: Events) {
    this.#events = events;
    this.#data = data;
    this.running = this.#start();
    // Register this handler first so that it closes the links before they see the error. That way a
    // guest never receives a failure caused by the host's environment variables, and instead tries
    // to take over with its own.
    this.running.catch(events.onFailure);
    this.#markerWritten = this.#writeMarkerWhenReady();
    this.#markerWritten.catch(events.onFailure);
  }

  /**
   * Resolves once the database exists, this node has caught up, and the marker has been written.
   */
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

  /**
   * Waits until the marker is written or it's clear that there's no database, but gives up after a
   * timeout.
   */
  async waitForMarker(): Promise<void> {
    const giveUp = async () => {
      const { database, timeoutMs } = await this.running;
      await delay(LEADER_WAIT_MS);
      const isCatchingUp = database.node.raft.currentStatus().leaderId !== undefined;
      if (isCatchingUp) await delay(Math.min(timeoutMs, MIN_TIMEOUT_MS));
    };
    await Promise.race([this.#markerWritten, this.#noDatabase.promise, giveUp()]);
  }

  get isActive(): boolean {
    return this.#standby?.role !== undefined;
  }

  async hasPeers(): Promise<boolean> {
    return hasPeers(await this.#userOptions);
  }

  /**
   * Resolves when the application is allowed to run. By then the marker has been written, unless
   * there's no database yet.
   */
  async waitUntilActive(): Promise<ActiveRole> {
    const running = await this.running;
    this.#standby ??= this.#startStandby(running);
    const role = await this.#standby.active;
    await Promise.race([this.#markerWritten, this.#noDatabase.promise]);
    return role;
  }

  async close(): Promise<void> {
    this.#closing.abort();
    const closed = this.running.then(({ database }) => database.close());
    await Promise.allSettled([closed, this.#markerWritten]);
  }

  async #start(): Promise<RunningNode> {
    const { file, directory, revocations } = this.#data;
    const userOptions = await this.#userOptions;
    if (hasPeers(userOptions)) requireStandbySetting();
    await this.#fileAt(file).check();
    const content = contentOf(file);
    // A marker proves that a database once existed, so it's an error if no node has it any more.
    const errorIfLost = content === "marker" ? databaseLost(this.#data) : undefined;
    // Fail before starting the node. Starting would bootstrap a new cluster in the directory, after
    // which it couldn't be used to join or restore the old one.
    if (errorIfLost !== undefined && !mayFindData(directory, userOptions)) throw errorIfLost;
    const functions = new FunctionProxies(userOptions.setup);
    const timeoutMs = userOptions.timeoutMs ?? Math.max(MIN_TIMEOUT_MS, this.#data.timeoutMs);
    const database = await openDatabase({
      ...userOptions,
      data: directory,
      // Ignore the user's `from` option if there's a marker, because importing would hide data
      // loss.
      from: { plain: file, none: userOptions.from, marker: undefined }[content],
      creation: { loss: errorIfLost, mayBeginEmpty: () => this.#onNoDatabase() },
      state: { ...userOptions.state, locks: locks.state },
      setup: functions.setup,
      // `Callbacks` relies on the async context to find out which link issued a read.
      keepsContext: true,
      allowsLongWrites: true,
      callerVariables: driverVariables,
      liveness: this.#liveness,
      signal: this.#closing.signal,
      timeoutMs,
    });
    const { signal, router, engine } = database;
    signal.addEventListener("abort", () => this.#events.onFailure(signal.reason));
    const lender = new Lender({ router, engine, revocations });
    const running = { database, functions, lender, locks: locks(database), timeoutMs };
    this.#watchStatements(running, { usesStandby: false });
    return running;
  }

  #startStandby(running: RunningNode): Standby {
    const { restart: onLost, isBusy, onFailure } = this.#events;
    const pulse = { ticks: newCounter(), limitMs: hangLimitMs() };
    const standby = new Standby({ database: running.database, print, onLost, isBusy });
    this.#watchStatements(running, { usesStandby: true });
    const startPulse = (): void => {
      setInterval(() => Atomics.add(pulse.ticks, 0, 1), TICK_MS);
      this.#watchStatements(running, { usesStandby: true, pulse });
    };
    standby.active.then(startPulse, onFailure);
    return standby;
  }

  #watchStatements(
    { database, lender }: RunningNode,
    mode: Pick<Watched, "usesStandby" | "pulse">,
  ): void {
    this.#events.watchStatements({
      ...mode,
      longWork: database.engine.longWork.share(),
      localReads: lender.view.readCounter,
      liveness: this.#liveness,
      statementHangMs: database.router.link.statementHangMs,
    });
  }

  /**
   * Called repeatedly while no node has a database or a file to import. Returns true if an empty
   * database should be created.
   */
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
      // A starting node has to wait for the leader, which may be running another node's migration.
      const { clock, link } = database.router;
      if (clock.now() < link.busyUntilMs && !database.signal.aborted) {
        return this.#untilReady(settings);
      }
      const { monitor, summary } = database.engine;
      if (summary.catalog.isCreated || monitor.notCreated === undefined) throw error;
      const { code, detail, hint = "" } = monitor.notCreated;
      throw rejection(code, detail, hint);
    }
    await this.#markerWritten;
  }

  #fileAt(file: string): DatabaseFile {
    const paths = { file, directory: this.#data.directory };
    return this.#files.getOrInsertComputed(
      file,
      () => new DatabaseFile(paths, this.#closing.signal),
    );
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
