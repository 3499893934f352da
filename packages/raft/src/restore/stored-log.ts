// Reads the log of a loaded store.

import type { LogStorage, StoredState } from "@quorate/contracts";
import type { Entry, EntryId } from "@quorate/core";

const BATCH_BYTES = 1024 * 1024;

/** Yields the entries of a range, both ends inclusive. */
export async function* entriesOf(
  storage: LogStorage,
  firstIndex: number,
  lastIndex: number,
): AsyncIterable<readonly Entry[]> {
  for (let next = firstIndex; next <= lastIndex; ) {
    const entries = await storage.read({ firstIndex: next, lastIndex, maxBytes: BATCH_BYTES });
    yield entries;
    next += entries.length;
  }
}

/** Describes the log as `load` does, which cannot be called a second time. */
export async function summarizeLog(
  storage: LogStorage,
  base: EntryId,
  lastIndex: number,
): Promise<Pick<StoredState, "log" | "configurations">> {
  const termRuns: { firstIndex: number; term: number }[] = [];
  const configurations: Entry[] = [];
  for await (const entries of entriesOf(storage, base.index + 1, lastIndex)) {
    for (const entry of entries) {
      const { index, term, kind } = entry;
      if (termRuns.at(-1)?.term !== term) termRuns.push({ firstIndex: index, term });
      if (kind === "configuration") configurations.push(entry);
    }
  }
  return { log: { base, lastIndex, termRuns }, configurations };
}
