// The port `Engine` for tables, and the entry to this folder. The leader runs commands on
// `PendingState` and seals their writes into effects. Every node, including the leader, copies
// the committed effects into `CommittedTables`.

import { type Condition, QuorateError } from "@quorate/contracts";
import { inEmptyContext } from "@quorate/contracts/internal";
import type { State } from "../definition/definition.ts";
import { type Call, emptyQuery } from "../protocol/call.ts";
import { rejectedWith } from "../protocol/completion.ts";
import { type Checksum, isSameChecksum } from "../store/checksum.ts";
import type { ReadObserver } from "../watches/read-observer.ts";
import type { ChangesPage, ChangesRequest } from "./change-feed.ts";
import { CommandRunner, rejectedRun, type RunnerOptions } from "./command-runner.ts";
import { CommittedTables } from "./committed-tables.ts";
import { describeChecksum } from "./effects.ts";
import type { Engine, EngineContext, EngineRun } from "./engine.ts";
import { expireSlice } from "./expiry.ts";
import { releaseOutdated, unknownName } from "./failures.ts";
import { type MigrationStatus, migrationStatus } from "./migrations.ts";
import { PendingState } from "./pending-state.ts";
import { runQuery } from "./queries.ts";
import { type Release, releaseOf, storedNamesOf } from "./release.ts";
import { readRows, rowsPath } from "./rows.ts";
import { loadSnapshot, takeSnapshot } from "./snapshot.ts";
import { progressTable } from "./step-history.ts";
import { copyPart, type CopyPart, type CopyRequest } from "./table-copy.ts";

export type TableEngineOptions = RunnerOptions & {
  /** Called with `QUORATE_STATE_DIVERGED` when the state begins to differ from the leader's. */
  readonly onAlarm?: ((condition: Condition) => void) | undefined;
  /** Wraps all code of the user. The simulator replaces the clock and random numbers in it. */
  readonly around?: (<Result>(run: () => Result) => Result) | undefined;
};

/** Receives the committed changes. Its functions must not throw. */
export type ChangeListener = {
  /** Called in the middle of a commit, so it must not read the state. */
  onWrite?(table: string, key: string): void;
  /** Called after each commit that contains writes. */
  onCommit?(): void;
  /** Called when every result may have changed: after a snapshot, or if the release is outdated. */
  onReplaced?(): void;
};

/** The size of the committed records. `maxStateBytes` limits `bytes`. */
export type StateSize = { readonly keys: number; readonly bytes: number };

/**
 * Runs the commands and queries of a state. The port `Engine` documents the methods that have no
 * comment here.
 */
export class TableEngine implements Engine<Call> {
  /** The stored names of the public tables, by the names that readers use. */
  readonly storedNames: ReadonlyMap<string, string>;
  readonly #release: Release;
  readonly #options: TableEngineOptions;
  readonly #around: NonNullable<TableEngineOptions["around"]>;
  readonly #runner: CommandRunner;
  #listeners: readonly ChangeListener[] = [];
  #committed = new CommittedTables();
  /** Created on demand, so a follower has no pending state. */
  #pendingState: PendingState | undefined;
  /** Caches `migrations`. A write to the table of their progress clears it. */
  #migrations: MigrationStatus | undefined;
  #divergence: Condition | undefined;

  /** Throws `QUORATE_STATE_INVALID` if a name in the state is invalid or ambiguous. */
  constructor(state: State, options: TableEngineOptions) {
    this.#release = releaseOf(state);
    this.storedNames = storedNamesOf(state);
    this.#options = options;
    const { around } = options;
    this.#around = around ? (run) => inEmptyContext(() => around(run)) : inEmptyContext;
    this.#runner = new CommandRunner(this.#release, options);
  }

  isBlocked(): boolean {
    return false;
  }

  get canBeInterrupted(): boolean {
    return true;
  }

  get hasBacklog(): boolean {
    return false;
  }

  run(request: Uint8Array, context: EngineContext): EngineRun {
    const { missing } = this.migrations;
    if (missing.length > 0) {
      const { code, message } = releaseOutdated(missing);
      return rejectedRun(rejectedWith(code, message, { missing }));
    }
    const pending = this.#pending;
    return this.#around(() => this.#runner.run(request, pending, context));
  }

