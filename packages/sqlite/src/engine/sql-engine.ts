// The SQLite engine, which runs alongside the table engine in a node's call layer. This is the best
// place to start reading.
//
// A write goes through these stages:
//
// 1. Run. The leader executes the SQL in a real SQLite transaction (request-runner.ts, writer.ts).
//    Committing it only appends pages to the WAL, where they're visible to later writes but not to
//    reads.
// 2. Seal. The bytes that changed in those pages are packed into an effect batch
//    (replication/capture.ts).
// 3. Confirm. Once the batch commits, the leader makes the pages visible to reads (reader.ts).
// 4. Apply. Each follower appends the same pages to its own WAL (applier.ts, replication/patch.ts).
//
// An undo simply forgets the pending pages and lets later writes overwrite them. The call layer
// takes care of forwarding, sessions and holding back results.

import { crc32 } from "node:zlib";
import { codeOf, QuorateError } from "@quorate/contracts";
import type { LongWork } from "@quorate/node/internal";
import type { Engine, EngineContext, EngineRun } from "@quorate/state";
import { encodeHeader } from "../pages/page-stream.ts";
import type { Corruption } from "../repair/corruption.ts";
import type { Checkpoint } from "../replication/checkpoints.ts";
import { committedRecords } from "../replication/committed-pages.ts";
import { emptySummary, type Summary, summaryOfSnapshot } from "../replication/summary.ts";
import { sqlErrorOf } from "../sql/errors.ts";
import type { Result, Statement } from "../sql/statement.ts";
import { withoutValues } from "../sql/without-values.ts";
import { isShortage } from "../wal/open-file.ts";
import type { SharedView } from "../wal/shared-view.ts";
import { Applier, type ApplierSettings, diskFull } from "./applier.ts";
import { OpenReplica, type ReplicaSettings } from "./open-replica.ts";
import { failed } from "./completions.ts";
import type { Pin, ReadView } from "./read-views.ts";
import { decodePayload, decodeRequest, type SqlRequest } from "./requests.ts";
import { Throttle } from "./throttle.ts";
import type { Holder, Loss } from "./write-lock.ts";

export type EngineSettings = ReplicaSettings &
  ApplierSettings & {
    /** Tracks work whose duration depends on the application's statements. */
    readonly longWork: LongWork;
    /** Called whenever the committed version changes while a checkpoint is due. */
    readonly onCheckpointDue: () => void;
    /** Called when a request that `isBlocked` held back may now be able to run. */
    readonly onUnblocked: () => void;
    /** Called after any request that leaves the write lock held. */
    readonly onLocked: () => void;
  };

/** Notified whenever the committed version changes. The callbacks must not run any SQL. */
type Observer = {
  /** `pages` is keyed by the numbers of the pages that changed. */
  onCommit(pages: ReadonlyMap<number, unknown>): void;
  /** Called after a snapshot restore or a repair, when any page may have changed. */
  onReplaced(): void;
};

/**
 * Rate-limits the check for external writes. Checking the files before every read would double the
 * cost of small reads.
 */
const NOTICE_EVERY_MS = 1;

const reading = { kind: "read" } as const;
/**
 * Work that's guaranteed to finish, such as a commit. The limit is generous because a leadership
 * transfer would discard statements that have already completed.
 */
const finishing = { kind: "write", limitMs: 60_000 } as const;

export class SqlEngine implements Engine {
  /**
   * `node:sqlite` can't interrupt a running statement, so a time limit would only throw away work
   * that had already finished.
   */
  readonly canBeInterrupted = false;
  readonly nextDueMs: number = Infinity;
  /** The generation of database files that the next `restore` will open. */
  generation = 0;
  observer: Observer | undefined;
  isRestoring = false;
  readonly #settings: EngineSettings;
  readonly #applier: Applier;
  readonly #throttle: Throttle;
  #replica: OpenReplica | undefined;
  /**
   * A full disk makes `restore` fail during startup, but only delays it once the node is running.
   */
  #hasStarted = false;
  #isClosed = false;
  #areWritesBlocked = false;
  #nextNoticeMs = -Infinity;
  /**
   * True if the old files have been closed but there isn't enough disk space to open the new ones.
   */
  #isBetweenFiles = false;

