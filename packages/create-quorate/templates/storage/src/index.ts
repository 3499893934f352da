// A storage for Quorate: a log, and a snapshot store that lets the node shorten this log.

import { join } from "node:path";
import type { LogStorage, SnapshotStore } from "@quorate/contracts";
import { check, schema } from "@quorate/contracts/adapter-kit";
import { journalLogStorage } from "./log-storage.ts";
import { journalSnapshotStore } from "./snapshot-store.ts";

export { journalLogStorage, journalSnapshotStore };

/** List your options here. A service passes the keys of its section `storage` unchecked. */
const optionsSchema = schema.exactObject({});

/**
 * Returns both stores of one node, in one directory. Pass the result as the option `storage` of
 * `start`. Throws `QUORATE_OPTIONS_INVALID` for an unknown option.
 */
export function journal(
  directory: string,
  options: object = {},
): {
  readonly storage: LogStorage;
  readonly snapshots: { readonly store: SnapshotStore };
} {
  check(optionsSchema, { name: "options", value: options, hint: "Correct or remove it." });
  return {
    storage: journalLogStorage(directory),
    snapshots: { store: journalSnapshotStore(join(directory, "snapshot")) },
  };
}
