// Implements the `Engine` interface for tables, and is the entry point for this directory. The
// leader runs commands against `PendingState` and seals their writes into effects. Every node,
// including the leader, then applies the committed effects to `CommittedTables`.

import type { Condition, QuorateError } from "@quorate/contracts";
import { inEmptyContext } from "@quorate/contracts/internal";
import type { State } from "../definition/definition.ts";
import { type Call, callsIn, decodeBody, emptyQuery } from "../protocol/call.ts";
import { rejectedWith } from "../protocol/completion.ts";
import { type Checksum, isSameChecksum } from "../store/checksum.ts";
import type { ReadObserver } from "../watches/read-observer.ts";
import type { ChangesPage, ChangesRequest } from "./change-feed.ts";
import { CommandRunner, rejectedRun, type RunnerOptions } from "./command-runner.ts";
import { CommittedTables } from "./committed-tables.ts";
import {
  declarationBytes,
  filledTablesIn,
  possibleRenames,
  type Rename,
  TableDeclarer,
  tableRenamed,
} from "./declared-tables.ts";
import { describeChecksum } from "./effects.ts";
import type { Engine, EngineContext, EngineRun } from "./engine.ts";
import { expireSlice } from "./expiry.ts";
import { releaseOutdated, unknownName } from "./failures.ts";
import { migratePath, type MigrationStatus, migrationStatus } from "./migrations.ts";
import { PendingState } from "./pending-state.ts";
import { runQuery } from "./queries.ts";
import { type Release, releaseOf, storedNamesOf } from "./release.ts";
import { readRows, rowsPath } from "./rows.ts";
import { loadSnapshot, takeSnapshot } from "./snapshot.ts";
import { progressTable } from "./step-history.ts";
import { copyPart, type CopyPart, type CopyRequest } from "./table-copy.ts";

export type TableEngineOptions = RunnerOptions & {
  /**
   * Called with `QUORATE_STATE_DIVERGED` when this node's state first diverges from the leader's.
   */
  readonly onAlarm?: ((condition: Condition) => void) | undefined;
  /**
   * Wraps every call into user code. The simulator uses this to substitute its own clock and random
   * numbers.
   */
  readonly around?: (<Result>(run: () => Result) => Result) | undefined;
  /** Stores the release's table names, so that a later release can tell if it has renamed one. */
  readonly storesTableNames?: boolean | undefined;
};

/** Receives notifications of committed changes. The callbacks must not throw. */
export type ChangeListener = {
  /** Called for each write in the middle of a commit, so it must not read the state. */
  onWrite?(table: string, key: string): void;
  /** Called after each commit that contains writes. */
  onCommit?(): void;
  /**
   * Called when any query result may have changed, either because a snapshot was restored or
   * because the release became outdated.
   */
  onReplaced?(): void;
};

/** The size of the committed records. `bytes` is the value that `maxStateBytes` limits. */
export type StateSize = { readonly keys: number; readonly bytes: number };

/**
 * Runs a state's commands and queries. See the `Engine` interface for the methods that aren't
 * documented here.
 */