  get nextDueMs(): number {
    return this.#pending.nextDueMs;
  }

  runDue(context: EngineContext): number {
    return expireSlice(this.#pending, context);
  }

  runRestore(restoredAt: number, context: EngineContext): number {
    this.#checkRelease();
    const pending = this.#pending;
    return this.#around(() => this.#runner.runRestore(restoredAt, pending, context));
  }

  get unsealedBytes(): number {
    return this.#pendingState?.unsealedBytes ?? 0;
  }

  seal(): Uint8Array {
    return this.#pending.seal(this.#options.limits.feedBytes);
  }

  confirm(): void {
    const effects = this.#pendingState?.releaseOldest();
    if (effects === undefined) throw new Error("confirm was called without a sealed batch");
    this.#commit(effects);
  }

  undo(): void {
    this.#runner.closeTables();
    this.#pendingState = undefined;
  }

  apply(effects: Uint8Array): void {
    this.undo();
    this.#commit(effects);
  }

  /**
   * Serves a query from the committed state, and reports to `observer` what the query reads.
   *
   * Throws `QUORATE_NOT_DEFINED/query`, `QUORATE_RELEASE_OUTDATED`,
   * `QUORATE_INPUT_INVALID`, or the query's own error.
   */
  read({ path, input }: Call, context: EngineContext, observer?: ReadObserver): unknown {
    if (path === emptyQuery.path) return undefined;
    this.#checkRelease();
    const { queries, tables } = this.#release;
    const { store } = this.#committed;
    if (path === rowsPath) return readRows(tables, input, { store, context, observer });
    const query = queries.get(path);
    if (query === undefined) throw unknownName("query", path, queries.keys());
    return this.#around(() => runQuery(query, { path, input }, { store, context, observer }));
  }

  snapshot(): Iterable<Uint8Array> {
    return takeSnapshot(this.#committed);
  }

  /**
   * Drops the old state first, so that the memory never holds two states. After an error, the
   * engine is unusable until another `restore` succeeds.
   */
  async restore(chunks: AsyncIterable<Uint8Array>): Promise<void> {
    this.undo();
    this.#committed = new CommittedTables();
    await loadSnapshot(this.#committed, chunks);
    // Not earlier: no node may learn this hash before the listeners know that it is a copy.
    this.#committed.hashes.add(this.lastRevision, this.#committed.store.checksum);
    this.undo();
    this.#migrations = undefined;
    this.#divergence = undefined;
    this.#reportReplaced();
  }

  get hash(): string {
    return describeChecksum(this.#committed.store.checksum);
  }

  /** Returns `hash` as it was when `lastRevision` had this value, if that was recently. */
  hashAt(revision: number): string | undefined {
    return this.#committed.hashes.at(revision);
  }

  /**
   * The condition `QUORATE_STATE_DIVERGED`, as long as this node's checksum differs from the
   * leader's checksum in the latest effects.
   */
  get divergence(): Condition | undefined {
    return this.#divergence;
  }

  /** Returns the function that ends the subscription. */
  subscribe(listener: ChangeListener): () => void {
    this.#listeners = [...this.#listeners, listener];
    return () => {
      this.#listeners = this.#listeners.filter((each) => each !== listener);
    };
  }

  get size(): StateSize {
    const { size, sizeBytes } = this.#committed.store;
    return { keys: size, bytes: sizeBytes };
  }

  /** True if the state has no space left, or has rejected a write at its present size. */
  get isFull(): boolean {
    const { sizeBytes } = this.#committed.store;
    const freeBytes = this.#options.limits.maxStateBytes - sizeBytes;
    // A state that is half empty is not full, even if it has rejected one oversized write.
    const hasRejected = sizeBytes === this.#runner.sizeBytesAtRejection && freeBytes < sizeBytes;
    return freeBytes <= 0 || hasRejected;
  }

  /** The revision of the latest committed call that wrote a table, or 0. */
  get lastRevision(): number {
    return this.#committed.feed.lastRevision;
  }

  /** Returns committed writes of a table without a gap, or throws `QUORATE_CURSOR_EXPIRED`. */
  changesAfter(request: ChangesRequest): ChangesPage {
    return this.#committed.feed.changesAfter(request);
  }

  /** Returns the next part of a consistent copy of a table. Throws `QUORATE_CURSOR_EXPIRED`. */
  copyPart(request: CopyRequest): CopyPart {
    return copyPart(this.#committed, request);
  }

  /** `QUORATE_RELEASE_OUTDATED` if this release lacks a breaking migration that has begun. */
  get outdated(): QuorateError | undefined {
    const { missing } = this.migrations;
    return missing.length === 0 ? undefined : releaseOutdated(missing);
  }

  get migrations(): MigrationStatus {
    this.#migrations ??= migrationStatus(this.#release, this.#committed.store);
    return this.#migrations;
  }

  /**
   * Present if the stored name of a table seems to have changed. A release that was rolled back
   * meets unknown tables too. So it is only evident if the key in `tables` is still the old name.
   */
  get suspectedRename(): { readonly error: QuorateError; readonly isEvident: boolean } | undefined {
    const { tables, knownTables } = this.#release;
    const filled = this.#committed.store.tables().map(({ name }) => name);
    const unknown = filled.filter((name) => name !== progressTable && !knownTables.has(name));
    const empty = [...tables].filter(([, name]) => !filled.includes(name));
    const pairs = empty.flatMap(([path, to]) =>
      unknown.map((from) => ({ from, to, isEvident: `.${path}`.endsWith(`.${from}`) })),
    );
    const pair = pairs.find(({ isEvident }) => isEvident) ?? pairs[0];
    return pair && { error: tableRenamed(pair), isEvident: pair.isEvident };
  }

  get #pending(): PendingState {
    this.#pendingState ??= new PendingState(this.#committed.store);
    return this.#pendingState;
  }

  #checkRelease(): void {
    const { outdated } = this;
    if (outdated !== undefined) throw outdated;
  }

  #commit(effects: Uint8Array): void {
    if (effects.length === 0) return;
    const wasOutdated = this.migrations.missing.length > 0;
    const leaderChecksum = this.#committed.commit(effects, this.#onWrite);
    this.#compareChecksum(leaderChecksum);
    for (const listener of this.#listeners) {
      listener.onCommit?.();
    }
    // A watch must end when a breaking step begins, even if the step writes none of its keys.
    if (!wasOutdated && this.migrations.missing.length > 0) {
      this.#reportReplaced();
    }
  }

  #reportReplaced(): void {
    for (const listener of this.#listeners) {
      listener.onReplaced?.();
    }
  }

  readonly #onWrite = (table: string, key: string): void => {
    if (table === progressTable) {
      this.#migrations = undefined;
    }
    for (const listener of this.#listeners) {
      listener.onWrite?.(table, key);
    }
  };

  /** A mismatch alone stops nothing, because the corrupted state may be the leader's. */
  #compareChecksum(leaderChecksum: Checksum): void {
    if (isSameChecksum(this.#committed.store.checksum, leaderChecksum)) {
      this.#divergence = undefined;
      return;
    }
    if (this.#divergence !== undefined) return;
    const { hash } = this;
    const leaderHash = describeChecksum(leaderChecksum);
    const revision = this.#committed.feed.lastRevision;
    const detail = `at revision ${revision}, the hash is ${hash}; the leader has ${leaderHash}`;
    this.#divergence = { code: "QUORATE_STATE_DIVERGED", detail };
    this.#options.onAlarm?.(this.#divergence);
  }
}

function tableRenamed({ from, to }: { from: string; to: string }): QuorateError {
  return new QuorateError({
    code: "QUORATE_STATE_INVALID",
    message: `the table "${to}" is empty, and the undeclared table "${from}" has records`,
    hint:
      `if you have renamed it, restore table("${from}"); its records are kept. ` +
      "To begin with an empty table, declare the old table too, under another key",
  });
}
