// The setup of the log storage suite, and the entries for its tests.

import type { Entry, EntryId, EntryKind } from "@quorate/core";
import type { LogStorage, LogStorageSupports, StoredState, StoreIdentity } from "../log-storage.ts";
import { assertEqual, assertRejects } from "./harness.ts";
import type { StorageCrash, StoreHazards } from "./hazards.ts";
import type { StorageCall } from "./storage-model.ts";
import type { StoreSession } from "./store-session.ts";

/**
 * The setup for the log storage suite. `Location` identifies the stored data, for example a path. Tests whose optional parts
 * are missing are reported as skipped, with the reason.
 */
export type StorageConformance<Location> = StoreHazards<Location, LogStorage> & {
  /** The expected guarantees, compared with the adapter's `supports`. */
  readonly supports: LogStorageSupports;
  /** First seed of the random histories. Default 1. */
  readonly seed?: number;
  /** Number of random histories, one per seed. Default 40. */
  readonly runs?: number;
  /**
   * Makes the calls on a new store, each after the previous one has resolved. Yields the location as it may be after a crash
   * between any two operations on the disk, with data that was not yet durable present, missing or torn.
   */
  crashes?(calls: readonly StorageCall[]): AsyncIterable<StorageCrash<Location>>;
};

export type StorageSession<Location> = StoreSession<Location, LogStorage>;

/** An identity to initialise a store with. */
export const someIdentity: StoreIdentity = {
  clusterId: "cluster-1",
  nodeId: "n1",
  incarnation: "incarnation-1",
  configuration: { voters: ["n1", "n2", "n3"], learners: ["n4"] },
};

/** Creates an entry whose data is this text; without text, an entry of kind `empty`. */
export function entry(index: number, term: number, text = "", kind?: EntryKind): Entry {
  const data = Uint8Array.from(text, (character) => character.charCodeAt(0));
  return { index, term, kind: kind ?? (text === "" ? "empty" : "command"), data };
}

/** Creates entries of one term, `firstIndex` to `lastIndex` inclusive, with distinct data. */
export function entries(range: {
  readonly firstIndex: number;
  readonly lastIndex: number;
  readonly term: number;
}): readonly Entry[] {
  return Array.from({ length: range.lastIndex - range.firstIndex + 1 }, (_, offset) => {
    const index = range.firstIndex + offset;
    return entry(index, range.term, `t${range.term}-i${index}`);
  });
}

/** The base of a log that was never compacted. */
const noBase: EntryId = { index: 0, term: 0 };

/** The expected contents of a log: its base and entries. */
export type LogContent = { readonly base: EntryId; readonly entries: readonly Entry[] };

/** Fails unless the log contains exactly these entries. Also compares the summary if `loaded` is given. */
export async function assertLog(store: LogStorage, expected: readonly Entry[], loaded?: StoredState): Promise<void> {
  await assertContent(store, { base: noBase, entries: expected }, loaded);
}

/** The same for a log that may have been compacted. */
export async function assertContent(store: LogStorage, content: LogContent, loaded?: StoredState): Promise<void> {
  const { base, entries: expected } = content;
  if (loaded !== undefined) {
    assertEqual(loaded.log, summaryOf(content), "summary of the log");
    const configurations = expected.filter((one) => one.kind === "configuration");
    assertEqual(loaded.configurations, configurations, "configurations");
  }
  const maxBytes = Number.MAX_SAFE_INTEGER;
  if (base.index > 0) {
    const compacted = store.read({ firstIndex: base.index, lastIndex: base.index, maxBytes });
    await assertRejects(compacted, "QUORATE_OUT_OF_RANGE", `a read of the base ${base.index}`);
  }
  const last = expected.at(-1);
  if (last === undefined) return;
  const range = { firstIndex: base.index + 1, lastIndex: last.index, maxBytes };
  assertEqual(await store.read(range), expected, "entries of the log");
}

/** Opens the store again. Fails unless the log contains exactly these entries. Returns the result of `load`. */
export async function assertReopened<Location>(
  session: StorageSession<Location>,
  expected: readonly Entry[],
): Promise<StoredState> {
  return assertContentReopened(session, { base: noBase, entries: expected });
}

/** The same for a log that may have been compacted. */
export async function assertContentReopened<Location>(
  session: StorageSession<Location>,
  content: LogContent,
): Promise<StoredState> {
  const loaded = await session.reopen();
  await assertContent(session.store, content, loaded);
  return loaded;
}

/** Returns the expected summary of a log. */
function summaryOf({ base, entries: log }: LogContent): StoredState["log"] {
  const termRuns = log
    .filter((one, position) => one.term !== log[position - 1]?.term)
    .map((one) => ({ firstIndex: one.index, term: one.term }));
  return { base, lastIndex: base.index + log.length, termRuns };
}
