// An example storage adapter for Quorate. It provides the Raft log, and a snapshot store that lets
// the node compact that log.

import { join } from "node:path";
import type { LogStorage, SnapshotStore } from "@quorate/contracts";
import { check, schema } from "@quorate/contracts/adapter-kit";
import { journalLogStorage } from "./log-storage.ts";
import { journalSnapshotStore } from "./snapshot-store.ts";

export { journalLogStorage, journalSnapshotStore };

/**
 * Declare your options here. A service passes on the `storage` section of its config file without
 * validating it, so this schema has to catch any mistakes.
 */
const optionsSchema = schema.exactObject({});

/**
 * Returns a node's log and snapshot store, both kept in `directory`. Pass the result to `start` as
 * the `storage` option. Throws `QUORATE_OPTIONS_INVALID` if it's given an unknown option.
 */
export function journal(
  directory: string,
  options: object = {},
): {
  readonly storage: LogStorage;
  readonly snapshots: { readonly store: SnapshotStore };
} {
  check(optionsSchema, { name: "options", value: options, hint: "Fix or remove this option." });
  return {
    storage: journalLogStorage(directory),
    snapshots: { store: journalSnapshotStore(join(directory, "snapshot")) },
  };
}
