// Implements the port `LogStorage` in a directory. Start reading here: `load` locks the directory
// and recovers the log (recovery.ts), `write` goes to log-writer.ts, and `read` to log-reader.ts.
//
// After a failure of the disk, every call rejects until the directory is opened again.

import { randomBytes } from "node:crypto";
import { join } from "node:path";
import {
  codeOf,
  type Entry,
  type EntryId,
  fullCodeOf,
  type LogRange,
  type LogStorage,
  type LogWrite,
  type StoredState,
  type StoreIdentity,
} from "@quorate/contracts";
import {
  alreadyInitialised,
  checkBase,
  checkStorageKind,
  checkWrite,
  portable,
  StoreLifecycle,
} from "@quorate/contracts/adapter-kit";
import type { EntryIndex } from "./entry-index.ts";
import {
  type FileSystem,
  loadLocked,
  type LockedPlace,
  nodeFileSystem,
  numbersIn,
  overwrite,
} from "../disk/file-system.ts";
import { type TrackedFileSystem, trackingFiles } from "../disk/tracked-files.ts";
import { waitingForDescriptors } from "../disk/waiting-for-descriptors.ts";
import { hexOf } from "../bytes.ts";
import { LOG_ID_BYTES } from "./format.ts";
import { HardStateSlots, readHardStateSlots, checkLogAgainstSlot } from "./hard-state-slots.ts";
import {
  readIdentity,
  checkLogAgainstIdentity,
  storageKind,
  writeIdentity,
} from "./identity-file.ts";
import { readEntries } from "./log-reader.ts";
import { LogWriter } from "./log-writer.ts";
import { MetadataFile } from "./metadata-file.ts";
import { checkOptions, type FileLogStorageOptions, type LogSettings } from "../options.ts";
import { type RecoveredLog, Recovery } from "./recovery.ts";
import {
  type LogPlace,
  removeSegment,
  segmentName,
  unfinishedSegmentName,
} from "./segment-files.ts";

/**
 * Returns a durable log storage in a directory, for one node. `load` creates and locks the
 * directory.
 *
 * A resolved `write` survives a crash of the process and a loss of power, provided that the disk
 * keeps the data that it has reported as synced.
 *
 * @throws QuorateError `QUORATE_OPTIONS_INVALID` if an option is out of its bounds.
 */
export function fileLogStorage(options: FileLogStorageOptions): LogStorage {
  const origin = { meta: import.meta, file: "file-log-storage", export: "fileLogStorage", options };
  return portable(openFileLogStorage(options, nodeFileSystem), origin);
}

/** Like `fileLogStorage`, but on the given file system. Tests use it to inject faults. */
export function openFileLogStorage(
  options: FileLogStorageOptions,
  fileSystem: FileSystem,
): LogStorage {
  return new FileLogStorage(checkOptions(options), fileSystem);
}

/** The state after a successful `load`. */
type LoadedLog = {
  readonly stored: StoredState;
  readonly place: LogPlace;
  readonly index: EntryIndex;
  readonly writer: LogWriter;
  readonly metadata: MetadataFile;
};

class FileLogStorage implements LogStorage {
  readonly supports = { durable: true, reservesSpace: true };
  readonly #settings: LogSettings;
  readonly #fileSystem: TrackedFileSystem;
  readonly #lifecycle: StoreLifecycle<LoadedLog>;
  // The reads in progress. A segment is not deleted while a read may still open it.
  readonly #reads = new Set<Promise<unknown>>();
  #identity: StoreIdentity | undefined;
  #initialising: Promise<void> | undefined;
  /** The oldest existing segment. */
  #firstSegmentId = 1;
  /**
   * The deletion of compacted segments. The promise stays rejected after a failure, because
   * deleting a later segment would leave a gap in the log.
   */
  #removal = Promise.resolve();

  constructor(settings: LogSettings, fileSystem: FileSystem) {
    this.#settings = settings;
    this.#lifecycle = new StoreLifecycle(settings.directory);
    this.#fileSystem = trackingFiles(waitingForDescriptors(fileSystem, this.#lifecycle.signal));
  }

