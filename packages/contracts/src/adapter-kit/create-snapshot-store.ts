// Builds a `SnapshotStore` on top of simple block storage. It takes care of what every adapter
// would otherwise have to implement: call ordering, validation, checksums and failure handling.

import { codeOf } from "../errors.ts";
import { serialQueue } from "../internal/serial-queue.ts";
import { checkContent, checkNotStale, guardReader } from "../internal/snapshot-guards.ts";
import * as schema from "./schema.ts";
import { isCount } from "./whole-number.ts";
import type {
  ChecksummedSnapshot,
  SnapshotPosition,
  SnapshotReader,
  SnapshotStore,
  SnapshotWriter,
} from "../snapshot-store.ts";
import { crc32 } from "./crc32.ts";
import { storeClosed, writeRejected } from "./store-errors.ts";
import { StoreLifecycle } from "./store-lifecycle.ts";

/**
 * The persistence layer that you supply to `createSnapshotStore`. Calls to `begin`, `open` and
 * `install` never overlap.
 *
 * Any error puts the whole store into a failed state, with two exceptions: `QUORATE_STORAGE_FULL`
 * only discards the draft being written, and `QUORATE_SNAPSHOT_CORRUPT` only fails the current
 * read.
 */
export type SnapshotDisk = {
  /**
   * The latest snapshot found while loading the disk, if any. It must already have been verified.
   */
  readonly found: ChecksummedSnapshot | undefined;
  /**
   * The size of every block except the last. By default, each chunk that's written becomes one
   * block.
   */
  readonly blockBytes?: number;
  /** Starts a new snapshot. Multiple drafts may be in progress at once. */
  begin(position: SnapshotPosition): Promise<SnapshotDraft>;
  /**
   * Opens the latest snapshot. The reader's `read` method is only called with non-empty ranges that
   * are within bounds.
   */
  open(): Promise<SnapshotReader | undefined>;
  /** See `LogStorage.findLostFile`. */
  findLostFile?(): string | undefined;
  /** Releases all resources. Called once all drafts and readers are finished. */
  close?(): Promise<void>;
};

/**
 * A snapshot that's still being written. Every draft is eventually either installed or discarded.
 */
export type SnapshotDraft = {
  /**
   * Stores the next block. Block numbers start at 0, and it's safe to retain the block's buffer.
   */
  append(block: Uint8Array, blockNumber: number): Promise<void>;
  /**
   * Called before `install`. Do slow work such as fsync here, because `install` blocks other calls
   * to the store and this method doesn't.
   */
  finish?(stored: ChecksummedSnapshot): Promise<void>;
  /** Atomically and durably makes this draft the latest snapshot. */
  install(stored: ChecksummedSnapshot): Promise<void>;
  /**
   * Deletes the draft's blocks. Errors are ignored, because unfinished snapshots have to be cleaned
   * up the next time the disk is loaded anyway.
   */
  discard(): Promise<void>;
};

/**
 * Creates a `SnapshotStore` on top of a `SnapshotDisk`.
 *
 * @param path Identifies the store in error messages.
 * @param load Opens the disk. Called once, by the store's own `load` method. The `closing` signal
 *   is aborted when the store starts to close.
 */
export function createSnapshotStore(
  path: string,
  load: (closing: AbortSignal) => Promise<SnapshotDisk>,
): SnapshotStore {
  schema.checkArgument(schema.string, "path", path);
  schema.checkArgument(schema.callback, "load", load);
  return new DiskSnapshotStore(path, load);
}

const maxConfigurationBytes = 1_000_000;
const maxIdLength = 256;

class DiskSnapshotStore implements SnapshotStore {
  readonly #path: string;
  readonly #load: (closing: AbortSignal) => Promise<SnapshotDisk>;
  readonly #lifecycle: StoreLifecycle<SnapshotDisk>;
  readonly #inTurn = serialQueue();
  /** Cleanup functions for all open writers and readers, so that `close` can shut them down. */
  readonly #closers = new Set<() => Promise<void>>();
  #latestIndex = 0;

  constructor(path: string, load: (closing: AbortSignal) => Promise<SnapshotDisk>) {
    this.#path = path;
    this.#load = load;
    this.#lifecycle = new StoreLifecycle(path);
  }

  /**
   * Stops Vue from wrapping this object in a reactive proxy, which would break access to private
   * fields.
   */
  get [Symbol.toStringTag](): string {
    return "DiskSnapshotStore";
  }

  async load(): Promise<ChecksummedSnapshot | undefined> {
    const { found } = await this.#lifecycle.load(() => this.#load(this.#lifecycle.signal));
    this.#latestIndex = found?.index ?? 0;
    return found;
  }

