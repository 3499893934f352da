// Chooses the storage adapter that `recover` and `restore` use to open a data directory.

import { quoteValue } from "@quorate/contracts/internal";
import { readdir } from "node:fs/promises";
import { files } from "@quorate/storage-file";
import { sqlite } from "@quorate/storage-sqlite";
import type { Adapters } from "../adapters.ts";
import { UsageError } from "../program/cli.ts";
import { createAdapter } from "../service/compose.ts";
import { readRecord } from "./storage-record.ts";
import {
  markedKind,
  ownTypeOf,
  type StorageType,
  type Stores,
  storageTypeOf,
  storesOf,
} from "./storages.ts";

/** The `storage` section of a configuration. */
export type StorageSection = { readonly type: string | undefined; readonly options: object };

export type SelectedStorage = {
  /** The storage adapter's key in the adapter table. */
  readonly type: string;
  /** Creates the stores for a directory without opening them. */
  create(directory: string): Promise<Stores & { readonly ownType: StorageType | undefined }>;
};

/**
 * The built-in storage adapters. The `quorate` CLI doesn't have its own adapter table, but needs to
 * work with applications that use either one.
 */
const ownRows: Adapters["storages"] = {
  file: ({ directory, options, onEvent }) => files(directory, { ...options, onEvent }),
  sqlite: ({ directory, options }) => sqlite(directory, options),
};

/**
 * Returns the storage adapter that a config section selects. As with `start`, the type defaults to
 * `file`.
 */
export function selectStorage(
  { storages }: Adapters,
  { type = "file", options }: StorageSection,
): SelectedStorage {
  const rows = new Map(Object.entries({ ...ownRows, ...storages }));
  const row = rows.get(type);
  if (row === undefined) {
    const hint =
      `Available types: ${[...rows.keys()].map(quoteValue).join(", ")}. For any other storage type, ` +
      "use the CLI of the service that provides it.";
    throw new UsageError(`unknown storage type ${quoteValue(type)}`, hint);
  }
  return {
    type,
    async create(directory) {
      const context = { directory, options, onEvent: () => {} };
      const stores = await createAdapter({ section: "storage", type }, () => row(context));
      if (!stores.storage.supports.durable) {
        const hint = "Select a durable storage type with `--storage`.";
        throw new UsageError(
          `the ${quoteValue(type)} storage loses its data when the process exits`,
          hint,
        );
      }
      const ownType = ownTypeOf(stores, directory);
      return { ...storesOf(stores.storage, stores.snapshots.store), ownType };
    },
  };
}

/**
 * Returns the storage adapter for an existing data directory. If the config section doesn't specify
 * a type, it's detected from the directory's files.
 */
export async function selectStorageOf(
  directory: string,
  adapters: Adapters,
  section: StorageSection,
): Promise<SelectedStorage> {
  if (section.type !== undefined) return selectStorage(adapters, section);
  // Ignore errors here, because they'll be reported when the directory is opened.
  const names = await readdir(directory).catch(() => []);
  const kind = markedKind(names);
  const marked = Object.keys(adapters.storages).find((type) => type === kind);
  const type = readRecord(directory)?.storage ?? marked ?? storageTypeOf(directory, names);
  return selectStorage(adapters, { ...section, type });
}
