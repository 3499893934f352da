// Suspends a member's store at a precise step of a checkpoint or snapshot transfer. This file runs
// in the member's worker thread. See docs/reference/sqlite-format.md for the numbered steps.
//
// The kernel is free to write a change to disk at any time before it's fsynced. Steps 4 to 6
// simulate this by fsyncing the latest change before stopping, because that's the only case in
// which a missing earlier fsync would lose data.

import { basename, dirname } from "node:path";
import type { SnapshotStore } from "@quorate/contracts";
import type { FileSystem, OpenFile } from "@quorate/storage-file/internal";

export const checkpointSteps = [
  "1: a part of the journal is written",
  "2: the journal is synced",
  "3: the snapshot has its name, which is not synced",
  "3: the snapshot is committed",
  "4: a part of the journal is copied",
  "5: the file is cut",
  "6: the journal is deleted",
] as const;

export type Step = (typeof checkpointSteps)[number] | "a part of a database is received";

export class Stops {
  readonly #onStopped: () => void;
  #step: Step | undefined;
  #released = Promise.withResolvers<void>();
  #isCommitting = false;
  /** True from when a snapshot is committed until the next one starts. */
  #isCommitted = false;

  constructor(onStopped: () => void) {
    this.#onStopped = onStopped;
  }

  /** Resumes the store if it's suspended, and sets the next step to stop at. */
  set(step: Step | undefined): void {
    this.#released.resolve();
    this.#released = Promise.withResolvers();
    this.#step = step;
  }

  /** Patches `fileSystem` in place, because `openDatabase` doesn't accept a custom file system. */
  watchFiles(fileSystem: FileSystem): void {
    const real = { ...fileSystem };
    fileSystem.open = async (path, mode) =>
      this.#watchFile(basename(path), await real.open(path, mode));
    fileSystem.rename = async (names) => {
      await real.rename(names);
      const isSnapshot = this.#isCommitting && basename(names.to).includes("snap");
      if (isSnapshot) await this.#pass("3: the snapshot has its name, which is not synced");
    };
    fileSystem.remove = async (path) => {
      await real.remove(path);
      if (!basename(path).startsWith("journal-")) return;
      await this.#pass("6: the journal is deleted", () => real.syncDirectory(dirname(path)));
    };
  }

  watchStore(store: SnapshotStore): SnapshotStore {
    return {
      load: () => store.load(),
      openLatest: () => store.openLatest(),
      close: () => store.close(),
      create: async (position) => {
        this.#isCommitted = false;
        const writer = await store.create(position);
        return {
          get sizeBytes() {
            return writer.sizeBytes;
          },
          write: (chunk) => writer.write(chunk),
          abort: () => writer.abort(),
          commit: (expected) => this.#commit(() => writer.commit(expected)),
        };
      },
    };
  }

  async #commit<Stored>(commit: () => Promise<Stored>): Promise<Stored> {
    await this.#pass("2: the journal is synced");
    this.#isCommitting = true;
    const stored = await commit().finally(() => {
      this.#isCommitting = false;
    });
    this.#isCommitted = true;
    await this.#pass("3: the snapshot is committed");
    return stored;
  }

  #watchFile(name: string, file: OpenFile): OpenFile {
    const isDatabase = /^database-\d+\.sqlite$/.test(name);
    const sync = () => file.sync();
    return {
      read: (target, position) => file.read(target, position),
      datasync: () => file.datasync(),
      sizeBytes: () => file.sizeBytes(),
      close: () => file.close(),
      sync,
      write: async (bytes, position) => {
        await file.write(bytes, position);
        if (name.startsWith("journal-")) await this.#pass("1: a part of the journal is written");
        if (name.startsWith("received-")) await this.#pass("a part of a database is received");
        const isCopy = isDatabase && this.#isCommitted;
        if (isCopy) await this.#pass("4: a part of the journal is copied", sync);
      },
      truncate: async (sizeBytes) => {
        await file.truncate(sizeBytes);
        if (isDatabase && this.#isCommitted) await this.#pass("5: the file is cut", sync);
      },
    };
  }

  async #pass(step: Step, beforeStop?: () => Promise<void>): Promise<void> {
    if (step !== this.#step) return;
    const released = this.#released.promise;
    await beforeStop?.();
    this.#onStopped();
    await released;
  }
}
