// Implements the log storage port in a directory: locks it, recovers the log, and connects writer, reader and index. A
// failure is final: the store makes no further promises until it is opened again.

import { randomBytes } from "node:crypto";
import { join, resolve } from "node:path";
import {
  codeOf,
  type Entry,
  type EntryId,
  type LogRange,
  type LogStorage,
  type LogWrite,
  type StoredState,
  type StoreIdentity,
} from "@quorate/contracts";
import {
  alreadyInitialised,
  checkBase,
  checkWrite,
  refuseOtherLogStorage,
  StoreLifecycle,
} from "@quorate/contracts/adapter-kit";
import { EntryIndex, type EntryPlace } from "./entry-index.ts";
import { type FileSystem, nodeFileSystem, overwrite } from "./file-system.ts";
import { LOG_ID_BYTES, SEGMENT_HEADER_BYTES } from "./format.ts";
import { type HardStateSlot, HardStateSlots, readHardStateSlots, refuseForgottenVote } from "./hard-state-slots.ts";
import { identityFileName, readIdentity, refuseOtherLog, type StoredIdentity, writeIdentity } from "./identity-file.ts";
import type { DirectoryLock } from "./lock.ts";
import { readEntries } from "./log-reader.ts";
import { LogWriter } from "./log-writer.ts";
import { checkOptions, type FileLogStorageOptions, type LogSettings } from "./options.ts";
import { NotesFile } from "./notes-file.ts";
import { type RecoveredLog, recoverLog } from "./recovery.ts";
import { LogSegment, segmentFileName, sortNames } from "./segment-files.ts";
import { SegmentRemoval } from "./segment-removal.ts";

/**
 * Durable log storage in a directory, for one server. `load` creates and locks the directory.
 *
 * A resolved `write` survives a crash of the process and a loss of power, provided that the disk keeps data that it has
 * confirmed.
 *
 * @throws QuorateError `QUORATE_OPTIONS_INVALID` if an option is out of its bounds.
 */
export function fileLogStorage(options: FileLogStorageOptions): LogStorage {
  return openFileLogStorage(options, nodeFileSystem);
}

/** Like `fileLogStorage`, with any file system. */
export function openFileLogStorage(options: FileLogStorageOptions, fileSystem: FileSystem): LogStorage {
  return new FileLogStorage(checkOptions(options), fileSystem);
}

/** The state after a successful `load`. */
type LoadedLog = {
  readonly stored: StoredState;
  readonly lock: DirectoryLock;
  readonly logId: Uint8Array;
  readonly index: EntryIndex;
  readonly writer: LogWriter;
  readonly removal: SegmentRemoval;
  readonly notes: NotesFile;
};

class FileLogStorage implements LogStorage {
  readonly supports = { durable: true, reservesSpace: true };
  readonly #settings: LogSettings;
  readonly #fileSystem: FileSystem;
  readonly #directory: string;
  readonly #lifecycle: StoreLifecycle<LoadedLog>;
  #identity: StoreIdentity | undefined;
  #initialising: Promise<void> | undefined;
  readonly #reads = new Set<Promise<unknown>>();

  constructor(settings: LogSettings, fileSystem: FileSystem) {
    this.#settings = settings;
    this.#fileSystem = fileSystem;
    this.#directory = resolve(settings.directory);
    this.#lifecycle = new StoreLifecycle(this.#directory);
  }

  get isShortOfSpace(): boolean {
    return this.#lifecycle.loaded?.writer.isShortOfSpace === true;
  }

