// Describes the two built-in storage adapters, whose file layouts the CLI understands. Any other
// adapter is only accessed through the storage interfaces (see selected-storage.ts).

import type { LogStorage, SnapshotStore } from "@quorate/contracts";
import { markerFileName } from "@quorate/contracts/adapter-kit";
import { originOf } from "@quorate/contracts/internal";
import type { NodeStores } from "@quorate/raft";
import { fileLogStorage, fileSnapshotStore } from "@quorate/storage-file";
import { sqliteLogStorage, sqliteSnapshotStore } from "@quorate/storage-sqlite";
import { UsageError } from "../program/cli.ts";
import { readRecord } from "./storage-record.ts";

// Re-exported for the commands that inspect a data directory.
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
 * The file names used by each storage adapter. An adapter refuses to open a data directory that
 * contains another adapter's `identity` file.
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
 * Recognizes log and snapshot files in a data directory. If none of the `identities` files is
 * present, neither built-in storage adapter has used the directory.
 */
export const storeFiles = {
  isOne: (name: string): boolean =>
    Object.values(filesOfStorage).some(({ names }) => names.test(name)),
  identities: Object.values(filesOfStorage).map(({ identity }) => identity) as readonly string[],
};

/** Returns the storage type, built-in or third-party, whose marker file appears in `names`. */
export function markedKind(names: readonly string[]): string | undefined {
  return names.flatMap((name) => /^raft-log\.([a-z\d]+)$/.exec(name)?.[1] ?? []).at(-1);
}

/** Returns true if `names` includes a third-party storage adapter's marker file. */
export function hasOtherMarker(names: readonly string[]): boolean {
  const kind = markedKind(names);
  return kind !== undefined && !Object.hasOwn(filesOfStorage, kind);
}

/**
 * Detects which built-in storage adapter wrote a directory. Throws for any other adapter rather
 * than reporting that there's no data, which might lead an operator to delete the directory.
 */
export function storageTypeOf(directory: string, names: readonly string[]): StorageType {
  const kind = readRecord(directory)?.storage ?? markedKind(names);
  const type = storageTypes.find((each) => each === kind);
  if (type !== undefined) return type;
  // If the directory is empty or the marker file is missing, let the file storage report the
  // problem.
  if (kind === undefined && (names.length === 0 || names.some(storeFiles.isOne))) return "file";
  const found =
    kind === undefined
      ? "files that don't belong to any known storage type"
      : `data from the "${kind}" storage`;
  throw new UsageError(
    `"${directory}" contains ${found}, which this command can't read`,
    "Check that this is a node's data directory, and don't delete it. For other storage types, " +
      "run `recover` from the CLI of the service that provides the storage, passing `--storage` " +
      'or `--config`. The `log show` and `log verify` commands only support the "file" storage.',
  );
}

/**
 * Returns the storage type if these are unwrapped built-in stores located in `directory`. We can't
 * rely on the adapter table's key, because an application can register any adapter under any key.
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
