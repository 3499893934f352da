// Prevents a log storage adapter from opening a directory that was written by a different adapter.
//
// Each adapter only reads its own files, so another adapter's directory would look empty. The node
// would then start without the votes and entries that it had promised to keep.
//
// To detect this, every adapter that uses a directory names one of its files `raft-log.<kind>`.
// Because this marker is a file that the adapter needs anyway, a crash can't leave the data without
// it.

import { QuorateError } from "../errors.ts";
import * as schema from "./schema.ts";

/** Describes the directory that a log storage adapter is about to open. */
export type StorageDirectory = {
  /** The directory's path, used in error messages. */
  readonly directory: string;
  /** The names of all files in the directory. */
  readonly names: readonly string[];
  /** The kind of adapter that's opening the directory, as passed to `markerFileName`. */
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
 * Returns `raft-log.<kind>`, the name of the marker file that tells other adapters who owns a
 * directory.
 *
 * The file can contain anything, but it must exist by the time `initialise` resolves.
 *
 * @param kind A name made of lowercase letters and digits that no other adapter uses.
 */
export function markerFileName(kind: string): string {
  schema.checkArgument(kindSchema, "kind", kind);
  return `raft-log.${kind}`;
}

/**
 * Throws `QUORATE_STORAGE_MISMATCH` if the directory contains another adapter's marker file. Call
 * this from `load`, before creating or modifying any data.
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
        `Directory "${directory}" contains a log written by the "${storage}" storage adapter ` +
        `(${file}), which the "${kind}" adapter cannot read.`,
      details: { directory, file, storage },
    });
  }
}
