// Provides the empty database, stored as generation 0. A node uses it if it doesn't have a snapshot
// yet, or if its snapshot came from a node without a database.

import { QuorateError } from "@quorate/contracts";
import { createFile, readFile } from "@quorate/storage-file/internal";
import { CHECKSUM_BYTES, checksumOf, emptyDatabase, PAGE_BYTES } from "../pages/page.ts";
import { missingFiles, pathsOf, type StoreDirectory } from "./directory.ts";
import type { Draft, DraftContext } from "./draft.ts";
import type { Extent } from "./generations.ts";

export const EMPTY_GENERATION: Extent = { generation: 0, pageCount: 1 };

/**
 * Durably creates any missing files for generation 0. If that generation already contains data,
 * rejects with `QUORATE_STORAGE_MISMATCH` without changing anything, because the log would
 * otherwise be replayed on top of the wrong pages.
 */
export async function provideEmptyDatabase(place: StoreDirectory): Promise<void> {
  const { fileSystem } = place;
  const paths = pathsOf(place, 0);
  const missing = await missingFiles(place, 0);
  const page = emptyDatabase();
  const isNew = missing.includes(paths.pages);
  if (!isNew) {
    const found = await readFile(fileSystem, paths.pages, PAGE_BYTES);
    if (Buffer.compare(found, page) !== 0) throw databaseWithoutSnapshot(paths.pages);
  }
  if (missing.length > 0) {
    const checksum = Buffer.alloc(CHECKSUM_BYTES);
    checksum.writeUInt32LE(checksumOf(page));
    await createFile(fileSystem, paths.checksums, [checksum]);
  }
  if (isNew) await createFile(fileSystem, paths.pages, [page]);
}

/**
 * Returns the draft for a stream that has no database header. The wrapped store keeps such a stream
 * as is.
 */
export function beginWithoutDatabase({ place, generations }: DraftContext): Draft {
  const nothing = async (): Promise<void> => {};
  return {
    manifest: undefined,
    add: nothing,
    sync: nothing,
    publish: () => provideEmptyDatabase(place),
    complete: () => generations.onReceived(EMPTY_GENERATION),
    discard: nothing,
    close: nothing,
  };
}

function databaseWithoutSnapshot(file: string): QuorateError {
  return new QuorateError({
    code: "QUORATE_STORAGE_MISMATCH",
    message: `"${file}" contains a database, but this node doesn't have a snapshot that includes it.`,
    hint:
      "If another application wrote this file, move just the file aside. Otherwise, restore " +
      "the log and snapshots that belong with it. You can also move the whole data directory " +
      "aside and restart; the node will copy the database from the leader, but any writes that " +
      "no other node has will be lost. To start a new cluster from this data, pass a copy of " +
      "the file as the `from` option.",
    details: { file },
  });
}
