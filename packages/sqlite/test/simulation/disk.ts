// The disk of a member: a log in memory, and real files for the database. It can be slow, full or
// broken, and it outlives the processes that use it.

import { join } from "node:path";
import {
  type LogStorage,
  type LogWrite,
  QuorateError,
  type SnapshotStore,
} from "@quorate/contracts";
import { memoryDisk, memoryLogStorage, memorySnapshotStore } from "@quorate/memory";
import type { FileSystem, OpenFile } from "@quorate/storage-file/internal";
import { databaseStore } from "../../src/store/database-store.ts";
import { immediateFileSystem } from "../support/immediate-file-system.ts";
import type { Process } from "./process.ts";
import type { World } from "./world.ts";

export const BROKEN = "simulated: the disk of the log has failed";

export class Disk {
  readonly directory: string;
  /** The longest duration of a write to the log. */
  logMs = 2;
  /** The longest duration of a sync of a file. */
  syncMs = 3;
  isFull = false;
  /** If true, the next write to the log fails. It may take effect nevertheless. */
  isBroken = false;
  /** Called before each sync of the store, that is, during a checkpoint or a transfer. */
  onSync = (): void => {};
  readonly #world: World;
  readonly #memory = memoryDisk();

  constructor(world: World) {
    this.#world = world;
    this.directory = join(world.root, `disk-${world.unique()}`);
  }

  heal(): void {
    Object.assign(this, { logMs: 2, syncMs: 3, isFull: false, isBroken: false });
  }

  log(process: Process): LogStorage {
    const inner = memoryLogStorage(this.#memory);
    const isFull = () => this.isFull;
    let previous: Promise<unknown> = Promise.resolve();
    let hasFailed = false;
    const inOrder = <Result>(mostMs: number, work: () => Promise<Result>): Promise<Result> => {
      // As `LogStorage` requires, no call takes effect after a failed write. A compaction could
      // otherwise become durable without the term that was written before it.
      const unlessFailed = () => (hasFailed ? Promise.reject(brokenDisk()) : work());
      const done = previous.then(() =>
        process.io(this.#world.chance.between(0, mostMs), unlessFailed),
      );
      previous = done.catch(() => {});
      return done;
    };
    const writeOrBreak = async (write: LogWrite): Promise<void> => {
      if (!this.isBroken) return inner.write(write);
      this.isBroken = false;
      hasFailed = true;
      if (this.#world.chance.happens(0.5)) await inner.write(write);
      throw brokenDisk();
    };
    return {
      ...inner,
      supports: { durable: true, reservesSpace: true },
      get isDiskLow() {
        return isFull();
      },
      write: (write) => inOrder(this.logMs, () => writeOrBreak(write)),
      writeMetadata: (notes) => inOrder(0, () => inner.writeMetadata(notes)),
      read: (range) => inOrder(0, () => inner.read(range)),
      compact: (base) => inOrder(0, () => inner.compact(base)),
    };
  }

  store(process: Process): SnapshotStore {
    const store = memorySnapshotStore(this.#memory);
    const fileSystem = this.#fileSystem(process);
    return databaseStore({ directory: this.directory, store, fileSystem });
  }

  #fileSystem(process: Process): FileSystem {
    const inner = immediateFileSystem;
    const sync = (): Promise<void> => {
      this.onSync();
      return process.io(this.#world.chance.between(0, this.syncMs), async () => {});
    };
    const fileOf = (file: OpenFile): OpenFile => ({
      ...file,
      write: (bytes, position) =>
        process.io(0, async () => {
          const isGrowing = this.isFull && position + bytes.length > (await file.sizeBytes());
          if (isGrowing) throw Object.assign(new Error("no space left"), { code: "ENOSPC" });
          await file.write(bytes, position);
        }),
      truncate: (sizeBytes) => process.io(0, () => file.truncate(sizeBytes)),
      datasync: sync,
      sync,
    });
    return {
      ...inner,
      open: (path, mode) => process.io(0, async () => fileOf(await inner.open(path, mode))),
      rename: (step) => process.io(0, () => inner.rename(step)),
      remove: (path) => process.io(0, () => inner.remove(path)),
      syncDirectory: sync,
    };
  }
}

function brokenDisk(): QuorateError {
  return new QuorateError({ code: "QUORATE_STORAGE_FAILED", message: BROKEN });
}
