// The two storages whose files the command line knows. It uses any other storage only through its
// ports: see selected-storage.ts.

import type { LogStorage, SnapshotStore } from "@quorate/contracts";
import { markerFileName } from "@quorate/contracts/adapter-kit";
import { originOf } from "@quorate/contracts/internal";
import type { NodeStores } from "@quorate/raft";
import { fileLogStorage, fileSnapshotStore } from "@quorate/storage-file";
import { sqliteLogStorage, sqliteSnapshotStore } from "@quorate/storage-sqlite";
import { UsageError } from "../program/cli.ts";
import { readRecord } from "./storage-record.ts";

// For commands that inspect a data directory.
export {
  type Corruption,
  inspectFileLog,
  inspectFileSnapshots,
  type LogReport,
  type ReportedEntry,
  type SegmentReport,
  type SnapshotReport,
} from "@quorate/storage-file";
export { checkNoWalIsMissing, DatabaseFolder } from "@quorate/storage-file/internal";

const storageTypes = ["file", "sqlite"] as const;
export type StorageType = (typeof storageTypes)[number];

/**
 * The names of the files of each storage. A storage rejects a data directory that contains the
 * `identity` file of another storage.
 */
export const filesOfStorage: Readonly<
  Record<StorageType, { readonly identity: string; readonly names: RegExp }>
> = {
  file: {
    identity: markerFileName("file"),
    names:
      /^(raft-log\.file|hard-state\.bin|metadata\.bin|segment-\d+\.log|snapshot-\d+[\d-]*\.(bin|tmp))(\.tmp)?$/,
  },
  sqlite: { identity: markerFileName("sqlite"), names: /^(raft-log|snapshots)\.sqlite(-[a-z]+)?$/ },
};

/**
 * Recognizes the files of the log and of the snapshots in a data directory. Neither storage has
 * used a directory without one of the `identities`.
 */
export const storeFiles = {
  isOne: (name: string): boolean =>
    Object.values(filesOfStorage).some(({ names }) => names.test(name)),
  identities: Object.values(filesOfStorage).map(({ identity }) => identity) as readonly string[],
};

/** Returns the kind of storage, ours or not, that has left its marker among these files. */
export function markedKind(names: readonly string[]): string | undefined {
  return names.flatMap((name) => /^raft-log\.([a-z\d]+)$/.exec(name)?.[1] ?? []).at(-1);
}

/** True if a storage that is not one of our own has left its marker among these files. */
export function hasOtherMarker(names: readonly string[]): boolean {
  const kind = markedKind(names);
  return kind !== undefined && !Object.hasOwn(filesOfStorage, kind);
}

/**
 * Returns the storage that has written a directory with these files. Throws for any other storage,
 * because an operator who is told that a directory has no data may delete it.
 */
export function storageTypeOf(directory: string, names: readonly string[]): StorageType {
  const kind = readRecord(directory)?.storage ?? markedKind(names);
  const type = storageTypes.find((each) => each === kind);
  if (type !== undefined) return type;
  // The file storage reports an empty directory, and the loss of its own marker.
  if (kind === undefined && (names.length === 0 || names.some(storeFiles.isOne))) return "file";
  const found = kind === undefined ? "files of no known storage" : `the storage "${kind}"`;
  throw new UsageError(
    `${directory} contains ${found}; this command cannot read that data`,
    "Check that this is the data directory of a node, and keep it. " +
      "For another storage, run recover with the command of its service, and with --storage or " +
      "--config. The commands log show and log verify read only the storage file.",
  );
}

/**
 * Returns the type of stores that are our own, unwrapped, and in this directory. The key of their
 * row does not tell, because a program may give any key to any storage.
 */
export function ownTypeOf(
  { storage, snapshots }: NodeStores,
  directory: string,
): StorageType | undefined {
  const isCreatedBy = (name: string, store: object): boolean => {
    const origin = originOf(store);
    return origin?.export === name && Object(origin.options).directory === directory;
  };
  return storageTypes.find(
    (type) =>
      isCreatedBy(`${type}LogStorage`, storage) &&
      isCreatedBy(`${type}SnapshotStore`, snapshots.store),
  );
}

export type Stores = AsyncDisposable & {
  readonly storage: LogStorage;
  readonly snapshots: SnapshotStore;
};

/** Creates the stores for a directory without opening them. */
export function storesIn(type: StorageType, directory: string): Stores {
  switch (type) {
    case "file":
      return storesOf(fileLogStorage({ directory }), fileSnapshotStore({ directory }));
    case "sqlite":
      return storesOf(sqliteLogStorage({ directory }), sqliteSnapshotStore({ directory }));
  }
}

export function storesOf(storage: LogStorage, snapshots: SnapshotStore): Stores {
  const close = async (): Promise<void> => {
    await Promise.allSettled([storage.close(), snapshots.close()]);
  };
  return { storage, snapshots, [Symbol.asyncDispose]: close };
}