  async load(): Promise<StoredState> {
    return (await this.#lifecycle.load(() => this.#load())).stored;
  }

  async initialise(identity: StoreIdentity): Promise<void> {
    const { writer, logId } = this.#lifecycle.use();
    if (this.#identity !== undefined) throw alreadyInitialised(this.#identity);
    this.#identity = identity;
    this.#initialising = this.#writeIdentity({ identity, logId: Buffer.from(logId).toString("hex") }, writer);
    await this.#initialising;
  }

  write(write: LogWrite): Promise<void> {
    try {
      const { writer, index } = this.#lifecycle.use();
      checkWrite(index, write);
      return writer.write(write);
    } catch (error) {
      return Promise.reject(error);
    }
  }

  async writeNotes(notes: string): Promise<void> {
    const log = this.#lifecycle.use();
    try {
      await log.notes.write(notes);
    } catch (error) {
      throw codeOf(error) === "QUORATE_WRITE_REFUSED" ? error : this.#lifecycle.fail(error);
    }
  }

  async read(range: LogRange): Promise<readonly Entry[]> {
    const { index, writer } = this.#lifecycle.use();
    const source = { place: this.#place, index, findGroup: (place: EntryPlace) => writer.findGroup(place) };
    const reading = readEntries(source, range);
    this.#reads.add(reading);
    try {
      return await reading;
    } catch (error) {
      if (codeOf(error) !== "QUORATE_OUT_OF_RANGE") this.#lifecycle.fail(error);
      throw error;
    } finally {
      this.#reads.delete(reading);
    }
  }

  compact(base: EntryId): Promise<void> {
    try {
      const { writer, index, removal } = this.#lifecycle.use();
      checkBase(base);
      const durable = writer.compact(base);
      // Determine the needed segment now: the effects of later calls may not be durable when this compaction is.
      const neededId = index.firstSegmentId ?? writer.segmentId;
      void durable.then(
        () => removal.removeBefore(neededId),
        () => undefined,
      );
      return durable;
    } catch (error) {
      return Promise.reject(error);
    }
  }

  close(): Promise<void> {
    return this.#lifecycle.close(async ({ writer, notes, removal, lock }) => {
      await this.#initialising?.catch(() => undefined);
      await writer.close();
      await notes.settled();
      await removal.settled();
      await lock.release();
    });
  }

  get #place(): { readonly fileSystem: FileSystem; readonly directory: string } {
    return { fileSystem: this.#fileSystem, directory: this.#directory };
  }

  async #load(): Promise<LoadedLog> {
    await this.#fileSystem.makeDirectory(this.#directory);
    const lock = await this.#fileSystem.lock(this.#directory, "lock");
    try {
      const { identity, recovered, slot, notes, noted } = await this.#recover();
      this.#identity = identity?.identity;
      const logId = recovered?.logId ?? slot?.logId ?? randomBytes(LOG_ID_BYTES);
      const index = recovered?.index ?? new EntryIndex();
      const hardState = recovered?.hardState ?? { term: 0, votedFor: undefined };
      const place = { ...this.#place, logId, lock };
      const slots = new HardStateSlots(this.#place, logId, slot);
      const fresh = { segmentId: 1, sizeBytes: this.#settings.segmentBytes };
      const writer = new LogWriter({
        place,
        options: this.#settings,
        index,
        slots,
        hardState,
        end: {
          segment: recovered ? LogSegment.existing(recovered.segment) : LogSegment.planned(place, fresh),
          offset: recovered?.offset ?? SEGMENT_HEADER_BYTES,
          crc: recovered?.crc ?? 0,
          sequence: recovered?.sequence ?? 0,
          isSealed: recovered?.isSealed ?? false,
          spare: recovered?.spare && LogSegment.existing(recovered.spare),
        },
        onFailure: (cause) => this.#lifecycle.fail(cause),
      });
      const state = { hardState, log: index.summary, configurations: recovered?.configurations ?? [], notes: noted };
      // The reported state must survive a later crash. The slot refers to durable batches only, so sync the log first.
      try {
        await writer.seal();
        await slots.record(hardState, recovered?.hardStateSequence ?? 0);
      } catch (error) {
        await writer.close();
        throw error;
      }
      const removal = new SegmentRemoval({
        place,
        firstSegmentId: recovered?.firstSegmentId ?? 1,
        readsInFlight: () => Promise.allSettled(this.#reads),
        onFailure: (cause) => this.#lifecycle.fail(cause),
      });
      removal.removeBefore(index.firstSegmentId ?? writer.segmentId);
      return { lock, logId, index, writer, removal, notes, stored: { identity: this.#identity, ...state } };
    } catch (error) {
      await lock.release();
      throw error;
    }
  }

  /** Reads the directory, and removes unfinished files of a crash. */
  async #recover(): Promise<{
    readonly identity: StoredIdentity | undefined;
    readonly recovered: RecoveredLog | undefined;
    readonly slot: HardStateSlot | undefined;
    readonly notes: NotesFile;
    readonly noted: string | undefined;
  }> {
    const names = await this.#fileSystem.list(this.#directory);
    refuseOtherLogStorage({ directory: this.#directory, names, own: identityFileName });
    const { segmentIds, unfinished } = sortNames(names);
    const identity = await readIdentity(this.#place, names);
    const recovered = await recoverLog(this.#place, segmentIds);
    const slot = await readHardStateSlots(this.#place, names);
    if (identity !== undefined) refuseOtherLog(this.#place, identity, recovered);
    refuseForgottenVote(this.#place, slot, recovered);
    for (const name of unfinished) await this.#fileSystem.remove(join(this.#directory, name));
    if (recovered !== undefined && recovered.tornBytes > 0) await this.#removeTornWrite(recovered);
    await this.#makeDurable(recovered);
    const notes = new NotesFile(this.#place);
    return { identity, recovered, slot, notes, noted: await notes.read(names) };
  }

  /** Overwrites everything after the end of the log with zeros, so that no part of it can be mistaken for a later batch. */
  async #removeTornWrite({ segment, offset, tornBytes }: RecoveredLog): Promise<void> {
    const path = join(this.#directory, segmentFileName(segment.segmentId));
    await overwrite(this.#fileSystem, { path, position: offset, bytes: new Uint8Array(tornBytes) });
    this.#settings.onEvent({ type: "tornWriteRemoved", file: path, offset, bytes: tornBytes });
  }

  /**
   * Syncs everything that the recovered state depends on, before it is reported. Readable data need not be durable: a process
   * may have ended between a write and its sync while the system still has the bytes. The seal then syncs the last segment.
   */
  async #makeDurable(recovered: RecoveredLog | undefined): Promise<void> {
    await this.#fileSystem.syncDirectory(this.#directory);
    const isUnused = recovered?.offset === SEGMENT_HEADER_BYTES;
    if (recovered === undefined || !isUnused || recovered.segment.segmentId === 1) return;
    const before = join(this.#directory, segmentFileName(recovered.segment.segmentId - 1));
    const file = await this.#fileSystem.open(before, "write");
    try {
      await file.datasync();
    } finally {
      await file.close();
    }
  }

  async #writeIdentity(stored: StoredIdentity, writer: LogWriter): Promise<void> {
    try {
      // A directory with an identity must have a log.
      await writer.ensureSegment();
      await writeIdentity(this.#place, stored);
    } catch (cause) {
      throw this.#lifecycle.fail(cause);
    }
  }
}