  create(position: SnapshotPosition): Promise<SnapshotWriter> {
    return this.#inTurn(async () => {
      const disk = this.#lifecycle.use();
      checkPosition(position);
      checkNotStale(position.index, this.#latestIndex);
      const draft = await this.#orFail(disk.begin(position));
      return this.#writer(position, draft, new Blocks(disk, draft));
    });
  }

  openLatest(): Promise<SnapshotReader | undefined> {
    return this.#inTurn(async () => {
      const source = await this.#orFail(this.#lifecycle.use().open());
      return source && this.#reader(source);
    });
  }

  findLostFile(): string | undefined {
    return this.#lifecycle.loaded?.findLostFile?.();
  }

  close(): Promise<void> {
    return this.#lifecycle.close(async (disk) => {
      // Let any calls that are already queued finish first.
      await this.#inTurn(async () => undefined);
      // If a writer is in the middle of a commit, aborting it waits for the commit to finish.
      await Promise.all([...this.#closers].map((close) => close()));
      await disk.close?.();
    });
  }

  #writer(position: SnapshotPosition, draft: SnapshotDraft, blocks: Blocks): SnapshotWriter {
    const inTurn = serialQueue();
    const abort = (): Promise<void> => inTurn(discard);
    const discard = async (): Promise<void> => {
      if (this.#closers.has(abort)) await draft.discard().catch(() => undefined);
      this.#closers.delete(abort);
    };
    // Runs the writer's calls one at a time. If any call fails, the draft is discarded and the
    // writer can't be used again.
    const step = <Result>(work: () => Promise<Result>): Promise<Result> =>
      inTurn(async () => {
        this.#lifecycle.use();
        if (!this.#closers.has(abort)) throw storeClosed(this.#path);
        return work().catch(async (error: unknown) => {
          await discard();
          throw error;
        });
      });
    const commit: SnapshotWriter["commit"] = async (expected) => {
      const stored = { ...position, sizeBytes: blocks.sizeBytes, checksum: blocks.checksum };
      const file = `The snapshot at index ${position.index} for "${this.#path}"`;
      checkContent(file, stored, expected);
      await this.#orFail(blocks.flush().then(() => draft.finish?.(stored)));
      await this.#inTurn(async () => {
        if (this.#lifecycle.failure !== undefined) throw this.#lifecycle.failure;
        checkNotStale(stored.index, this.#latestIndex);
        // Never discard the draft after this point, because even a failed install may have taken
        // effect.
        await this.#orFail(draft.install(stored)).finally(() => this.#closers.delete(abort));
        this.#latestIndex = stored.index;
      });
      return stored;
    };
    this.#closers.add(abort);
    return {
      get sizeBytes() {
        return blocks.sizeBytes;
      },
      write: (chunk) => step(() => this.#orFail(blocks.add(chunk))),
      commit: (expected) => step(() => commit(expected)),
      abort,
    };
  }

  #reader(source: SnapshotReader): SnapshotReader {
    // Corruption only affects this snapshot. Keep the store usable so that a new snapshot can
    // replace the corrupted one.
    const onError = (error: unknown) =>
      codeOf(error) === "QUORATE_SNAPSHOT_CORRUPT" ? error : this.#lifecycle.fail(error);
    const owner = { path: this.#path, lifecycle: this.#lifecycle, closers: this.#closers, onError };
    return guardReader(source, owner);
  }

  /** Marks the whole store as failed if `work` rejects, unless the disk is just full. */
  #orFail<Result>(work: Promise<Result>): Promise<Result> {
    return work.catch((error: unknown) => {
      throw codeOf(error) === "QUORATE_STORAGE_FULL" ? error : this.#lifecycle.fail(error);
    });
  }
}

/** Regroups arbitrarily sized chunks into blocks and appends them to a draft. */
class Blocks {
  sizeBytes = 0;
  checksum = 0;
  readonly #disk: SnapshotDisk;
  readonly #draft: SnapshotDraft;
  #block: Uint8Array | undefined;
  #filledBytes = 0;
  #count = 0;

  constructor(disk: SnapshotDisk, draft: SnapshotDraft) {
    this.#disk = disk;
    this.#draft = draft;
  }

  async add(chunk: Uint8Array): Promise<void> {
    const { blockBytes } = this.#disk;
    if (chunk.length === 0) return;
    this.checksum = crc32(chunk, this.checksum);
    this.sizeBytes += chunk.length;
    const isWholeBlock = this.#filledBytes === 0 && chunk.length === blockBytes;
    if (blockBytes === undefined || isWholeBlock) {
      await this.#append(chunk);
      return;
    }
    for (let at = 0; at < chunk.length;) {
      const taken = chunk.subarray(at, at + blockBytes - this.#filledBytes);
      this.#block ??= new Uint8Array(blockBytes);
      this.#block.set(taken, this.#filledBytes);
      this.#filledBytes += taken.length;
      at += taken.length;
      if (this.#filledBytes === blockBytes) await this.flush();
    }
  }

  async flush(): Promise<void> {
    const block = this.#block?.subarray(0, this.#filledBytes);
    this.#block = undefined;
    this.#filledBytes = 0;
    if (block !== undefined) await this.#append(block);
  }

  #append(block: Uint8Array): Promise<void> {
    const blockNumber = this.#count;
    this.#count += 1;
    return this.#draft.append(block, blockNumber);
  }
}

function checkPosition({ clusterId, index, term, configuration }: SnapshotPosition): void {
  if (typeof clusterId !== "string" || clusterId === "" || clusterId.length > maxIdLength) {
    throw writeRejected(`a snapshot's cluster ID must be 1 to ${maxIdLength} characters long`);
  }
  if (!Number.isSafeInteger(index) || !isCount(term)) {
    throw writeRejected(`index ${index}, term ${term} is not a valid snapshot position`);
  }
  if (new TextEncoder().encode(JSON.stringify(configuration)).length > maxConfigurationBytes) {
    throw writeRejected(`the configuration is larger than ${maxConfigurationBytes} bytes`);
  }
}
