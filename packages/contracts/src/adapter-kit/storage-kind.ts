// Keeps a log storage from opening a directory that another kind of storage has written.
//
// A storage reads only its own files, so the directory of another storage would look empty. The
// node would then start without the votes and entries that it has promised to keep.
//
// Every log storage that uses a directory therefore names one of its files `raft-log.<kind>`. The
// marker is a file that the storage needs anyway, so no crash can separate it from the data.

import { QuorateError } from "../errors.ts";
import * as schema from "./schema.ts";

/** A directory that a log storage is about to open. */
export type StorageDirectory = {
  /** The path of the directory, for the error message. */
  readonly directory: string;
  /** The names of all files in the directory. */
  readonly names: readonly string[];
  /** The kind of the storage that opens the directory, as passed to `markerFileName`. */
  readonly kind: string;
};

const markerPattern = /^raft-log\.([a-z\d]+)$/;

const kindSchema = schema.is(
  "a string of lowercase letters and digits",
  (value) => typeof value === "string" && markerPattern.test(`raft-log.${value}`),
);
const directorySchema = schema.object<StorageDirectory>({
  directory: schema.text,
  names: schema.listOf(schema.text),
  kind: kindSchema,
});

/**
 * Returns `raft-log.<kind>`, the name of the file by which other storages recognise a directory.
 *
 * The file may have any content. It must exist by the time `initialise` resolves.
 *
 * @param kind Lowercase letters and digits that no other storage uses.
 */
export function markerFileName(kind: string): string {
  schema.checkArgument(kindSchema, "kind", kind);
  return `raft-log.${kind}`;
}

/**
 * Throws `QUORATE_STORAGE_MISMATCH` if the directory has the marker file of another kind of
 * storage. Call it in `load`, before the storage creates or changes any data.
 */
export function checkStorageKind(options: StorageDirectory): void {
  schema.checkArgument(directorySchema, "options", options);
  const { directory, names, kind } = options;
  for (const file of names) {
    const storage = markerPattern.exec(file)?.[1];
    if (storage === undefined || storage === kind) continue;
    throw new QuorateError({
      code: "QUORATE_STORAGE_MISMATCH",
      message:
        `${directory} holds a log of the storage "${storage}" (${file}), ` +
        `which the storage "${kind}" cannot read.`,
      hint:
        `Nothing was changed. Open the directory with the storage "${storage}". ` +
        "To change the storage of a node, move the directory aside while a majority runs, " +
        "or restore a backup with --storage, which loses all later writes.",
      details: { directory, file, storage },
    });
  }
}