export class TableEngine implements Engine<Call> {
  /** Maps the public table names that readers use to their stored names. */
  readonly storedNames: ReadonlyMap<string, string>;
  readonly #release: Release;
  readonly #options: TableEngineOptions;
  readonly #around: NonNullable<TableEngineOptions["around"]>;
  readonly #runner: CommandRunner;
  #listeners: readonly ChangeListener[] = [];
  #committed = new CommittedTables();
  /** Created lazily, so that followers don't have any pending state. */
  #pendingState: PendingState | undefined;
  /** The cached value of `migrations`, invalidated by any write to the progress table. */
  #migrations: MigrationStatus | undefined;
  /** Invalidated by any write to a table that this release doesn't know. */
  #possibleRenames: readonly Rename[] | undefined;
  /** True once the pending state has been given this release's table names. */
  #hasDeclaredTables = false;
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
    const renamed = this.#suspectedRename;
    if (renamed !== undefined) {
      // A completion has no field for a hint.
      const message = `${renamed.message}; ${renamed.hint}`;
      // Don't cache this under an idempotency key, because a retry must work after a rollback.
      return { ...rejectedRun(rejectedWith(renamed.code, message)), dependsOnRelease: true };
    }
    const pending = this.#pending;
    if (this.#options.storesTableNames === true && !this.#hasDeclaredTables) {
      pending.declareTables(new TableDeclarer(this.#release, this.#committed.store));
      this.#hasDeclaredTables = true;
    }
    return this.#around(() => this.#runner.run(request, pending, context));
  }

  describe(request: Uint8Array): { name: string; isBuiltIn: boolean } {
    const paths = [...new Set(callsIn(decodeBody(request)).map(({ path }) => path))];
    const isLock = (path: string) => this.#release.commands.get(path)?.kind === "locks";
    const isBuiltIn = paths.every((path) => path === migratePath || isLock(path));
    return { name: paths.join(", "), isBuiltIn };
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
    if (effects === undefined) throw new Error("`confirm` was called without a sealed batch");
    this.#commit(effects);
  }

  undo(): void {
    this.#runner.closeTables();
    this.#pendingState = undefined;
    this.#hasDeclaredTables = false;
  }

  apply(effects: Uint8Array): void {
    this.undo();
    this.#commit(effects);
  }

  /**
   * Runs a query against the committed state and reports everything it reads to `observer`.
   *
   * Throws `refusal`, `QUORATE_NOT_DEFINED/query`, `QUORATE_INPUT_INVALID` or whatever
   * the query itself throws.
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
   * Discards the old state before loading the snapshot, so that both are never in memory at once.
   * If loading fails, the engine is unusable until a later `restore` succeeds.
   */
  async restore(chunks: AsyncIterable<Uint8Array>): Promise<void> {
    this.undo();
    this.#committed = new CommittedTables();
    await loadSnapshot(this.#committed, chunks);
    // Don't record the hash any earlier. Other nodes must not see it until the listeners know that
    // this state was copied from a snapshot.
    this.#committed.hashes.add(this.lastRevision, this.#committed.store.checksum);
    this.undo();
    this.#migrations = undefined;
    this.#possibleRenames = undefined;
    this.#divergence = undefined;
    this.#reportReplaced();
  }

  get hash(): string {
    return describeChecksum(this.#committed.store.checksum);
  }

  /**
   * Returns the `hash` as of the given revision, if that revision is recent enough to still be
   * remembered.
   */
  hashAt(revision: number): string | undefined {
    return this.#committed.hashes.at(revision);
  }

  /**
   * The `QUORATE_STATE_DIVERGED` condition, which stays active while this node's checksum differs
   * from the one that the leader included in the latest effects.
   */
  get divergence(): Condition | undefined {
    return this.#divergence;
  }

  /** Registers a listener and returns a function that unsubscribes it. */
  subscribe(listener: ChangeListener): () => void {
    this.#listeners = [...this.#listeners, listener];
    return () => {
      this.#listeners = this.#listeners.filter((each) => each !== listener);
    };
  }

  /** The stored names of the tables that have committed records, other than the built-in ones. */
  get filledTables(): readonly string[] {
    return filledTablesIn(this.#committed.store);
  }

  get size(): StateSize {
    const { store } = this.#committed;
    const hiddenBytes = declarationBytes(store);
    return { keys: store.size - (hiddenBytes > 0 ? 1 : 0), bytes: store.sizeBytes - hiddenBytes };
  }

  /**
   * True if the state is out of space, or has already had to reject a write at its current size.
   */
  get isFull(): boolean {
    const sizeBytes = this.size.bytes;
    const freeBytes = this.#options.limits.maxStateBytes - sizeBytes;
    // Don't report a half-empty state as full just because it rejected one oversized write.
    const hasRejected = sizeBytes === this.#runner.sizeBytesAtRejection && freeBytes < sizeBytes;
    return freeBytes <= 0 || hasRejected;
  }

  /**
   * The revision of the last committed call that wrote to a table, or 0 if there hasn't been one.
   */
  get lastRevision(): number {
    return this.#committed.feed.lastRevision;
  }

  /** The revision that the cursors of readers with a quiet prefix should have reached. */
  get feedMilestone(): number {
    return this.#committed.feed.milestone;
  }

  /**
   * Returns a table's committed writes without any gaps, or throws `QUORATE_CURSOR_EXPIRED` if it
   * can't.
   */
  changesAfter(request: ChangesRequest): ChangesPage {
    return this.#committed.feed.changesAfter(request);
  }

  /** Returns the next part of a consistent copy of a table. Throws `QUORATE_CURSOR_EXPIRED`. */
  copyPart(request: CopyRequest): CopyPart {
    return copyPart(this.#committed, request);
  }

  /**
   * A `QUORATE_RELEASE_OUTDATED` error if this release is missing a breaking migration that has
   * already started.
   */
  get outdated(): QuorateError | undefined {
    const { missing } = this.migrations;
    return missing.length === 0 ? undefined : releaseOutdated(missing);
  }

  get migrations(): MigrationStatus {
    this.#migrations ??= migrationStatus(this.#release, this.#committed.store);
    return this.#migrations;
  }

  /**
   * Set if this release appears to have changed a table's stored name, in which case the engine
   * refuses commands and queries. Unlike `outdated`, this can end as the node catches up.
   */
  get #suspectedRename(): QuorateError | undefined {
    const { store } = this.#committed;
    this.#possibleRenames ??= possibleRenames(this.#release, store);
    for (const rename of this.#possibleRenames) {
      const hasLeftRecords = store.table(rename.from).size > 0;
      if (hasLeftRecords && store.table(rename.to).size === 0) return tableRenamed(rename);
    }
    return undefined;
  }

  /** The error that commands and queries currently fail with because of this release, if any. */
  get refusal(): QuorateError | undefined {
    return this.outdated ?? this.#suspectedRename;
  }

  get #pending(): PendingState {
    this.#pendingState ??= new PendingState(this.#committed.store);
    return this.#pendingState;
  }

  #checkRelease(): void {
    const { refusal } = this;
    if (refusal !== undefined) throw refusal;
  }

  #commit(effects: Uint8Array): void {
    if (effects.length === 0) return;
    const wasOutdated = this.migrations.missing.length > 0;
    const leaderChecksum = this.#committed.commit(effects, this.#onWrite);
    this.#compareChecksum(leaderChecksum);
    for (const listener of this.#listeners) {
      listener.onCommit?.();
    }
    // Watches must end when a breaking migration starts, even if it doesn't touch any of the keys
    // they read.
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
    if (table === progressTable) this.#migrations = undefined;
    if (!this.#release.knownTables.has(table)) this.#possibleRenames = undefined;
    for (const listener of this.#listeners) {
      listener.onWrite?.(table, key);
    }
  };

  /**
   * A mismatch raises an alarm but doesn't stop this node, because it may be the leader's state
   * that is corrupted.
   */
  #compareChecksum(leaderChecksum: Checksum): void {
    if (isSameChecksum(this.#committed.store.checksum, leaderChecksum)) {
      this.#divergence = undefined;
      return;
    }
    if (this.#divergence !== undefined) return;
    const { hash } = this;
    const leaderHash = describeChecksum(leaderChecksum);
    const revision = this.#committed.feed.lastRevision;
    const detail =
      `at revision ${revision}, this node's state hash is ${hash} but the leader's ` +
      `is ${leaderHash}`;
    this.#divergence = { code: "QUORATE_STATE_DIVERGED", detail };
    this.#options.onAlarm?.(this.#divergence);
  }
}
