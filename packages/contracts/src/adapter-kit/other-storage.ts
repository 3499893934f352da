// Rejects a directory that contains the log of another storage adapter. An adapter recognises only its own files, so such a
// directory looks empty to it, and a server that started with an empty log would have lost its votes and entries.

import { QuorateError } from "../errors.ts";
import * as shape from "../internal/shape.ts";

/** The file that each storage adapter creates at its first start, by the package that writes it. */
export const logStorageFiles: Readonly<Record<string, string>> = {
  "identity.json": "@quorate/storage-file",
  "log.sqlite": "@quorate/storage-sqlite",
};

/**
 * Throws `QUORATE_STORAGE_MISMATCH` if one of the directory's file names belongs to another storage adapter. `own` is the
 * caller's name in `logStorageFiles`; adapters that are not listed there omit it.
 */
export function refuseOtherLogStorage(facts: {
  readonly directory: string;
  readonly names: readonly string[];
  readonly own?: string;
}): void {
  shape.checkArgument(
    shape.object({ directory: shape.text, names: shape.listOf(shape.text) }),
    "facts",
    facts,
  );
  const { directory, names, own } = facts;
  const file = names.find((name) => name !== own && Object.hasOwn(logStorageFiles, name));
  if (file === undefined) return;
  const storage = logStorageFiles[file];
  throw new QuorateError({
    code: "QUORATE_STORAGE_MISMATCH",
    message: `${directory} holds a log of ${storage} (${file}), which this storage cannot read.`,
    hint:
      `Nothing was changed. Open the directory with ${storage}. To change the storage of a member, convert its data ` +
      "(quorate start --storage-convert, or copyStores of @quorate/node), or start it with an empty directory while a majority runs.",
    details: { directory, file, storage },
  });
}
