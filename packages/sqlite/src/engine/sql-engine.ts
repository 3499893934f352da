// The engine for SQLite: the second engine of a node's call layer, beside the tables. Start reading
// here.
//
// The path of a write:
//
// 1. Run. The leader runs the SQL as a real transaction of SQLite (request-runner.ts, writer.ts).
//    Its commit only appends pages to the WAL. Later writes see them, but reads do not.
// 2. Seal. The changed bytes of those pages go into an effect batch (replication/capture.ts).
// 3. Confirm. When the batch is committed, the leader shows those pages to reads (reader.ts).
// 4. Apply. A follower appends the same pages to its own WAL (applier.ts, replication/patch.ts).
//
// An undo forgets the pending pages, and later pages overwrite them. Forwarding, sessions and the
// holding of results are the work of the call layer.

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
import { isShortage } from "../wal/open-file.ts";
import type { SharedView } from "../wal/shared-view.ts";
import { Applier, type ApplierSettings, diskFull } from "./applier.ts";
import { OpenReplica, type ReplicaSettings } from "./open-replica.ts";
import { failed } from "./completions.ts";
import type { Pin, ReadView } from "./read-views.ts";
import { decodeRequest, type SqlRequest } from "./requests.ts";
import { Throttle } from "./throttle.ts";
import type { Holder } from "./write-lock.ts";

export type EngineSettings = ReplicaSettings &
  ApplierSettings & {
    /** Marks the work whose duration depends on the statements of the application. */
    readonly longWork: LongWork;
    /** Called after each change of the committed version while a checkpoint is due. */
    readonly onCheckpointDue: () => void;
    /** Called when a call that `isBlocked` has rejected may be able to run. */
    readonly onUnblocked: () => void;
    /** Called after each request that leaves the write lock taken. */
    readonly onLocked: () => void;
  };

/** Learns of every change of the committed version. It must run no SQL during these calls. */
type Observer = {
  /** The keys of `pages` are the numbers of the changed pages. */
  onCommit(pages: ReadonlyMap<number, unknown>): void;
  /** Any page may have changed, because of a snapshot or a repair. */
  onReplaced(): void;
};

/** A look at the files before every read would make a small read half as fast. */
const NOTICE_EVERY_MS = 1;

const reading = { kind: "read" } as const;
/** Work that always ends, such as a commit. A transfer would discard the finished statements. */
const finishing = { kind: "write", limitMs: 60_000 } as const;

export class SqlEngine implements Engine {
  /** `node:sqlite` cannot interrupt a statement. A time limit would only discard finished work. */
  readonly canBeInterrupted = false;
  /** The files that the next `restore` opens. */
  generation = 0;
  observer: Observer | undefined;
  /** True while `restore` runs. */
  isRestoring = false;
  readonly #settings: EngineSettings;
  readonly #applier: Applier;
  readonly #throttle: Throttle;
  #replica: OpenReplica | undefined;
  /** Until the node has started, a full disk fails `restore`. Later it only delays that step. */
  #hasStarted = false;
  #isClosed = false;
  #areWritesBlocked = false;
  #nextNoticeMs = -Infinity;
  /** True while the old files are closed, and the disk has no space to open the new files. */
  #isBetweenFiles = false;

  constructor(settings: EngineSettings) {
    const onApplied = (): void => {
      this.#trimWal();
      this.#onCommitted();
    };
    this.#settings = settings;
    this.#throttle = new Throttle(settings);
    this.#applier = new Applier({ ...settings, replica: () => this.#open, onApplied });
  }

