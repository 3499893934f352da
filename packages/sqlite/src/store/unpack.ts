// Unpacks a stream of the kind `whole` that a program without this package has put into the wrapped
// store: `quorate restore`, or a node that has joined with `start`.
//
// The stream stays in the wrapped store until the next checkpoint replaces it. So every start
// before that checkpoint can repeat the work, and a crash loses nothing.

import type { SnapshotReader } from "@quorate/contracts";
import { HEADER_BYTES, RECORD_BYTES, type StreamHeader } from "../pages/page-stream.ts";
import { missingFiles, type StoreDirectory, unusableFile } from "./directory.ts";
import { type Manifest, NO_JOURNAL } from "./manifest.ts";
import { beginGeneration } from "./received.ts";
import { batchesOf } from "./records.ts";

/** Creates the files of the stream durably, unless they exist. Returns a manifest for them. */
export async function unpack(
  place: StoreDirectory,
  reader: SnapshotReader,
  header: StreamHeader,
): Promise<Manifest> {
  const { index } = reader.snapshot;
  const { pageCount } = header;
  const name = `The snapshot at index ${index}`;
  if (header.kind !== "whole") throw unusableFile({ file: name, problem: "it lacks pages" });
  await place.fileSystem.makeDirectory(place.directory);
  const missing = await missingFiles(place, index);
  if (missing.length > 0) await copyPages(place, reader, header);
  return { generation: index, pageCount, journal: NO_JOURNAL };
}

async function copyPages(place: StoreDirectory, reader: SnapshotReader, header: StreamHeader) {
  // The writers of the store begin with the id 1.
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