  constructor(settings: EngineSettings) {
    const onApplied = (): void => {
      this.#trimWal();
      this.#onCommitted();
    };
    const onPart = (): void => settings.longWork.noteLongWrite();
    this.#settings = settings;
    this.#throttle = new Throttle(settings);
    this.#applier = new Applier({ ...settings, replica: () => this.#open, onApplied, onPart });
  }

  /**
   * Call this once the node has started. Opens the database files, unless replaying the log or
   * restoring a snapshot already did.
   *
   * Opening the files requires disk space. If we opened them lazily and the disk filled up in the
   * meantime, even a background check could stop the node.
   */
  start(): void {
    if (!this.#isClosed) this.#replica ??= this.#openFiles(emptySummary());
    this.#hasStarted = true;
  }

  // State exposed to `DatabaseEngine` and the monitor

  /** True while a committed change is waiting for disk space. */
  get isWaitingForSpace(): boolean {
    return this.#applier.isWaitingForSpace;
  }

  /** A summary of the committed version. */
  get summary(): Summary {
    return this.#replica?.pages.versions.committed.summary ?? emptySummary();
  }

  get hash(): string {
    return this.summary.hash;
  }

  /**
   * Checkpoints are postponed during a repair, so that corrupted frames aren't copied into the
   * database file.
   */
  get isCheckpointDue(): boolean {
    if (this.#replica === undefined || this.#isBetweenFiles || this.isSuspended) return false;
    const { pages, views } = this.#replica;
    // A checkpoint closes all open views, so let them finish as long as the WAL has room.
    return views.isEmpty ? pages.checkpoints.isDue : pages.checkpoints.isOverdue;
  }

  /** Tracks corruption in the current files. Installing a snapshot replaces this object. */
  get corruption(): Corruption {
    return (this.#replica ?? this.#open).corruption;
  }

  /**
   * True while SQL execution is suspended because of corruption. Callers must wait for this to
   * clear before calling `read`.
   */
  get isSuspended(): boolean {
    return this.#replica?.corruption.isSuspended === true;
  }

  /**
   * True while the cluster only uses tables, in which case snapshots leave out the database.
   * Otherwise a release that adds `openDatabase` couldn't be rolled back, and its snapshots would
   * stop any nodes that hadn't been upgraded yet.
   */
  get isUnused(): boolean {
    return this.generation === 0 && this.#open.pages.isUnused;
  }

  /**
   * Returns the checksum of a committed page, or undefined if the page is past the end of the
   * database.
   */
  checksumOf(pageNumber: number): number | undefined {
    return this.#open.pages.versions.findCommitted(pageNumber)?.checksum;
  }

  /** The pages in the current files. Installing a snapshot replaces this object. */
  get pages(): OpenReplica["pages"] {
    return this.#open.pages;
  }

  get unstoredFrames(): number {
    return this.#replica?.pages.checkpoints.unstoredFrames ?? 0;
  }

  /**
   * The number of frames that the next checkpoint will need disk space for. This is 0 during a
   * checkpoint, which is already allocating its space.
   */
  get owedFrames(): number {
    return this.#replica?.pages.checkpoints.isInProgress === true ? 0 : this.unstoredFrames;
  }

  get lockHolder(): Holder | undefined {
    return this.#replica?.runner.lock.holder;
  }

  /**
   * Opens the files on first use. The constructor can't open them, because the node has to lock
   * them first.
   */
  get #open(): OpenReplica {
    if (this.#isBetweenFiles) throw diskFull(this.#settings.directory);
    this.#replica ??= this.#openFiles(emptySummary());
    this.#checkNotClosed();
    return this.#replica;
  }

  // Leader only

  isBlocked(request: Uint8Array): boolean {
    const { pages, runner } = this.#open;
    if (pages.writes.isSpreading || this.isSuspended || this.#areWritesBlocked) return true;
    const isLockFree = runner.lock.holder === undefined && !this.#throttle.blocks(pages);
    return !isLockFree && runner.lock.isNeededBy(decodeRequest(request).ticket);
  }

  /** Blocks all further writes because the node is about to shut down. */
  blockWrites(): void {
    this.#areWritesBlocked = true;
  }

  run(request: Uint8Array, { elapsedMs }: EngineContext, limitMs = 0): EngineRun {
    this.#trimWal();
    const replica = this.#open;
    const decoded = decodeRequest(request);
    const run = this.#runLimited(decoded, limitMs, () => replica.runner.run(decoded, elapsedMs));
    if (run.isProvisional !== true) replica.hasUnsealedCalls = true;
    if (this.lockHolder !== undefined) this.#settings.onLocked();
    return run;
  }

  /**
   * Runs a request under the watchdog, or rejects it if the same statements brought down a previous
   * leader.
   */
  #runLimited({ type, payload }: SqlRequest, limitMs: number, run: () => EngineRun): EngineRun {
    const { longWork } = this.#settings;
    if (type !== "write" && type !== "execute") {
      // A commit can be slow too, for example if it has to flush a full-text index.
      return longWork.run({ ...finishing, limitMs: Math.max(finishing.limitMs, limitMs) }, run);
    }
    const write = { kind: "write", limitMs, fingerprint: crc32(payload) } as const;
    const rejection = longWork.notices.rejectionOf(write);
    if (rejection === undefined) return longWork.run(write, run);
    // Log permanent rejections, so that a delayed duplicate of the request can't run later.
    // Temporary rejections must not be logged.
    return { completion: failed(rejection), revisions: 0, isProvisional: rejection.retryable };
  }

  describe(request: Uint8Array): { name: string; isBuiltIn: boolean } {
    const { type, payload } = decodeRequest(request);
    if (type !== "write" && type !== "execute") return { name: type, isBuiltIn: true };
    const work = decodePayload(type, payload);
    const statements = "statements" in work ? work.statements : work;
    return { name: withoutValues(statements.map(({ sql }) => sql).join("; ")), isBuiltIn: false };
  }

  runDue(): number {
    return 0;
  }

  /** Rolls back `holder`'s transaction if it's still open. */
  abortTransaction(holder: Holder, loss: Loss): void {
    if (this.lockHolder !== holder) return;
    this.#open.runner.abort(loss);
    this.#settings.onUnblocked();
  }

  runRestore(): number {
    return 0;
  }

  get unsealedBytes(): number {
    return this.#replica?.pages.writes.unsealedBytes ?? 0;
  }

  get hasBacklog(): boolean {
    return this.#replica?.pages.writes.hasBacklog === true;
  }

  seal(): Uint8Array | undefined {
    const replica = this.#open;
    // Check for external writes before sealing. The calls may have copied externally written data
    // into other pages, where no checksum would catch it.
    if (replica.hasUnsealedCalls) this.#lookAtFiles();
    if (replica.isTainted) return undefined;
    replica.hasUnsealedCalls = false;
    return this.#settings.longWork.run(finishing, () => replica.pages.seal());
  }

  confirm(): void {
    this.#settings.longWork.run(finishing, () => this.#open.pages.confirm());
    if (this.hasBacklog) this.#settings.longWork.noteLongWrite();
    this.#onCommitted();
  }

  undo(): void {
    const replica = this.#replica;
    if (this.#isClosed || replica === undefined) return;
    replica.runner.reset();
    replica.pages.undo();
    if (!this.#applier.isInProgress && !this.#isBetweenFiles) replica.pages.writes.releaseFrames();
    replica.hasUnsealedCalls = false;
    replica.isTainted = false;
  }

  // All nodes

  apply(effects: Uint8Array): Promise<void> | undefined {
    return this.#applier.apply(effects);
  }

  /**
   * Sets `isSuspended` if another process has written to the database. Call this before each read.
   */
  noticeOutsideWrites(): void {
    const nowMs = this.#settings.clock.now();
    if (nowMs < this.#nextNoticeMs || this.#isClosed || this.#isBetweenFiles) return;
    this.#nextNoticeMs = nowMs + NOTICE_EVERY_MS;
    this.#lookAtFiles();
  }

  /** Runs statements against the committed version, and throws if one of them fails. */
  read(statements: readonly Statement[]): Result[] {
    const read = () => this.#open.reader.read(statements);
    return this.#settings.longWork.run(reading, () => withFullError(read));
  }

  /** Opens a view of the version that's currently committed. The caller must close the view. */
  openView(): ReadView {
    const { version, read, close } = withFullError(() => this.#open.views.open());
    const readIntact: ReadView["read"] = (statements) => {
      this.noticeOutsideWrites();
      return this.#settings.longWork.run(reading, () => read(statements));
    };
    return { version, read: readIntact, close };
  }

  /**
   * Pins the committed version so that another process can read it. The caller must release the
   * pin.
   */
  pin(): Pin {
    return this.#open.views.pin();
  }

  /**
   * Registers a shared view, which will be revoked whenever the current files or the schema change.
   */
  share(view: SharedView): void {
    this.#open.views.share(view);
  }

  /** Starts a checkpoint. The caller must take the corresponding snapshot at the same instant. */
  beginCheckpoint(): Checkpoint {
    this.#open.files.checkInPlace();
    this.#open.views.closeAll();
    this.#trimWal();
    const { pages, corruption } = this.#open;
    const { chunks, end } = pages.checkpoints.begin((pageNumber) => corruption.report(pageNumber));
    corruption.outsideWrites.beginOwnWrite();
    const endAndTrim = (isStored: boolean): void => {
      end(isStored);
      if (this.#isClosed || this.#isBetweenFiles) return;
      // A snapshot from the leader may have replaced the files during the checkpoint.
      if (corruption === this.corruption) corruption.outsideWrites.endOwnWrite();
      if (!this.isSuspended) this.corruption.outsideWrites.save();
      this.#trimWal();
      this.wake();
    };
    return { chunks, end: endAndTrim };
  }

  snapshot(): Iterable<Uint8Array> {
    return this.isUnused ? [] : this.#open.pages.snapshot();
  }

  *readOpenFiles(): Generator<Uint8Array> {
    if (this.isUnused) return;
    const { generation } = this;
    const { pageCount } = this.summary;
    yield encodeHeader({ kind: "whole", pageCount, recordCount: pageCount, generation });
    yield* committedRecords(this.pages.versions);
  }

  /**
   * Returns the path of a database file that another process has deleted, moved or replaced, if
   * there is one.
   */
  findLostFile(): string | undefined {
    return this.#replica?.files.findLost();
  }

  /**
   * Switches to the files for `generation`, which the store has already updated to match this
   * snapshot.
   */
  async restore(chunks: AsyncIterable<Uint8Array>): Promise<void> {
    this.isRestoring = true;
    let hasSummary = false;
    for await (const chunk of chunks) {
      if (hasSummary) this.#open.pages.keepPart(chunk);
      else await this.#switchFiles(summaryOfSnapshot(chunk));
      hasSummary = true;
    }
    // This snapshot was taken before the cluster had a database.
    if (!hasSummary) await this.#switchFiles(emptySummary());
    // If both files were replaced with old copies, they'd be consistent with each other but this
    // node's hashes would be wrong. If it then became leader, it would cause every follower to
    // stop.
    this.corruption.verifyChecksums();
    const { outsideWrites } = this.corruption;
    // Only verify during startup. After that, the files come from the store, which has just
    // verified them.
    const isVerified = this.#hasStarted || outsideWrites.isAsSaved;
    if (!isVerified) await this.corruption.checkAll(this.#settings.clock);
    if (!this.isSuspended) outsideWrites.save();
    this.isRestoring = false;
    this.observer?.onReplaced();
  }

  /** Retries a paused `apply` and any blocked calls, in case they can now make progress. */
  wake(): void {
    this.#applier.wake();
    this.#settings.onUnblocked();
  }

  /**
   * Truncates the WAL. Otherwise the frames left by a failed transaction would keep the disk full.
   */
  releaseSpace(): void {
    const { files, pages, runner } = this.#open;
    if (this.#applier.isInProgress || runner.lock.holder !== undefined) return;
    files.shrinkWal(pages.versions.pending.header.frameCount);
  }

  /** Closes the database files. The node must already have stopped. Idempotent. */
  close(): void {
    if (this.#isClosed) return;
    this.#isClosed = true;
    this.#throttle.close();
    this.#replica?.close();
    this.#applier.wake();
  }

  #lookAtFiles(): void {
    this.#replica?.noticeOutsideWrites();
    // Trim the WAL first. Otherwise the integrity check would read checkpointed pages from the WAL
    // and miss changes to them in the database file.
    if (this.#replica?.corruption.isSuspected === true) this.#trimWal();
  }

  #onCommitted(): void {
    if (this.isCheckpointDue) this.#settings.onCheckpointDue();
  }

  /**
   * Drops checkpointed frames from the WAL, unless an operation in progress still refers to frames.
   */
  #trimWal(): void {
    const { pages, runner, views } = this.#open;
    // Holding the lock isn't enough to prevent trimming. An import holds it for a long time, but
    // never opens a SQLite transaction.
    const isInTransaction = runner.lock.holder?.transaction === "open";
    if (this.#applier.isInProgress || pages.writes.isSpreading || isInTransaction) return;
    // Under load there may always be a view or transaction open, so eventually we have to force the
    // views to close.
    if (pages.checkpoints.isTrimOverdue) views.closeAll();
    if (views.isEmpty) pages.checkpoints.trim();
  }

  #switchFiles(summary: Summary): Promise<void> {
    const old = this.#replica;
    this.#checkNotClosed();
    old?.close();
    old?.corruption.discard();
    if (old !== undefined && old.files.name.generation !== this.generation) old.files.remove();
    return this.#applier.untilSpace(() => this.#tryToOpen(summary));
  }

  /**
   * Returns false if the disk is full, which can happen if a received snapshot used up the
   * remaining space.
   */
  #tryToOpen(summary: Summary): boolean {
    try {
      this.#replica = this.#openFiles(summary);
      this.#isBetweenFiles = false;
    } catch (error) {
      if (!this.#hasStarted || codeOf(error) !== "QUORATE_STORAGE_FULL") throw error;
      this.#isBetweenFiles = true;
    }
    return !this.#isBetweenFiles;
  }

  #openFiles(summary: Summary): OpenReplica {
    const settings = this.#settings;
    this.#checkNotClosed();
    const name = { directory: settings.directory, generation: this.generation };
    try {
      const replica = new OpenReplica(name, summary, settings);
      replica.pages.versions.onCommit = (pages) => {
        replica.views.onCommit(pages);
        this.observer?.onCommit(pages);
      };
      return replica;
    } catch (error) {
      const { code } = sqlErrorOf(error);
      // SQLITE_CANTOPEN may also be temporary. We could have run out of file descriptors, and
      // another thread could have freed one before we diagnosed the error.
      const mayPass = code === "SQLITE_FULL" || (this.#hasStarted && code === "SQLITE_CANTOPEN");
      throw mayPass ? diskFull(name.directory) : error;
    }
  }

  #checkNotClosed(): void {
    if (!this.#isClosed) return;
    throw new QuorateError({
      code: "QUORATE_CLOSED",
      message: "the database is closed",
      outcome: "none",
    });
  }
}

/**
 * Converts disk-full errors from a read into SQL errors. Even a read can need disk space, because
 * opening a connection creates a link to the database file.
 */
function withFullError<Value>(read: () => Value): Value {
  try {
    return read();
  } catch (error) {
    throw isShortage(error) ? sqlErrorOf(error) : error;
  }
}
