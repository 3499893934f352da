// Writes a `whole` stream from the leader or from a backup into a new generation of files. The
// files keep temporary names until they're complete and flushed to disk.

import { RECORD_BYTES, type StreamHeader } from "../pages/page-stream.ts";
import { checkFits } from "../space/disk.ts";
import { pathsOf, receivedPaths, remove } from "./directory.ts";
import type { Draft, DraftContext } from "./draft.ts";
import { NO_JOURNAL } from "./manifest.ts";
import { PageFiles } from "./page-files.ts";
import { runsIn, verifyPages } from "./records.ts";

export async function beginReceived(context: DraftContext, header: StreamHeader): Promise<Draft> {
  const extent = { generation: context.index, pageCount: header.pageCount };
  const draft = await beginGeneration(context, header);
  return { ...draft, complete: () => context.generations.onReceived(extent) };
}

/** Returns the draft steps that create a new generation's files. */
export async function beginGeneration(
  context: Pick<DraftContext, "place" | "index" | "id">,
  header: StreamHeader,
): Promise<Omit<Draft, "complete">> {
  const { place, index: generation } = context;
  const { fileSystem, directory } = place;
  const { pageCount } = header;
  // Check for space up front. Otherwise every attempt would fill the disk and stall writes to the
  // Raft log.
  checkFits({ work: "the received database", directory, sizeBytes: pageCount * RECORD_BYTES });
  const temporary = receivedPaths(place, context.id);
  const final = pathsOf(place, generation);
  const ownPaths = Object.values(temporary);
  const discard = () => remove(place, ownPaths);
  const files = await PageFiles.open(fileSystem, temporary, "create").catch(
    async (error: unknown) => {
      await discard();
      throw error;
    },
  );
  return {
    manifest: { generation, pageCount, journal: NO_JOURNAL },
    async add(batch) {
      verifyPages(batch, `The received snapshot at index ${context.index}`);
      for (const run of runsIn(batch)) await files.write(run);
    },
    sync: () => files.sync(),
    async publish() {
      // Only add the final names to the cleanup list now. Until this point, they could belong to
      // another writer with the same index.
      ownPaths.push(...Object.values(final));
      await fileSystem.rename({ from: temporary.checksums, to: final.checksums });
      await fileSystem.rename({ from: temporary.pages, to: final.pages });
      await fileSystem.syncDirectory(directory);
    },
    discard,
    close: () => files.release(),
  };
}