  /**
   * Call it when the node has started. Opens the files, unless the log or a snapshot has done so.
   *
   * That step needs space on the disk. If it were left to the first use, even a background check
   * could stop the node, on a disk that has filled since the start.
   */
  start(): void {
    if (!this.#isClosed) this.#replica ??= this.#openFiles(emptySummary());
    this.#hasStarted = true;
  }

  // The state, for `DatabaseEngine` and the monitor

  /** True while a committed change waits for space on the disk. */
  get isWaitingForSpace(): boolean {
    return this.#applier.isWaitingForSpace;
  }

  /** Describes the committed version. */
  get summary(): Summary {
    return this.#replica?.pages.versions.committed.summary ?? emptySummary();
  }

  get hash(): string {
    return this.summary.hash;
  }

  /** A checkpoint waits for a repair, so that it copies no corrupted frame to the file. */
  get isCheckpointDue(): boolean {
    if (this.#replica === undefined || this.#isBetweenFiles || this.isSuspended) return false;
    const { pages, views } = this.#replica;
    // A checkpoint ends the open views, so it waits for them while the WAL has room.
    return views.isEmpty ? pages.checkpoints.isDue : pages.checkpoints.isOverdue;
  }

  /** The corruption of the present files. A received snapshot replaces this object. */
  get corruption(): Corruption {
    return (this.#replica ?? this.#open).corruption;
  }

  /** True while corruption keeps SQL from running. The caller of `read` must wait for its end. */
  get isSuspended(): boolean {
    return this.#replica?.corruption.isSuspended === true;
  }

  /**
   * True while the cluster has only tables. Snapshots then omit the database. Otherwise the release
   * that adds `openDatabase` could not be rolled back, and would stop the nodes that lack it.
   */
  get isUnused(): boolean {
    return this.generation === 0 && this.#open.pages.isUnused;
  }

  /** Returns the checksum of a committed page, or undefined if the database ends before it. */
  checksumOf(pageNumber: number): number | undefined {
    return this.#open.pages.versions.findCommitted(pageNumber)?.checksum;
  }

  /** The pages of the present files. A received snapshot replaces this object. */
  get pages(): OpenReplica["pages"] {
    return this.#open.pages;
  }

  get unstoredFrames(): number {
    return this.#replica?.pages.checkpoints.unstoredFrames ?? 0;
  }

  /** The frames for which the next checkpoint needs space. One in progress is taking its space. */
  get owedFrames(): number {
    return this.#replica?.pages.checkpoints.isInProgress === true ? 0 : this.unstoredFrames;
  }

  get lockHolder(): Holder | undefined {
    return this.#replica?.runner.lock.holder;
  }

  /** The constructor cannot open the files, because the node must have locked them first. */
  get #open(): OpenReplica {
    if (this.#isBetweenFiles) throw diskFull(this.#settings.directory);
    this.#replica ??= this.#openFiles(emptySummary());
    this.#checkNotClosed();
    return this.#replica;
  }

  // The leader

  isBlocked(request: Uint8Array): boolean {
    const { pages, runner } = this.#open;
    if (pages.writes.isSpreading || this.isSuspended || this.#areWritesBlocked) return true;
    const isLockFree = runner.lock.holder === undefined && !this.#throttle.blocks(pages);
    return !isLockFree && runner.lock.isNeededBy(decodeRequest(request).ticket);
  }

  /** Lets no further write run, because the node is about to stop. */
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

  /** Runs a request under the watchdog, unless its statements have cost an earlier leader. */
  #runLimited({ type, payload }: SqlRequest, limitMs: number, run: () => EngineRun): EngineRun {
    const { longWork } = this.#settings;
    if (type !== "write" && type !== "execute") return longWork.run(finishing, run);
    const write = { kind: "write", limitMs, fingerprint: crc32(payload) } as const;
    const rejection = longWork.notices.rejectionOf(write);
    if (rejection === undefined) return longWork.run(write, run);
    // A final rejection is logged, so that no late duplicate runs. A temporary rejection must not
    // be.
    return { completion: failed(rejection), revisions: 0, isProvisional: rejection.retryable };
  }

  get nextDueMs(): number {
    return this.#replica?.runner.lock.holder?.deadlineMs ?? Infinity;
  }

  runDue({ elapsedMs }: EngineContext): number {
    this.#open.runner.expire(elapsedMs);
    return 0;
  }

  /** Rolls back the transaction of `holder`, unless it has already ended. */
  abortTransaction(holder: Holder, reason: string): void {
    if (this.lockHolder !== holder) return;
    this.#open.runner.abort(reason);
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
    // The calls may have copied foreign values to other pages, which would pass every checksum.
    if (replica.hasUnsealedCalls) this.#lookAtFiles();
    if (replica.isTainted) return undefined;
    replica.hasUnsealedCalls = false;
    return this.#settings.longWork.run(finishing, () => replica.pages.seal());
  }

  confirm(): void {
    this.#settings.longWork.run(finishing, () => this.#open.pages.confirm());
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

  // Every node

  apply(effects: Uint8Array): Promise<void> | undefined {
    return this.#applier.apply(effects);
  }

  /** Sets `isSuspended` if another program has written to the database. Call it before a read. */
  noticeOutsideWrites(): void {
    const nowMs = this.#settings.clock.now();
    if (nowMs < this.#nextNoticeMs || this.#isClosed || this.#isBetweenFiles) return;
    this.#nextNoticeMs = nowMs + NOTICE_EVERY_MS;
    this.#lookAtFiles();
  }

  /** Runs statements on the committed version. Throws their error. */
  read(statements: readonly Statement[]): Result[] {
    const read = () => this.#open.reader.read(statements);
    return this.#settings.longWork.run(reading, () => withFullError(read));
  }

  /** Returns a view that keeps seeing the committed version. The caller closes it. */
  openView(): ReadView {
    const { version, read, close } = withFullError(() => this.#open.views.open());
    const readIntact: ReadView["read"] = (statements) => {
      this.noticeOutsideWrites();
      return this.#settings.longWork.run(reading, () => read(statements));
    };
    return { version, read: readIntact, close };
  }

  /** Keeps the committed version readable for another process. The caller releases it. */
  pin(): Pin {
    return this.#open.views.pin();
  }

  /** Revokes `view` from now on, whenever the present files or their schema change. */
  share(view: SharedView): void {
    this.#open.views.share(view);
  }

  /** Begins a checkpoint. The snapshot that it belongs to must be taken at the same moment. */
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
      // A received database may have replaced the files meanwhile.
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

  /** Returns the path of a file that another program has deleted, moved or replaced. */
  findLostFile(): string | undefined {
    return this.#replica?.files.findLost();
  }

  /** Switches to the files of `generation`, which the store has made equal to this snapshot. */
  async restore(chunks: AsyncIterable<Uint8Array>): Promise<void> {
    this.isRestoring = true;
    let hasSummary = false;
    for await (const chunk of chunks) {
      if (hasSummary) this.#open.pages.keepPart(chunk);
      else await this.#switchFiles(summaryOfSnapshot(chunk));
      hasSummary = true;
    }
    // The cluster had only tables when this snapshot was taken.
    if (!hasSummary) await this.#switchFiles(emptySummary());
    // Old copies of both files would match each other, but this node's hashes would be wrong. As
    // a leader, it would then stop every follower.
    this.corruption.verifyChecksums();
    const { outsideWrites } = this.corruption;
    // After the start, the files come from the store, which has just verified them.
    const isVerified = this.#hasStarted || outsideWrites.isAsSaved;
    if (!isVerified) await this.corruption.checkAll(this.#settings.clock);
    if (!this.isSuspended) outsideWrites.save();
    this.isRestoring = false;
    this.observer?.onReplaced();
  }

  /** Continues a paused `apply` and the blocked calls, whose obstacle may be gone. */
  wake(): void {
    this.#applier.wake();
    this.#settings.onUnblocked();
  }

  /** Shrinks the WAL. The frames of a failed transaction would otherwise keep the disk full. */
  releaseSpace(): void {
    const { files, pages, runner } = this.#open;
    if (this.#applier.isInProgress || runner.lock.holder !== undefined) return;
    files.shrinkWal(pages.versions.pending.header.frameCount);
  }

  /** Closes the files. The node must have stopped. Idempotent. */
  close(): void {
    if (this.#isClosed) return;
    this.#isClosed = true;
    this.#throttle.close();
    this.#replica?.close();
    this.#applier.wake();
  }

  #lookAtFiles(): void {
    this.#replica?.noticeOutsideWrites();
    // The check would read a stored page from the WAL, and miss a change of that page in the file.
    if (this.#replica?.corruption.isSuspected === true) this.#trimWal();
  }

  #onCommitted(): void {
    if (this.isCheckpointDue) this.#settings.onCheckpointDue();
  }

  /** Drops the frames that a checkpoint has stored, unless work in progress refers to frames. */
  #trimWal(): void {
    const { pages, runner, views } = this.#open;
    // An import has the lock too, and for long, but it opens no transaction of SQLite.
    const isInTransaction = runner.lock.holder?.transaction === "open";
    if (this.#applier.isInProgress || pages.writes.isSpreading || isInTransaction) return;
    // Under load, there may never be a moment with neither a view nor a transaction.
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

  /** Returns false if the disk is full. A received database may have taken its last bytes. */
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
      // Another thread may have freed a descriptor before the cause of SQLITE_CANTOPEN was found.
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

/** A read may have to open a connection first, and the link for that needs space. */
function withFullError<Value>(read: () => Value): Value {
  try {
    return read();
  } catch (error) {
    throw isShortage(error) ? sqlErrorOf(error) : error;
  }
}
