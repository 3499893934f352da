// Validates, unpacks and closes the stores passed to `recoverCluster` and `restoreCluster`.

import { type LogStorage, QuorateError, type SnapshotStore } from "@quorate/contracts";
import { schema } from "@quorate/contracts/adapter-kit";
import { closeAfter, closeAll } from "../errors.ts";
import { snapshotStoreSchema, storageSchema } from "../callers/arguments.ts";
import type { Stores } from "./new-cluster.ts";

/**
 * A node's stores, which must not have been loaded yet. Pass one of these:
 *
 * - The result of `files(directory)` or `sqlite(directory)`.
 * - `{ storage, snapshots: { store: machine.snapshots } }` for a `DurableStateMachine`.
 * - Just the log storage, if the node doesn't have a snapshot store.
 */
export type RecoveryStores =
  | {
      readonly storage: LogStorage;
      readonly snapshots: { readonly store: SnapshotStore | undefined };
    }
  | LogStorage;

const pairSchema = schema.object({
  storage: storageSchema,
  snapshots: schema.object({ store: schema.optional(snapshotStoreSchema) }),
});

export const recoveryStoresSchema: schema.Schema = (value, path) => {
  return "storage" in Object(value) ? pairSchema(value, path) : storageSchema(value, path);
};

/** Returns the snapshot store, or undefined if only a log storage was given. */
export function snapshotStoreIn(given: RecoveryStores): SnapshotStore | undefined {
  return "storage" in given ? given.snapshots.store : undefined;
}

export function storesIn(given: RecoveryStores): Stores {
  const storage = "storage" in given ? given.storage : given;
  return { storage, snapshots: snapshotStoreIn(given) ?? noSnapshots };
}

/**
 * Runs `work` and then closes the stores, whether or not it succeeded. `given` doesn't have to be
 * valid, so that one invalid argument doesn't leave the other stores open.
 */
export async function closingStores<Result>(
  given: readonly unknown[],
  work: () => Promise<Result>,
): Promise<Result> {
  const stores = given
    .map((each) => Object(each))
    .flatMap((each) => ("storage" in each ? [each.snapshots?.store, each.storage] : [each]))
    .filter((store) => typeof store?.close === "function");
  let result: Result;
  try {
    result = await work();
  } catch (error) {
    throw await closeAfter(error, stores);
  }
  const errors = await closeAll(stores);
  if (errors.length > 0) throw errors[0];
  return result;
}

export function snapshotStoreMissing(option: "from" | "into"): QuorateError {
  return new QuorateError({
    code: "QUORATE_ARGUMENT_INVALID",
    message: `the cluster's data includes a snapshot, but \`${option}\` has no snapshot store`,
    hint:
      "pass both stores, as in `files(directory)`. For a `DurableStateMachine`, pass " +
      "`{ storage, snapshots: { store: machine.snapshots } }`",
    details: { option },
  });
}

/** Stands in for the snapshot store of a node that keeps its entire log. */
const noSnapshots: SnapshotStore = {
  load: async () => undefined,
  openLatest: async () => undefined,
  create: () => Promise.reject(snapshotStoreMissing("into")),
  close: async () => {},
};