  /** Keeps Vue from wrapping this object in a proxy, which has no private fields. */
  get [Symbol.toStringTag](): string {
    return "FileLogStorage";
  }

  get directory(): string {
    return this.#settings.directory;
  }

  get isDiskLow(): boolean {
    return this.#lifecycle.loaded?.writer.supply.isDiskLow === true;
  }

  get freeBytes(): number | undefined {
    return this.#lifecycle.loaded?.writer.freeBytes;
  }

  async load(): Promise<StoredState> {
    const place = { fileSystem: this.#fileSystem, directory: this.#settings.directory };
    const open = () => loadLocked(place, "lock", (locked) => this.#load(locked));
    const { stored } = await this.#lifecycle.load(open);
    return stored;
  }

  async initialise(identity: StoreIdentity): Promise<void> {
    const { writer, place } = this.#lifecycle.use();
    if (this.#identity !== undefined) throw alreadyInitialised(this.#identity);
    this.#identity = identity;
    // Create the first segment before the identity. Otherwise a crash between the two steps would
    // leave an identity without a log, which `load` rejects as a lost log.
    this.#initialising = writer
      .ensureSegment()
      .then(() => writeIdentity(place, { identity, logId: hexOf(place.logId) }));
    await this.#initialising.catch((cause: unknown) => Promise.reject(this.#fail(cause)));
  }

  // This method is not `async`, so that all writes of a group share one promise.
  write(write: LogWrite): Promise<void> {
    try {
      const { writer, index } = this.#lifecycle.use();
      checkWrite(index, write);
      return writer.write(write);
    } catch (error) {
      return Promise.reject(error);
    }
  }

  async writeMetadata(metadata: string): Promise<void> {
    const log = this.#lifecycle.use();
    try {
      await log.metadata.write(metadata);
    } catch (error) {
      throw fullCodeOf(error) === "QUORATE_STORAGE_REJECTED/invalidWrite"
        ? error
        : this.#fail(error);
    }
  }

  async read(range: LogRange): Promise<readonly Entry[]> {
    const reading = readEntries(this.#lifecycle.use(), range);
    this.#reads.add(reading);
    try {
      return await reading;
    } catch (error) {
      if (codeOf(error) !== "QUORATE_OUT_OF_RANGE") this.#fail(error);
      throw error;
    } finally {
      this.#reads.delete(reading);
    }
  }

  compact(base: EntryId): Promise<void> {
    try {
      const { writer } = this.#lifecycle.use();
      checkBase(base);
      return writer.compact(base);
    } catch (error) {
      return Promise.reject(error);
    }
  }

  findLostFile(): string | undefined {
    return this.#fileSystem.findLostFile();
  }

  close(): Promise<void> {
    return this.#lifecycle.close(async ({ writer, metadata, place }) => {
      await this.#initialising?.catch(() => undefined);
      await writer.close();
      await metadata.close();
      await this.#removal.catch(() => undefined);
      await place.lock.release();
    });
  }

  async #load(locked: LockedPlace): Promise<LoadedLog> {
    const { fileSystem, directory } = locked;
    const names = await fileSystem.list(directory);
    checkStorageKind({ directory, names, kind: storageKind });
    const identity = await readIdentity(locked, names);
    const recovery = new Recovery(locked, names);
    const slot = await readHardStateSlots(locked, names);
    const log = await recovery.run(slot?.base.index);
    checkLogAgainstIdentity(locked, identity, log);
    checkLogAgainstSlot(locked, slot, log);
    await this.#repair(locked, names, log);

    const { index, hardState, hardStateSequence, configurations } = recovery.replay;
    const place = { ...locked, logId: log?.logId ?? slot?.logId ?? randomBytes(LOG_ID_BYTES) };
    const slots = new HardStateSlots(place, place.logId, slot);
    const onFailure = (cause: unknown) => this.#fail(cause);
    const onCompacted = (neededId: number) => this.#removeSegments(place, neededId);
    const parts = { place, settings: this.#settings, index, slots, onFailure, onCompacted };
    const writer = new LogWriter(parts, hardState, log);
    const metadata = new MetadataFile(place, writer.supply);
    let storedMetadata: string | undefined;
    try {
      storedMetadata = await metadata.read(names);
      // Make the recovered state durable before it is reported. The slot may lack the last vote, if
      // the process crashed between writing the log and writing the slot.
      await slots.persistAgain();
    } catch (error) {
      await Promise.all([metadata.close(), slots.close()]);
      throw error;
    }
    try {
      await writer.seal();
      await slots.record(hardState, hardStateSequence);
    } catch (error) {
      await Promise.all([metadata.close(), writer.close()]);
      throw error;
    }
    this.#identity = identity?.identity;
    this.#firstSegmentId = log?.firstSegmentId ?? 1;
    this.#removeSegments(place, writer.neededSegmentId);
    // Append the record of an early compaction if the log lacks it. Do not wait: the record may
    // need disk space, and the slot has already made the compaction durable. A failure reaches
    // `onFailure`.
    if (slot !== undefined) void writer.compact(slot.base);
    const kept = configurations.filter((entry) => index.has(entry));
    const stored = {
      identity: this.#identity,
      hardState,
      log: index.summary,
      configurations: kept,
      metadata: storedMetadata,
    };
    return { stored, place, index, writer, metadata };
  }

  /**
   * Removes the remains of a crash, and makes the recovered log durable.
   *
   * Data that can be read may exist only in the page cache: the previous process may have crashed
   * between a write and its sync. If this node acknowledged such entries and then lost power,
   * they would be gone.
   *
   * A new sync is not enough. After a failed sync, Linux marks the pages as clean and never writes
   * them. So the last group is written again.
   */
  async #repair(
    place: LockedPlace,
    names: readonly string[],
    log: RecoveredLog | undefined,
  ): Promise<void> {
    const { fileSystem, directory } = place;
    for (const name of names) {
      if (unfinishedSegmentName.test(name)) await fileSystem.remove(join(directory, name));
    }
    // A segment may have been renamed just before the crash. Without this sync, a loss of power
    // could undo the rename and remove the entries that are written to the segment from now on.
    await fileSystem.syncDirectory(directory);
    if (log === undefined) return;
    if (log.lastGroup !== undefined) await overwrite(fileSystem, log.lastGroup);
    const { segment, offset } = log.end;
    if (log.tornBytes > 0) {
      // Erase the torn write. Otherwise a shorter write at the same offset would leave parts of it
      // in place, and the next recovery could mistake them for later batches.
      await overwrite(fileSystem, {
        path: segment.path,
        position: offset,
        bytes: new Uint8Array(log.tornBytes),
      });
      this.#settings.onEvent({
        type: "tornWriteRemoved",
        file: segment.path,
        offset,
        bytes: log.tornBytes,
      });
    }
    // Keep only one spare segment. On a full disk, the other spares could occupy the space that is
    // needed to create them again. The newest is deleted first, so that a crash leaves no gap.
    for (const segmentId of numbersIn(names, segmentName).toReversed()) {
      if (segmentId > segment.segmentId + 1) await removeSegment(place, segmentId);
    }
  }

  /**
   * Deletes the segments before `neededId` in the background, oldest first.
   *
   * Each deletion is durable before the next begins. Otherwise a loss of power could bring back an
   * older segment without its successor, and recovery would reject the gap as corruption.
   */
  #removeSegments(place: LockedPlace, neededId: number): void {
    const remove = async (): Promise<void> => {
      for (; this.#firstSegmentId < neededId; this.#firstSegmentId += 1) {
        await Promise.allSettled(this.#reads);
        await removeSegment(place, this.#firstSegmentId);
      }
    };
    this.#removal = this.#removal.then(remove);
    this.#removal.catch((cause: unknown) => this.#fail(cause));
  }

  /** Fails the store, and rejects the calls that wait for disk space. Returns their error. */
  #fail(cause: unknown): Error {
    this.#lifecycle.loaded?.writer.supply.close();
    return this.#lifecycle.fail(cause);
  }
}
