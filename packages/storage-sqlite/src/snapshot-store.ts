// Implements the snapshot store port with SQLite. Snapshots have a database of their own, so that writing one never delays
// log entries.

import { randomUUID } from "node:crypto";
import { join } from "node:path";
import { crc32 } from "node:zlib";
import type { SnapshotReader, SnapshotStore, StoredSnapshot } from "@quorate/contracts";
import { createSnapshotStore, type SnapshotDisk, type SnapshotDraft } from "@quorate/contracts/adapter-kit";
import { checkDirectory, type SqliteSnapshotStoreOptions } from "./options.ts";
import type { SnapshotOperation } from "./snapshot-engine.ts";
import { blockBytes, type InstalledSnapshot, snapshotDatabase } from "./snapshot-format.ts";
import { WorkerLink } from "./worker-link.ts";

/**
 * Durable snapshot storage in a SQLite database, for one server. `load` creates and locks the database.
 *
 * A snapshot whose `commit` has resolved survives a crash of the process and a loss of power, provided that the disk keeps
 * data that it has confirmed.
 *
 * @throws QuorateError `QUORATE_OPTIONS_INVALID` if there is no directory.
 */
export function sqliteSnapshotStore(options: SqliteSnapshotStoreOptions): SnapshotStore {
  return openSqliteSnapshotStore(options);
}

/** Like `sqliteSnapshotStore`, with a maximum number of database pages, to simulate a full disk. */
export function openSqliteSnapshotStore(options: SqliteSnapshotStoreOptions, maxPages?: number): SnapshotStore {
  const directory = checkDirectory(options);
  const file = join(directory, snapshotDatabase.fileName);
  return createSnapshotStore(file, async () => {
    const link = new WorkerLink({ engine: "snapshots", directory, file, maxPages });
    // The worker returns this type for `load`.
    return new SnapshotTables(link, (await link.load()) as InstalledSnapshot | undefined);
  });
}

/** The blocks of a snapshot are kept while it has users: its readers, and the store while it is the latest one. */
type UsedSnapshot = { readonly snapshot: InstalledSnapshot; users: number };

class SnapshotTables implements SnapshotDisk {
  readonly found: StoredSnapshot | undefined;
  readonly blockBytes = blockBytes;
  readonly crc32 = crc32;
  readonly #link: WorkerLink;
  #latest: UsedSnapshot | undefined;
  #lastNumber: number;
  /** The first failed change. Nothing is changed after it, not even to delete blocks. */
  #failure: unknown;

  constructor(link: WorkerLink, snapshot: InstalledSnapshot | undefined) {
    this.found = snapshot?.stored;
    this.#link = link;
    this.#latest = snapshot && { snapshot, users: 1 };
    this.#lastNumber = snapshot?.key.number ?? 0;
  }

  async begin(): Promise<SnapshotDraft> {
    const key = { number: ++this.#lastNumber, id: randomUUID() };
    return {
      append: (data, blockNumber) => this.#change({ type: "block", key, blockNumber, data }),
      install: (stored) => this.#install({ key, stored }),
      discard: () => this.#change({ type: "forget", key }),
    };
  }

  async open(): Promise<SnapshotReader | undefined> {
    const used = this.#latest;
    if (used === undefined) return undefined;
    used.users += 1;
    const { snapshot } = used;
    return {
      snapshot: snapshot.stored,
      read: (offsetBytes, lengthBytes) => {
        const operation = { type: "read", snapshot, offsetBytes, lengthBytes } as const;
        // The worker returns bytes for reads.
        return this.#link.request({ type: "snapshots", operation }) as Promise<Uint8Array>;
      },
      close: async () => this.#release(used),
    };
  }

  close(): Promise<void> {
    return this.#link.close();
  }

  async #install(snapshot: InstalledSnapshot): Promise<void> {
    await this.#change({ type: "install", snapshot });
    if (this.#latest !== undefined) this.#release(this.#latest);
    this.#latest = { snapshot, users: 1 };
  }

  /** If deleting fails, the next change reports it, and the next `load` deletes the blocks. */
  #release(used: UsedSnapshot): void {
    used.users -= 1;
    if (used.users === 0) this.#change({ type: "forget", key: used.snapshot.key }).catch(() => undefined);
  }

  async #change(operation: SnapshotOperation): Promise<void> {
    if (this.#failure !== undefined) throw this.#failure;
    await this.#link.request({ type: "snapshots", operation }).catch((error: unknown) => {
      this.#failure ??= error;
      throw error;
    });
  }
}
