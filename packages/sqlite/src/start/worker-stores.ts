// The stores of a node with a database. The worker thread imports this file by its URL.

import { type LogStorage, QuorateError, type SnapshotStore } from "@quorate/contracts";
import { databaseStore } from "../store/database-store.ts";

type Stores = {
  readonly storage: LogStorage;
  readonly snapshots: { readonly store: SnapshotStore };
};

type Options = {
  /** The directory of the database's files. */
  readonly directory: string;
  /** The result of the option `storage`. */
  readonly stores: Stores | LogStorage;
  /** The result of the option `snapshots.store`. */
  readonly store: SnapshotStore | undefined;
};

/** Returns the user's stores, with the files of the database added to the snapshot store. */
export function storesWithDatabase({ directory, stores, ...given }: Options): Stores {
  const storage = "storage" in stores ? stores.storage : stores;
  const store = given.store ?? ("storage" in stores ? stores.snapshots.store : undefined);
  if (store !== undefined) {
    return { storage, snapshots: { store: databaseStore({ directory, store }) } };
  }
  throw new QuorateError({
    code: "QUORATE_OPTIONS_INVALID",
    message: "a database needs a snapshot store, but the option storage has only a log",
    hint: "set snapshots.store too, or remove storage",
    details: { option: "snapshots.store" },
  });
}
