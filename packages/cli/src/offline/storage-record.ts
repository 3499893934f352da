// The storage record is a file that ties a data directory to one particular store when a
// third-party storage adapter is used.
//
// These adapters can keep their data anywhere, and might not write anything to the directory.
// Without the record, a wrong option or an unmounted volume could start the node on an outdated or
// empty store.

import { readFileSync } from "node:fs";
import { join } from "node:path";
import { codeOf, QuorateError, type StoreIdentity } from "@quorate/contracts";
import { shellWord } from "@quorate/contracts/internal";
import * as v from "valibot";
import { writeOutputFile } from "../files/output-file.ts";

const RECORD_NAME = "service-storage.json";

const recordSchema = v.object({
  /** The storage adapter's key in the adapter table. */
  storage: v.string(),
  /**
   * - `new`: no node has voted using this store, and it might not have an identity yet.
   * - `unfinished`: `restore` or `recover` started writing to the store but hasn't finished.
   * - `used`: the store has been given its identity.
   */
  state: v.picklist(["new", "unfinished", "used"]),
  incarnation: v.optional(v.string()),
});

export type StorageRecord = Readonly<v.InferOutput<typeof recordSchema>>;

const REJOIN_HINT =
  "If this node's data is lost, make sure a majority of the cluster is running, then move the " +
  "directory aside and start the node with an empty directory and an empty store.";

/**
 * Reads a directory's storage record. Returns undefined if the directory or the record doesn't
 * exist.
 */
export function readRecord(directory: string): StorageRecord | undefined {
  const file = join(directory, RECORD_NAME);
  try {
    return v.parse(recordSchema, JSON.parse(readFileSync(file, "utf8")));
  } catch (cause) {
    if (codeOf(cause) === "ENOENT" || codeOf(cause) === "ENOTDIR") return undefined;
    if (codeOf(cause) !== undefined) throw cause;
    throw mismatch(`"${file}" is corrupted`, `Replace it with an intact copy. ${REJOIN_HINT}`);
  }
}

/** Writes the storage record and flushes it to disk. */
export async function writeRecord(directory: string, record: StorageRecord): Promise<void> {
  await writeOutputFile(join(directory, RECORD_NAME), [`${JSON.stringify(record)}\n`], 0o600);
}

/**
 * Throws unless the `type` storage adapter is allowed to load the directory. Call this before
 * loading, because loading can write files.
 */
export function checkRow(directory: string, { storage, state }: StorageRecord, type: string): void {
  if (state === "unfinished") {
    throw mismatch(
      `a restore or recovery into "${directory}" hasn't finished`,
      `Delete this directory, along with any data that the "${storage}" storage keeps for it ` +
        "elsewhere. Then run the restore or recovery again.",
    );
  }
  if (storage === type) return;
  throw mismatch(
    `"${directory}" was written by the "${storage}" storage, not "${type}"`,
    `Use \`--storage ${shellWord(storage, "value")}\`. ` +
      "To change a node's storage type, either move the directory " +
      "aside while a majority of the cluster is running, or restore a backup with `--storage`, " +
      "which loses all writes made since the backup.",
  );
}

/** Throws unless the loaded store's identity, `found`, matches the storage record. */
export function checkStore(
  directory: string,
  { storage, state, incarnation }: StorageRecord,
  found: StoreIdentity | undefined,
): void {
  if (found === undefined) {
    if (state === "new") return;
    throw mismatch(
      `"${directory}" belongs to a node that has data, but the "${storage}" storage is empty`,
      "Check that the `storage` config section is correct, that the storage volume is mounted, " +
        `and that the directory wasn't moved without its data. ${REJOIN_HINT}`,
    );
  }
  if (found.incarnation === incarnation) return;
  const data = `data for node "${found.nodeId}" in cluster "${found.clusterName}"`;
  if (incarnation !== undefined) {
    throw mismatch(
      `the "${storage}" storage contains ${data}, but that data doesn't belong to "${directory}"`,
      "Use the `storage` config section that this directory was created with, such as the one " +
        `passed to \`--into-config\`. ${REJOIN_HINT}`,
    );
  }
  const adopted: StorageRecord = { storage, state: "used", incarnation: found.incarnation };
  throw mismatch(
    `"${directory}" is a new directory, but the "${storage}" storage already contains ${data}`,
    "To start an empty node (after a restore, for example), move that data aside or point the " +
      "`storage` config section at an empty location. Otherwise, use the directory that the data " +
      `belongs to. If only the directory was lost, write ${JSON.stringify(adopted)} to ` +
      `"${join(directory, RECORD_NAME)}".`,
  );
}

function mismatch(message: string, hint: string): QuorateError {
  return new QuorateError({ code: "QUORATE_STORAGE_MISMATCH", message, hint });
}
