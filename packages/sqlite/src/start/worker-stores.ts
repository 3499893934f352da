// Builds the log and snapshot stores for a node that has a database. The worker thread imports this
// file by URL.

import type { LogStorage, SnapshotStore } from "@quorate/contracts";
import { invalidOption } from "@quorate/contracts/adapter-kit";
import { databaseStore } from "../store/database-store.ts";

type Stores = {
  readonly storage: LogStorage;
  readonly snapshots: { readonly store: SnapshotStore };
};

type Options = {
  /** The directory that holds the database files. */
  readonly directory: string;
  /** The storage created from the `storage` option. */
  readonly stores: Stores | LogStorage;
  /** The snapshot store created from the `snapshots.store` option. */
  readonly store: SnapshotStore | undefined;
};

/**
 * Returns the user's stores, with the snapshot store wrapped so that it also manages the database
 * files.
 */
export function storesWithDatabase({ directory, stores, ...given }: Options): Stores {
  const storage = "storage" in stores ? stores.storage : stores;
  const store = given.store ?? ("storage" in stores ? stores.snapshots.store : undefined);
  if (store !== undefined) {
    return { storage, snapshots: { store: databaseStore({ directory, store }) } };
  }
  const message =
    "a database requires a snapshot store, but the `storage` option only provides a log";
  const hint = "set `snapshots.store` as well, or remove the `storage` option";
  throw invalidOption(message, hint, "snapshots.store");
}
