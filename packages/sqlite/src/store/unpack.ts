// Unpacks a `whole` stream that was written directly to the wrapped store by something that doesn't
// use this package, such as `quorate restore` or a node that joined using `start`.
//
// The stream stays in the wrapped store until the next checkpoint replaces it. Until then, any
// startup can unpack it again, so a crash doesn't lose anything.

import type { SnapshotReader } from "@quorate/contracts";
import { HEADER_BYTES, RECORD_BYTES, type StreamHeader } from "../pages/page-stream.ts";
import { missingFiles, type StoreDirectory, unusableFile } from "./directory.ts";
import { type Manifest, NO_JOURNAL } from "./manifest.ts";
import { beginGeneration } from "./received.ts";
import { batchesOf } from "./records.ts";

/**
 * Durably creates the database files from the stream, unless they already exist, and returns a
 * manifest for them.
 */
export async function unpack(
  place: StoreDirectory,
  reader: SnapshotReader,
  header: StreamHeader,
): Promise<Manifest> {
  const { index } = reader.snapshot;
  const { pageCount } = header;
  const name = `The snapshot at index ${index}`;
  if (header.kind !== "whole") {
    throw unusableFile({ file: name, problem: "some of its pages are missing" });
  }
  await place.fileSystem.makeDirectory(place.directory);
  const missing = await missingFiles(place, index);
  if (missing.length > 0) await copyPages(place, reader, header);
  return { generation: index, pageCount, journal: NO_JOURNAL };
}

async function copyPages(place: StoreDirectory, reader: SnapshotReader, header: StreamHeader) {
  // ID 0 can't collide with any of the store's writers, which are numbered from 1.
  const draft = await beginGeneration({ place, index: reader.snapshot.index, id: 0 }, header);
  try {
    for (const { firstPage, pageCount } of batchesOf({
      firstPage: 1,
      pageCount: header.pageCount,
    })) {
      const offsetBytes = HEADER_BYTES + (firstPage - 1) * RECORD_BYTES;
      await draft.add(await reader.read(offsetBytes, pageCount * RECORD_BYTES));
    }
    await draft.sync();
    await draft.publish();
  } catch (error) {
    await draft.discard();
    throw error;
  } finally {
    await draft.close();
  }
}
